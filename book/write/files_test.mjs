// Tests that a learner's code survives a file, and reformatting in another editor. Run it with
// `node --test`.
import assert from "node:assert/strict";
import {test} from "node:test";
import {codeOf, decode, fileOfMine, textsIn} from "./page/files.js";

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

// Returns a file with one text for each of the first exercises.
const fileWith = (texts) => fileOfMine(EXERCISES, EXERCISES[0], (id) => texts[id.slice(2)]);

test("a file gives back each text, whatever editor has formatted it", () => {
  for (seed = 1; seed < 3000; seed += 7) {
    const texts = HEADS.map((head) => `static int own;\n\n${head} {\n${
      Array.from({length: 5}, () => pick(PIECES)).join("\n")}\n}`);
    const layout = pick(LAYOUTS), file = layout(fileWith(texts));
    const found = textsIn(file, EXERCISES, EXERCISES[0]);
    texts.forEach((text, i) => assert.equal(words(found[`6.${i}`] || "").replace(/const/g, ""),
      words(layout(text)).replace(/const/g, ""), file));
    assert.equal(codeOf(file).length, file.length);
  }
});

test("an unfinished function takes no other one along", () => {
  const texts = [`${HEADS[0]} {\n  if (x) {\n}`, `${HEADS[1]} {\n}`];
  assert.deepEqual(textsIn(fileWith(texts), EXERCISES, EXERCISES[0]),
    {"6.0": texts[0], "6.1": texts[1]});
});

test("a file is UTF-8, with or without a byte order mark", () => {
  assert.equal(decode(Buffer.from("é")), "é");
  assert.equal(decode(Buffer.from("\uFEFFé")), "é");
  for (const [text, encoding] of [["\uFEFFa", "utf16le"], ["a", "utf16le"], ["é", "latin1"]]) {
    assert.equal(decode(Buffer.from(text, encoding)), null);
  }
});
