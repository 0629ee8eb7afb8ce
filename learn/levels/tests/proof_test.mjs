// Checks each level: its solution is a shortest win, random play seldom wins, the correct code
// can't be beaten, and the search's hints and dead ends are right.
import assert from "node:assert/strict";
import {describe, it} from "node:test";
import {coreOf, correctCoreOf, listed, pathTo, playAll, textsTo} from "./game.js";
import {IS_NIGHTLY, LEVELS, generateWins, open, playRandomly, randomBelow, startOn}
  from "./games.mjs";
import {replay} from "./replay.js";
import {adviserOf, beginSearch, shortestWin, usefulMoves} from "./search.js";

const GAMES = IS_NIGHTLY ? 2000 : 200;

// Returns the wins among random games. These lose a message only in levels where that can help,
// so they win more often than fully random games.
const randomWins = (start, games) =>
  Array.from({length: games}, () => playRandomly(start, 30, usefulMoves)).filter(({won}) => won);

for (const level of LEVELS.filter(({solution}) => solution)) {
  describe(level.id, () => {
    const solution = listed(level.solution), hasBug = Boolean(level.mutant ?? level.fixed_in);

    it("is won by its solution, and by no shorter one", async () => {
      assert.ok(playAll(await startOn(level), solution)?.won);
      assert.equal(shortestWin(beginSearch(level, await open(coreOf(level)))).count, solution.length);
    });

    if (level.kind !== "tutorial") it("is won by at most one in five games of 30 random moves", async (test) => {
      // The first levels are close to one in five, so they need more games, which are short there.
      const games = level.stage < 6 ? 10000 : 1000;
      const wins = randomWins(await startOn(level), games).length;
      test.diagnostic(`${level.id}: ${wins} of ${games}`);
      assert.ok(5 * wins <= games);
    });

    if (hasBug) it("is not won on the correct code by the moves of a win, or at random", async () => {
      for (const won of await generateWins(level, IS_NIGHTLY ? 10 : 1)) {
        const {right, first} = replay(won, await open(correctCoreOf(level)));
        assert.ok(right.every((s) => !s.won && !s.nodes.some(({stopped}) => stopped)), `${textsTo(won)}`);
        assert.ok(first >= 0, `the replay shows no difference: ${textsTo(won)}`);
      }
      const correct = await startOn(level, correctCoreOf(level));
      assert.deepEqual(randomWins(correct, GAMES / 4).map(textsTo), []);
    });

    if (hasBug && IS_NIGHTLY) it("is not won on the correct code by any moves", async () => {
      const win = shortestWin(beginSearch(level, await open(correctCoreOf(level))));
      assert.equal(win && textsTo(win).join(", "), null);
    });

    // The search merges states and skips hopeless ones. These games do neither.
    it("has no dead end from which the game can be won, and no hint that misleads", async () => {
      const start = await startOn(level), advise = adviserOf(level, await open(coreOf(level)));
      const wins = randomWins(start, GAMES).slice(0, GAMES / 100);
      for (const s of wins.flatMap((won) => pathTo(won.before))) {
        assert.ok(advise(textsTo(s)).next, `${textsTo(s)}`);
      }
      for (let game = 0; game < GAMES / 100; ++game) {
        const s = playRandomly(start, 1 + randomBelow(6)), moves = textsTo(s);
        if (s.won) continue;
        const {back = moves.length} = advise(moves);
        if (back < moves.length) {
          assert.deepEqual(randomWins(pathTo(s)[back + 1], 50).map(textsTo), []);
        }
        moves.length = back;
        while (!playAll(start, moves).won) moves.push(advise(moves).next);
      }
    });
  });
}

// The sandbox is the level without a solution: it has no bug to find.
for (const level of LEVELS.filter(({solution}) => !solution)) {
  it("the sandbox is not won at random", async () => {
    const start = await startOn(level);
    for (let game = 0; game < GAMES / 10; ++game) {
      const s = playRandomly(start, 80);
      assert.equal(s.won, null, `${textsTo(s)}`);
    }
  });
}
