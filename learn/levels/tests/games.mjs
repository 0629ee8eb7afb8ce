// Helpers that play games for the levels' tests, which run in the directory of a built page:
// see levels_test.sh. A win is a state that meets the level's goal.
import {existsSync, readFileSync} from "node:fs";
import {begin, coreOf, correctCoreOf, movesFrom, pathTo, play, playAll, textsTo} from "./game.js";
import {beginSearch, shortestWin} from "./search.js";
import {load, serversOf} from "./servers.js";

/** Whether this is the nightly run, which plays more games and runs the exhaustive searches. */
export const IS_NIGHTLY = Boolean(process.env.NIGHTLY);

export const ALL_LEVELS = JSON.parse(readFileSync("levels.json"));

/** The levels whose cores were built. */
export const LEVELS = ALL_LEVELS.filter((level) =>
  [coreOf(level), correctCoreOf(level)].every((name) => existsSync(`${name}.wasm`)));

/** Loads a core. */
export const open = (name) => load(readFileSync(`${name}.wasm`));
/** Returns the state in which the player begins, by default on the level's own core. */
export const startOn = async (level, name = coreOf(level)) => begin(level, serversOf(level, await open(name)));

// A seeded Lehmer generator, so that $SEED replays a failure.
let seed = Number(process.env.SEED ?? 1);
export const randomBelow = (end) => (seed = seed * 48271 % 2147483647) % end;
export const pick = (list) => list[randomBelow(list.length)];

/** Plays up to `moves` random moves from those that `choice(s)` returns. Returns the last state. */
export function playRandomly(start, moves, choice = movesFrom) {
  let s = start;
  while (!s.won && s.count < start.count + moves && choice(s).length) s = play(s, pick(choice(s)));
  return s;
}

/** Returns `count` varied wins, each of which alternates random moves with moves that win. */
export async function generateWins(level, count) {
  // `searched` is the same state as `start`, in the form that shortestWin() needs.
  const start = await startOn(level), searched = beginSearch(level, await open(coreOf(level)));
  return Array.from({length: count}, () => {
    let s = searched, win = shortestWin(s);
    for (let round = 0; round < 4 && !s.won; ++round) {
      const other = playRandomly(s, 1 + randomBelow(3));
      const found = other.won ? other : shortestWin(other);
      if (found) [s, win] = [other, found];
      s = pathTo(win)[Math.min(win.count, s.count + randomBelow(4))];
    }
    return playAll(start, textsTo(win));
  });
}
