// Tests that a learner's code survives a full browser storage, a second tab, and reformatting in
// another editor. Run it with `node --test`.
import assert from "node:assert/strict";
import {beforeEach, test} from "node:test";
import {codeOf, decode, fileOfMine, kept, textsIn} from "./page/kept.js";

// A "head" is a function's signature.
const HEADS = ["void Node::handle(Id, const Vote& args)", "bool Node::is_new(Term term) const",
  "std::vector<Entry> Node::take(const std::map<Id, Entry>* all, Id)"];
const EXERCISES = HEADS.map((head, i) => ({id: `6.${i}`, folder: "stage6", file: "node.cc",
  functions: [head], around: "// Yours.\n#include \"head.h\"\n\nnamespace raft {\n\n"}));
// Statements with braces that a naive parser would miscount.
const PIECES = ["x(\"}{\");", "// It's }", "c = '{';", "n = 1'000;", "/* }\n } */", "if (x) {\n y();\n}",
  "s = R\"(})\";", "#define OPEN {", "f([] { return 1; });", "t = \"\\\"}\";"];
// The ways in which another editor may reformat a file.
const LAYOUTS = [(text) => text, (text) => text.replace(/\n/g, "\r\n"),
  (text) => text.replace(/^(.*\)(?: const)?) {$/gm, "$1\n{"),
  (text) => text.replace(/& (?=\w)/g, " &").replace(/\* (?=\w)/g, " *"),
  (text) => text.replace(/const Vote&/, "Vote const &"),
  (text) => text.replace(/^(?=.)(?!\/\/ Yours|#include|namespace|}$(?![^]*^}))/gm, "    ")];

let seed = 0;
const pick = (all) => all[(seed = (Math.imul(seed, 1103515245) + 12345) >>> 0) % 65521 % all.length];
const words = (text) => text.replace(/\s+/g, "");

let store;
beforeEach(() => {
  store = new Map();
  globalThis.localStorage = {getItem: (key) => store.get(key) ?? null,
    setItem(key, value) { store.set(key, value); }};
});

test("a file gives back each text, whatever editor has formatted it", () => {
  for (seed = 1; seed < 3000; seed += 7) {
    const texts = HEADS.map((head) => `static int own;\n\n${head} {\n${
      Array.from({length: 5}, () => pick(PIECES)).join("\n")}\n}`);
    texts.forEach((text, i) => kept.write(`6.${i}`, text));
    const layout = pick(LAYOUTS), file = layout(fileOfMine(EXERCISES, EXERCISES[0]));
    const found = textsIn(file, EXERCISES, EXERCISES[0]);
    texts.forEach((text, i) => assert.equal(words(found[`6.${i}`] || "").replace(/const/g, ""),
      words(layout(text)).replace(/const/g, ""), file));
    assert.equal(codeOf(file).length, file.length);
  }
});

test("an unfinished function takes no other one along", () => {
  [`${HEADS[0]} {\n  if (x) {\n}`, `${HEADS[1]} {\n}`].forEach((text, i) => kept.write(`6.${i}`, text));
  const found = textsIn(fileOfMine(EXERCISES, EXERCISES[0]), EXERCISES, EXERCISES[0]);
  assert.deepEqual(found, {"6.0": kept.of("6.0").text, "6.1": kept.of("6.1").text});
});

test("a text that another one replaces can be had back", () => {
  // The third argument is the text from which the tab's edit began. The second tab has not seen
  // the first one's edit.
  kept.write("6.4", "mine, an hour", "mine");
  kept.write("6.4", "an older tab", "mine");
  kept.write("6.4", "an older tab!", "an older tab");
  assert.deepEqual(kept.of("6.4").former.map(({text}) => text), ["mine, an hour"]);
});

test("without a store, the text is there as long as the page", () => {
  const {setItem} = localStorage;
  for (const why of ["full", "forbidden"]) {
    localStorage.setItem = () => { throw new Error(why); };
    kept.write("6.4", why);
    assert.deepEqual([kept.of("6.4").text, kept.isSafe()], [why, false]);
  }
  localStorage.setItem = setItem;
  kept.write("6.5", "there is room");
  assert.ok(kept.isSafe() && store.get("write 6.4").includes("forbidden"));
});

test("a file is UTF-8, with or without a byte order mark", () => {
  assert.equal(decode(Buffer.from("é")), "é");
  assert.equal(decode(Buffer.from("\uFEFFé")), "é");
  for (const [text, encoding] of [["\uFEFFa", "utf16le"], ["a", "utf16le"], ["é", "latin1"]]) {
    assert.equal(decode(Buffer.from(text, encoding)), null);
  }
});
