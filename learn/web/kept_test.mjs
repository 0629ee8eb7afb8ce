// Tests the rules of kept.js without a browser. book/kept_test.py tests the pages that use them.
import assert from "node:assert/strict";
import {beforeEach, test} from "node:test";
import {allWork, asWork, conflictsWith, importWork, keepGame, keepPass, keepPlace, keepText,
  keptCode, keptPlace, progressOf, recordStep, winOf} from "./kept.js";
import {isSafe} from "./storage.js";

let now = 0;
Date.now = () => ++now;

// Changes to a browser whose localStorage has these items, and returns that storage.
function useBrowser(items = {}) {
  return globalThis.localStorage = Object.assign(Object.create({
    getItem(key) { return this[key] ?? null; },
    setItem(key, value) { this[key] = value; },
  }), items);
}

beforeEach(() => { useBrowser(); });

const link = () => asWork(JSON.parse(JSON.stringify(allWork())));
const formerOf = (id) => keptCode(id).former.map(({text}) => text);
const advised = (work) => conflictsWith(work).filter((one) => one.isAdvised).map(({id}) => id);
const importAsAdvised = (work) => importWork(work, advised(work));
const TWICE = {id: "twice"};

test("stored code for tl::expected is read with the standard's names, and stays done", () => {
  const old = "#include <tl/expected.hpp>\ntl::expected<int, E> r = tl::make_unexpected(ttl::e);";
  const now = "#include <expected>\nstd::expected<int, E> r = std::unexpected(ttl::e);";
  const record = {text: old, isDone: true, former: [{text: `${old} `}]};
  useBrowser({"write 0.4": JSON.stringify(record)});

  for (const code of [keptCode("0.4"), asWork({written: {"0.4": record}}).written["0.4"]]) {
    assert.deepEqual([code.text, code.passed, code.former[0].text, code.isDone],
      [now, now, `${now} `, true]);
  }
});

test("edits of pasted code for tl::expected push out no former version", () => {
  keepText("0.4", "an earlier try");
  let text = "tl::make_unexpected(e);";
  keepText("0.4", text, "another tab's");

  for (let key = 0; key < 30; ++key) {
    keepText("0.4", `${text} `, text);
    text += " ";
  }

  assert.deepEqual(formerOf("0.4"), ["an earlier try"]);
});

test("a text that another tab replaces becomes a former version", () => {
  keepText("6.4", "mine, an hour", "mine");
  keepText("6.4", "an older tab", "mine");
  keepText("6.4", "an older tab!", "an older tab");
  assert.deepEqual(formerOf("6.4"), ["mine, an hour"]);
});

test("the code that has passed outlives any number of replacements", () => {
  keepText("6.4", "right");
  keepPass("6.4", "right");
  for (let i = 0; i < 50; i++) keepText("6.4", `attempt ${i}`);
  assert.deepEqual([keptCode("6.4").isDone, keptCode("6.4").passed], [true, "right"]);
});

test("a second solution leaves the first one as a former version", () => {
  keepPass("6.4", "first");
  keepPass("6.4", "second");
  assert.deepEqual([keptCode("6.4").passed, formerOf("6.4")], ["second", ["first"]]);
});

test("many solutions push no draft out of the former versions", () => {
  keepText("6.4", "a draft");
  keepText("6.4", "the start");
  for (let i = 0; i < 50; i++) keepPass("6.4", `solution ${i}`);
  keepText("6.4", "another start");
  assert.ok(formerOf("6.4").includes("a draft") && formerOf("6.4").includes("solution 48"));
});

test("a done exercise of a record without `passed` keeps its text as the solution", () => {
  useBrowser({"write 6.4": '{"text":"right","isDone":true}'});
  keepText("6.4", "wrong", "right");
  assert.equal(keptCode("6.4").passed, "right");
});

test("without a storage, the work is there as long as the page", () => {
  localStorage.setItem = () => { throw new Error("full"); };
  keepText("6.4", "mine");
  keepGame(TWICE, ["run"], true);
  assert.deepEqual([link().written["6.4"].text, progressOf(TWICE).best, isSafe()],
    ["mine", 1, false]);

  delete localStorage.setItem;
  keepText("6.5", "there is room");
  assert.ok(isSafe() && localStorage["write 6.4"].includes("mine"));
});

test("an empty browser gets each key, except for the note on its own cache", () => {
  const first = useBrowser({"scene The leader dies": "played", "compiler": "loaded"});
  keepText("6.4", "right");
  keepPass("6.4", "right");
  keepText("6.4", "a draft");
  keepText("6.4", "the start");
  keepGame(TWICE, ["run"], true);
  recordStep("quiz", "skipped");
  keepPlace("stop", "level-3");
  keepPlace("way", "more");
  const work = link(), second = useBrowser();

  importWork(work, []);

  delete first.compiler;
  assert.deepEqual({...second}, {...first});
});

test("an import is advised to replace only code that is older and not done", () => {
  const here = localStorage;
  for (const id of ["older", "done"]) keepText(id, "here");
  keepPass("done", "here");
  here["write undated"] = '{"text":"here"}';
  useBrowser();
  for (const id of ["older", "done", "undated", "newer"]) keepText(id, "there");
  const work = link();
  useBrowser(here);
  keepText("newer", "here");

  importAsAdvised(work);

  assert.deepEqual(["older", "done", "undated", "newer"].map((id) =>
    [keptCode(id).text, ...formerOf(id)]),
  [["there", "here"], ["here", "there"], ["here", "there"], ["here", "there"]]);
});

test("an old link, imported twice, takes nothing away from new work", () => {
  keepText("6.4", "a draft");
  keepGame(TWICE, ["write 1", "run"], true);
  recordStep("mission-x", "skipped");
  keepPlace("stop", "level-3");
  const old = link();
  keepText("6.4", "right", "a draft");
  keepPass("6.4", "right");
  keepGame(TWICE, ["run"], true);
  keepGame(TWICE, ["read 1"], false);
  recordStep("mission-x");
  keepPlace("stop", "level-9");
  const {written, ...before} = link();

  importAsAdvised(old);
  importAsAdvised(old);

  const {written: {"6.4": code}, ...after} = link();
  assert.deepEqual(after, before);
  assert.deepEqual({...code, former: []}, written["6.4"]);
  assert.deepEqual(formerOf("6.4"), ["a draft"]);
});

test("a newer link brings its game and its place, but not a worse win", () => {
  const here = localStorage;
  keepGame(TWICE, ["run"], true);
  keepPlace("way", "whole");
  useBrowser();
  keepGame(TWICE, ["write 1", "run"], true);
  keepPlace("way", "more");
  const work = link();
  useBrowser(here);

  importAsAdvised(work);

  assert.deepEqual([progressOf(TWICE), winOf(TWICE), keptPlace().way],
    [{best: 1, moves: ["write 1", "run"]}, ["run"], "more"]);
});

test("a solution in a link marks the exercise as done, and leaves the draft in the editor", () => {
  keepText("6.4", "a draft");
  importAsAdvised(asWork({written: {"6.4": {text: "the start", isDone: true, passed: "right"}}}));
  const {text, isDone, passed} = keptCode("6.4");
  assert.deepEqual([text, isDone, passed], ["a draft", true, "right"]);
});

test("a level keeps its best win, and the storage keeps the levels that it does not know", () => {
  useBrowser({"raft-levels": '{"twice":{"best":8,"moves":["write 1"]},"future":{"stars":3}}'});
  assert.deepEqual(progressOf(TWICE), {best: 8, moves: ["write 1"]});
  keepGame(TWICE, Array(9).fill("run"), true);
  keepGame(TWICE, ["read 1"], false);
  assert.deepEqual(progressOf(TWICE), {best: 8, moves: ["read 1"]});
  assert.deepEqual(JSON.parse(localStorage["raft-levels"]).future, {stars: 3});
});

test("the moves of a win outlive a new game and a longer win, but not a new edition", () => {
  keepGame(TWICE, ["write 1"], true);
  keepGame(TWICE, ["write 1", "run"], true);
  keepGame(TWICE, [], false);
  const second = {...TWICE, edition: 2};
  assert.deepEqual([winOf(TWICE), winOf(second)], [["write 1"], []]);
  keepGame(second, ["read 1", "run"], true);
  assert.deepEqual(winOf(second), ["read 1", "run"]);
});

test("a new edition of a level keeps its fewest moves, but not its last game", () => {
  useBrowser({"raft-levels": '{"repair":{"best":4,"moves":["heartbeat 3"]}}'});
  const level = {id: "repair", edition: 2};
  assert.deepEqual(progressOf(level), {best: 4, moves: []});
  keepGame(level, ["timeout 1"], false);
  assert.deepEqual(progressOf(level), {best: 4, moves: ["timeout 1"]});
});

test("a damaged record counts as none", () => {
  for (const text of ["", "{", "null", "[1]", '"a"', '{"twice":null,"text":7,"former":[0]}',
    '{"twice":{"best":"1","moves":7}}']) {
    useBrowser({"raft-levels": text, "write 6.4": text});
    assert.deepEqual(progressOf(TWICE), {best: 0, moves: []});
    assert.deepEqual([keptCode("6.4").text, formerOf("6.4")], [undefined, []]);
  }
});
