// Shows the damage that a win causes, by playing on until a client is harmed. It tries a few
// scenarios that a real cluster could go through, and picks the one with the worst outcome.
import {outcomesOf, winText} from "./effects.js";
import {leaderOf, listed, playText} from "./game.js";
import {GOALS, holds} from "./goals.js";
import {nodesText} from "./words.js";

/** @typedef {import("./state.js").State} State */

// A scenario is a list of steps. A step is [a sentence, its moves as text]. `side` lists the
// nodes that the leader can reach. "beat" delivers its heartbeats to them; "clear" loses messages.

const twoHeartbeats = (leader, side) =>
  Array(2).fill(`beat ${leader} ${side.join(" ")}`).join(", ");

const split = (leader, side) => [
  `From now on, only ${nodesText([leader, ...side].sort())} reach each other.`,
  `clear, ${twoHeartbeats(leader, side)}`];

const read = (id, leader, side) =>
  [`Client C reads at node ${id}.`, `read ${id}, ${twoHeartbeats(leader, side)}`];

// Yields scenarios in which two leaders of one term use the same followers in turn. The
// followers restart in between, which makes them forget who leads.
/** @param {State} s */
function* twoLeaderScenarios({nodes, won: {ids}}) {
  const side = nodes.map(({id}) => id).filter((id) => !ids.includes(id));
  if (ids.some((id) => nodes[id - 1].role !== "leader")) return;
  const restart = [`The power fails for a moment at ${nodesText(side)}. A node that restarts forgets who leads.`,
    side.map((id) => `restart ${id}`).join(", ")];
  for (const [first, second] of [ids, [...ids].reverse()]) {
    const write = [`Client A writes x = 1 at node ${first}.`,
      `write ${first}, ${twoHeartbeats(first, side)}`];
    yield [split(first, side), write, restart, split(second, side), read(second, second, side)];
  }
  yield [["From now on, all messages arrive. This code stops rather than serve two leaders.", [...ids, ...ids].map((id) => `beat ${id}`).join(", ")]];
}

// Yields scenarios in which the new leader serves a read, perhaps after a follower has.
/** @param {State} s */
function* newLeaderScenarios(s) {
  const {id} = leaderOf(s), others = s.nodes.map((node) => node.id).filter((other) => other !== id);
  for (const side of [...others.map((other) => [other]), others]) {
    yield [split(id, side)];
    yield [split(id, side), read(id, id, side)];
    for (const other of side) yield [split(id, side), read(other, id, side), read(id, id, side)];
  }
}

/** @param {State} before @param {State} s */
const erasuresOf = (before, s) => s.nodes.filter((node, i) => holds(before.nodes[i], "1") && !holds(node, "1"))
  .map(({id}) => `Node ${id} deletes x = 1 from its log.`);

// Plays a scenario. Returns its steps with their sentences (`told`), and the last state (`end`).
/** @param {State} start */
function playScenario(start, steps) {
  let s = start;
  const told = steps.map(([sentence, moves]) => {
    const before = s;
    s = listed(moves).reduce(playText, s);
    return {before, after: s, sentences: [sentence, ...erasuresOf(before, s), ...outcomesOf(before, s)]};
  });
  return {told, end: s};
}

// The kinds of harm, worst first. Each function returns a sentence if the state shows its harm.
/** @type {((s: State) => any)[]} */
const HARMS = [
  (s) => GOALS.stale(s) && winText({...GOALS.stale(s), goal: "stale"}),
  ({past: {applied, calls}}) => applied[1] && calls.some(({reads, status, x}) => reads && status === "done" && !x) &&
    `Node ${applied[1].id} had committed and applied x = 1. Now the write is lost: client C reads no value.`,
  ({nodes}) => 2 * nodes.filter(({role}) => role !== "down").length < nodes.length &&
    "No majority of the nodes is left, so no client can be served.",
  (s) => GOALS.stopped(s) && "The cluster has lost a node.",
];

/**
 * Returns the worst scenario as {told, end, harm}: see playScenario(); `harm` is a sentence.
 * Returns null if the win itself is the harm, or if no scenario does any.
 * @param {State} s
 */
export function damageAfter(s) {
  const {goal} = s.won;
  // Two leaders; a leader without an acknowledged or an applied write; conflicting commits.
  if (!["leaders", "lost", "undone", "differ"].includes(goal) || !leaderOf(s)) return null;
  const scenarios = goal === "leaders" ? twoLeaderScenarios(s) : newLeaderScenarios(s);
  const tried = [...scenarios].map((steps) => playScenario(s, steps));
  for (const harmOf of HARMS) {
    const worst = tried.find(({end}) => harmOf(end));
    if (worst) return {...worst, harm: harmOf(worst.end)};
  }
  return null;
}
