// Tests page/address.js: links survive a round trip, damage is detected, and released links win.
import assert from "node:assert/strict";
import {it} from "node:test";
import {readFileSync} from "node:fs";
import {addressOf, gameIn} from "./address.js";
import {playAll, textsTo} from "./game.js";
import {ALL_LEVELS, LEVELS, randomBelow, pick, startOn, playRandomly} from "./games.mjs";

const starts = await Promise.all(LEVELS.map((level) => startOn(level)));
const games = Array.from({length: 100}, () => playRandomly(pick(starts), 1 + randomBelow(25)))
  .map((s) => ({id: s.level.id, edition: s.level.edition ?? 1, moves: textsTo(s)}));

it("a link gives its game back, also after a chat has changed its form", () => {
  for (const game of games) {
    const link = addressOf(game, game.moves);
    const encoded = [...link.slice(1)].map((letter) => `%${letter.charCodeAt(0).toString(16)}`).join("");
    for (const form of [link, link.toUpperCase(), `#${encoded}`, `${link}).`, `${link}%20`]) {
      assert.deepEqual(gameIn(form), game);
    }
  }
});

it("a link that is cut, or lacks a character, or has another one, is damaged", () => {
  for (const {id, edition, moves} of games) {
    const link = addressOf({id, edition}, moves);
    // Damages only the part after the level's id.
    for (let at = id.length + 3; at < link.length; ++at) {
      const other = pick([..."0123456789dtx.-"].filter((letter) => letter !== link[at]));
      for (const damaged of [link.slice(0, at), link.slice(0, at) + link.slice(at + 1),
        link.slice(0, at) + other + link.slice(at + 1)]) assert.equal(gameIn(damaged).moves, null, damaged);
    }
  }
});

it("any text is read without an exception", () => {
  for (let i = 0; i < 2000; ++i) {
    const {id, moves} = gameIn(
      Array.from({length: randomBelow(30)}, () => pick([..."#/%.-ad1 <é\0"])).join(""));
    assert.ok(typeof id === "string" && !moves?.length);
  }
});

// Players have shared such links, so change a line of released_links.txt only with a new edition.
it("the released link of each level wins", async () => {
  const released = readFileSync("released_links.txt", "utf8").trim().split("\n").map(gameIn);
  assert.deepEqual(new Set(released.map(({id}) => id)), new Set(ALL_LEVELS.filter((one) => one.solution).map(({id}) => id)));
  for (const {id, edition, moves} of released) {
    const level = LEVELS.find((one) => one.id === id);
    assert.equal(edition, ALL_LEVELS.find((one) => one.id === id).edition ?? 1, id);
    if (level) assert.ok(playAll(await startOn(level), moves)?.won, id);
  }
});
