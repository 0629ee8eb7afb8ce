// Tests, without a browser, the format of the links that hold a run of the playground, and which
// commands its menus offer.
import assert from "node:assert/strict";
import test from "node:test";
import {CHARACTERS_MAX, COMMANDS_MAX, fragmentOf, linesIn} from "./page/link.js";
import {isInHelp} from "./page/words.js";

const PLACE = "stage=6";
const SEEDS = Array.from({length: 300}, (_, i) => i + 1);
const PIECES = ["cut 1", "put color red", "cluster [1 2:blue] []", " ", "; ", "#", "/", "%", "%2F",
  "+", "&", "=", "?", ".", ")", "\\", "\"", "'", "<b>", "\t", "é", "日本", "🙂", "v1"];

// Returns a function that draws a number in [0, limit).
function randomOf(seed) {
  return (limit) => {
    seed = seed * 48271 % 2147483647;
    return seed % limit;
  };
}

const some = (random, max, make) => Array.from({length: 1 + random(max)}, make);
const runOf = (random) =>
  some(random, 12, () => some(random, 5, () => PIECES[random(PIECES.length)]).join(""));

test("a link of version 1 has these lines", () => {
  assert.deepEqual(linesIn(PLACE, "#v1/cluster+3/nominate+1/cut+1%3B+wait+1s+%23+why%3F/lrqb"),
    ["cluster 3", "nominate 1", "cut 1; wait 1s # why?"]);
});

test("any lines come back from a URL, also at the end of a sentence", () => {
  for (const seed of SEEDS) {
    const lines = runOf(randomOf(seed)), fragment = fragmentOf(PLACE, lines);
    assert.match(fragment, /^#[\w%+*./-]+\w$/, `seed ${seed}`);
    for (const ending of ["", ".", ").", ">", "\"!", " "]) {
      const {hash} = new URL(`https://example.org/?${PLACE}${fragment}${ending}`);
      assert.deepEqual(linesIn(PLACE, hash), lines, `seed ${seed}`);
    }
  }
});

test("a link that is cut short anywhere is called damaged", () => {
  for (const seed of SEEDS.slice(0, 30)) {
    const fragment = fragmentOf(PLACE, runOf(randomOf(seed)));
    for (let length = 2; length < fragment.length; ++length) {
      assert.throws(() => linesIn(PLACE, fragment.slice(0, length)), /damaged/, `seed ${seed}`);
    }
  }
});

test("a changed link is called damaged, or else has the same lines", () => {
  let refused = 0;
  for (const seed of SEEDS) {
    const random = randomOf(seed), lines = runOf(random), fragment = fragmentOf(PLACE, lines);
    const at = 1 + random(fragment.length - 1);
    const changed = fragment.slice(0, at) + PIECES[random(PIECES.length)] +
      fragment.slice(at + random(3));
    let found = lines;
    try {
      found = linesIn(PLACE, changed);
    } catch ({message}) {
      assert.match(message, /^This link .*damaged/, `seed ${seed}`);
      ++refused;
    }
    assert.deepEqual(found, lines, `seed ${seed}`);
  }
  assert.ok(refused > SEEDS.length * 0.9);
});

test("a link belongs to its stage or mission", () => {
  assert.throws(() => linesIn("stage=7", fragmentOf(PLACE, ["cluster 3"])), /damaged/);
});

test("a link of another version says so", () => {
  assert.throws(() => linesIn(PLACE, "#v2/cluster+3/abcd"), /later release/);
});

test("a link holds as much as its limits say, and no more", () => {
  const commands = Array(COMMANDS_MAX).fill("cut 1");
  const comment = ["x".repeat(CHARACTERS_MAX - "v1//abcd".length)];
  for (const lines of [commands, comment]) {
    assert.deepEqual(linesIn(PLACE, fragmentOf(PLACE, lines)), lines);
  }
  for (const lines of [[...commands, "heal"], [`${commands.join(";")};heal`], [`${comment}x`]]) {
    assert.throws(() => fragmentOf(PLACE, lines), /200 commands and 4000 characters/);
  }
});

test("an oversized link is refused, whatever it holds", () => {
  for (const piece of PIECES) {
    assert.throws(() => linesIn(PLACE, `#v1/${piece.repeat(1e5)}`), /too long/);
  }
  // Its checksum is right, but it has 201 commands.
  assert.throws(() => linesIn(PLACE, `#v1/${"heal/".repeat(201)}0nj0`), /too long/);
});

test("a menu offers only those forms of a link that the help has", () => {
  const all = ["cut 1", "cut 1 2", "cut 1 to 2", "heal", "heal 1", "heal 1 2", "heal 1 to 2"];
  const offered = (...forms) => all.filter((one) => isInHelp(forms.map((form) => ({form})), one));

  assert.deepEqual(offered("cut N [[to] M]", "heal [N [[to] M]]"), all);
  assert.deepEqual(offered("cut N M", "heal [N [M]]"), ["cut 1 2", "heal", "heal 1", "heal 1 2"]);
});
