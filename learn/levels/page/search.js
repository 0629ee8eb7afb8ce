// Tries all moves. So the page knows a dead end, and the next move of a win. The tests prove the
// levels with it.
import {begin, movesFrom, play, playAll, textsTo} from "./game.js";
import {isHopeless} from "./goals.js";
import {serversOf} from "./servers.js";

/** A level's first state, for the searches below. */
export function beginSearch(level, core) {
  const start = begin(level, serversOf(level, core));
  start.servers.merge();
  return start;
}

// To lose a message is like never delivering it, unless a client retries or the cluster runs.
const isLossUseful = (level) => "retry" in level.moves || "run" in level.moves;
export const usefulMoves = (s) => movesFrom(s).filter((move) => isLossUseful(s.level) || move.verb !== "drop");

const pastKeys = new Map(), keyOfPast = new WeakMap();

// All of a position but its messages. Where losing them is useful, they are part of it.
function keyOf({level, nodes, left, past, flight}) {
  if (!keyOfPast.has(past)) {
    const text = JSON.stringify(past, (name, value) => (name === "at" || name === "id" ? 0 : value));
    if (!pastKeys.has(text)) pastKeys.set(text, pastKeys.size);
    keyOfPast.set(past, pastKeys.get(text));
  }
  const messages = isLossUseful(level) ? flight.map(({message}) => message.key) : [];
  return String.fromCharCode(keyOfPast.get(past), ...Object.values(left), ...messages) +
    nodes.map(({key}) => key).join();
}

// A response of an earlier term changes nothing, and nor does a “no” of the present one. That
// stays so, because terms only grow. A bug counts old votes, so a “yes” is never taken for void.
function isVoid({nodes}, {kind, to, term, vote_granted}) {
  if (kind === "vote") return !vote_granted && term <= nodes[to - 1].term;
  return kind === "result" && term < nodes[to - 1].term;
}

// Both lists are sorted.
function isPartOf(few, many) {
  let found = 0;
  for (let i = 0; i < many.length && many[i] <= few[found]; ++i) if (many[i] === few[found]) ++found;
  return found === few.length;
}

/**
 * The state after a shortest win, by breadth-first search; null if there is none. It skips a
 * position that only lacks some messages of an earlier one.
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
        const key = keyOf(s), flight = s.flight.filter(({message}) => !isVoid(s, message)).map(({message}) => message.key)
          .sort((a, b) => a - b);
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
 * For the moves so far, the text of the `next` move of a shortest win. In a dead end there is
 * none: then `back` is how many of the moves can stay. It remembers its answers.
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
