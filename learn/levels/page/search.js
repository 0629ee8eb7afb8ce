// An exhaustive search over the moves of game.js. The page uses it for hints, and to detect dead
// ends, from which no moves win. The tests use it to prove each level's claims.
import {begin, movesFrom, play, playAll, textsTo} from "./game.js";
import {isHopeless} from "./goals.js";
import {serversOf} from "./servers.js";

/** @typedef {import("./state.js").State} State */

/**
 * Returns a level's first state, with servers that merge equal states: see servers.js.
 * @returns {State}
 */
export function beginSearch(level, core) {
  const start = begin(level, serversOf(level, core));
  start.servers.merge();
  return start;
}

// Losing a message equals never delivering it, unless a client can retry or the cluster can run.
const isLossUseful = (level) => "retry" in level.moves || "run" in level.moves;
/** @param {State} s */
export const usefulMoves = (s) => movesFrom(s).filter((move) => isLossUseful(s.level) || move.verb !== "drop");

const pastKeys = new Map(), keyOfPast = new WeakMap();

// Returns a key that identifies a position. It includes the messages only if isLossUseful().
/** @param {State} s */
function keyOf({level, nodes, left, past, flight}) {
  if (!keyOfPast.has(past)) {
    // Ignores which node took a call (`at`), or applied a value first (`id`).
    const text = JSON.stringify(past, (name, value) => (name === "at" || name === "id" ? 0 : value));
    if (!pastKeys.has(text)) pastKeys.set(text, pastKeys.size);
    keyOfPast.set(past, pastKeys.get(text));
  }
  const messages = isLossUseful(level) ? flight.map(({message}) => message.key) : [];
  return String.fromCharCode(keyOfPast.get(past), ...Object.values(left), ...messages) +
    nodes.map(({key}) => key).join();
}

// Whether a message can never change anything: a result of an earlier term, or a “no” of the
// present or an earlier term. Terms only grow. An old “yes” counts, because a level's bug uses it.
/** @param {State} s */
function isIrrelevant({nodes}, {kind, to, term, vote_granted}) {
  if (kind === "vote") return !vote_granted && term <= nodes[to - 1].term;
  return kind === "result" && term < nodes[to - 1].term;
}

// Whether `few` is a sub-multiset of `many`. Both are sorted.
function isPartOf(few, many) {
  let found = 0;
  for (let i = 0; i < many.length && many[i] <= few[found]; ++i) if (many[i] === few[found]) ++found;
  return found === few.length;
}

/**
 * Returns the state after a shortest win, by breadth-first search, or null if there is none. It
 * skips a position that equals an earlier one except that it lacks some messages.
 * @param {State} start
 * @returns {State}
 */
export function shortestWin(start) {
  const flights = new Map();
  for (let layer = [start]; layer.length;) {
    const next = [];
    for (const before of layer) {
      for (const move of usefulMoves(before)) {
        const s = play(before, move);
        if (s.won) return s;
        if (isHopeless(s)) continue;
        const key = keyOf(s);
        const flight = s.flight.filter(({message}) => !isIrrelevant(s, message))
          .map(({message}) => message.key).sort((a, b) => a - b);
        if (!flights.has(key)) flights.set(key, []);
        if (flights.get(key).some((earlier) => isPartOf(flight, earlier))) continue;
        flights.get(key).push(flight);
        next.push(s);
      }
    }
    layer = next;
  }
  return null;
}

/**
 * Returns a memoized function of the moves so far. Its result is {next}, the text of the next move
 * of a shortest win, or in a dead end {back}, the number of moves before the fatal one.
 */
export function adviserOf(level, core) {
  const start = beginSearch(level, core), known = new Map();
  return function advise(moves) {
    const earlier = moves.slice(0, -1);
    if (!known.has(`${moves}`)) {
      const win = known.get(`${earlier}`)?.back === undefined && shortestWin(playAll(start, moves));
      known.set(`${moves}`, win ? {next: textsTo(win)[moves.length]} : {back: advise(earlier).back ?? earlier.length});
    }
    return known.get(`${moves}`);
  };
}
