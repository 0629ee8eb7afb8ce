// Replays the moves of a win on the correct code, to compare the two runs.
import {begin, listed, moveIn, pathTo, play, playText, textsTo} from "./game.js";
import {serversOf} from "./servers.js";

/** @typedef {import("./state.js").State} State */

/**
 * Returns a node's visible state as JSON. If the correct code is a later stage (`fixed_in`), only
 * x is comparable.
 * @param {any} level
 * @param {import("./state.js").Node} node
 */
export function factsOf({fixed_in}, {role, term, vote, votes, log, commit, x}) {
  const entries = log?.map((entry) => [entry.term, entry.x, entry.next?.length]);
  return JSON.stringify(fixed_in ? [x] : [role, term, vote, votes, entries, commit, x]);
}

/**
 * Returns what the board shows, as JSON: nodes, clients' requests and waiting messages.
 * @param {State} s
 */
export const pictureOf = (s) => JSON.stringify([
  s.nodes.map((node) => factsOf(s.level, node)), s.past.calls.map(({status, x}) => [status, x]),
  s.level.fixed_in ? [] : s.flight.map(({message: {kind, to, vote_granted, success}}) => [kind, to, vote_granted, success])]);

/**
 * Returns the states of the `wrong` and the `right` run, and the `first` step at which they differ.
 * A move that is not possible on the correct code leaves the state unchanged. Both runs end with
 * the moves in `level.then`, which show the consequences.
 * @param {State} won  The winning state.
 */
export function replay(won, correctCore) {
  const {level} = won, wrong = pathTo(won), right = [begin({...level, isFixed: true}, serversOf(level, correctCore))];
  for (const text of textsTo(won)) {
    const s = right.at(-1), move = moveIn(s, text);
    right.push(move ? play(s, move) : s);
  }
  for (const run of [wrong, right]) for (const text of listed(level.then)) run.push(playText(run.at(-1), text));
  return {wrong, right, first: wrong.findIndex((s, i) => pictureOf(s) !== pictureOf(right[i]))};
}
