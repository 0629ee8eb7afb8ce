// Shows a win on the board: a "stamp", a box that names the broken guarantee, and its evidence.
import {tag} from "./dom.js";
import {winText} from "./effects.js";
import {unbroken} from "./words.js";

/** @typedef {import("./state.js").State} State */

// The guarantee that each goal breaks. Goals that are reached on correct code have none.
const GUARANTEES = {
  behind: "Every node gets every saved write.",
  unapplied: "A majority keeps serving.",
  stale: "A read never goes back in time.",
  leaders: "A term has at most one leader.",
  lost: "A committed write is never lost.",
  undone: "A committed write is never lost.",
  differ: "All nodes commit the same entries.",
  stopped: "No node fails its own checks.",
};

/**
 * Returns what to highlight for a win: the nodes `ids`, their entries at `index`, and a client's
 * `call`. If these nodes lack a write at that index, `lost` is its value.
 * @param {State} s
 */
export function evidenceOf({won, nodes, past}) {
  if (!GUARANTEES[won?.goal]) return {ids: []};
  const ids = won.ids ?? [won.at ?? won.id].filter(Boolean);
  if (won.goal === "stale") return {ids, call: past.calls.filter(({x}) => x === won.x).at(-1)};
  if (won.goal !== "lost" && won.goal !== "undone") return {ids, index: won.index};
  const entry = nodes.flatMap(({log}) => log).find(({x}) => x === won.x);
  return {ids, index: entry?.index, lost: won.x};
}

/**
 * Draws the stamp into `ring`, the nodes' box. Returns it, and the `ids` that it points at.
 * @type {(ring: Element, s: State, evidence: any) => {element: Element, ids: number[]}}
 */
export function drawStamp(ring, {won}, {ids}) {
  const guarantee = GUARANTEES[won.goal];
  const element = tag("div", "", guarantee ? "stamp broken" : "stamp", ring);
  tag("small", guarantee ? "You broke this guarantee" : "You did it", "", element);
  tag("b", guarantee ?? "", "", element);
  tag("p", unbroken(winText(won)), "", element);
  return {element, ids};
}
