// Games for the tests, which run in the directory of a built page: see levels_test.sh.
import {existsSync, readFileSync} from "node:fs";
import {begin, coreOf, correctCoreOf, movesFrom, pathTo, play, playAll, textsTo} from "./game.js";
import {beginSearch, shortestWin} from "./search.js";
import {load, serversOf} from "./servers.js";

/** The slow proofs run only then. */
export const IS_NIGHTLY = Boolean(process.env.NIGHTLY);

export const ALL_LEVELS = JSON.parse(readFileSync("levels.json"));

/** Those whose cores were built. */
export const LEVELS = ALL_LEVELS.filter((level) =>
  [coreOf(level), correctCoreOf(level)].every((name) => existsSync(`${name}.wasm`)));

export const open = (name) => load(readFileSync(`${name}.wasm`));
export const startOn = async (level, name = coreOf(level)) => begin(level, serversOf(level, await open(name)));

let seed = Number(process.env.SEED ?? 1);
export const below = (end) => (seed = seed * 48271 % 2147483647) % end;
export const pick = (list) => list[below(list.length)];

/** Plays at most so many moves at random, out of `choice(s)`. */
export function wander(start, moves, choice = movesFrom) {
  let s = start;
  while (!s.won && s.count < start.count + moves && choice(s).length) s = play(s, pick(choice(s)));
  return s;
}

/** Wins with detours: random moves, and parts of a shortest win from there, take turns. */
export async function generateWins(level, count) {
  const start = await startOn(level), searched = beginSearch(level, await open(coreOf(level)));
  return Array.from({length: count}, () => {
    let s = searched, win = shortestWin(s);
    for (let round = 0; round < 4 && !s.won; ++round) {
      const other = wander(s, 1 + below(3)), found = other.won ? other : shortestWin(other);
      if (found) [s, win] = [other, found];
      s = pathTo(win)[Math.min(win.count, s.count + below(4))];
    }
    return playAll(start, textsTo(win));
  });
}
