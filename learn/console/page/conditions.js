// The conditions that a scene (see ../README.md) can wait for, by name. "wait" checks one
// against the newest state, and "until" against the state that the picture shows.
import {hasFailed, isAsking} from "./actions.js";
import {differing, leadersOf, membersOf} from "./questions.js";
import {cluster, idsOf} from "./state.js";

/**
 * The argument of a condition: a state, its running members and its leaders, the notes since
 * the step began, and as `old` the node that the scene last selected as "leader".
 * @typedef {{state: import("./state.js").State, running: number[],
 *   leaders: import("./state.js").Node[], notes: any[], old?: number}} Look
 */

// Whether the leader has committed its whole log. A fixed leader is always settled.
const isSettled = (leader) =>
  !cluster.info.can.elect || leader.last > 0 && leader.commit === leader.last;

const hasFlag = (flag) => ({notes}) =>
  notes.some((note) => note.flag === flag || note.also === flag);

/** @type {Object<string, (look: Look) => boolean>} */
const CONDITIONS = {
  "elected": ({leaders}) => leaders.length === 1,
  "a leader": ({leaders}) => leaders.length === 1 && isSettled(leaders[0]),
  "a new leader": ({leaders, old}) =>
    leaders.length > 0 && leaders[0].id !== old && isSettled(leaders[0]),
  "one leader": ({state, running, leaders}) => leaders.length === 1 &&
    running.every((id) => state.nodes[id].term === leaders[0].term),
  "logs equal": ({state, running}) => running.length > 0 &&
    !differing(state, running).length && running.every((id) =>
    state.nodes[id].last === state.nodes[running[0]].last &&
    state.nodes[id].commit === state.nodes[id].last),
  "two leaders": hasFlag("two leaders"),
  "a split vote": hasFlag("split vote"),
  "two majorities": hasFlag("joint consensus"),
  "new members": hasFlag("new members"),
  "a snapshot": hasFlag("snapshot"),
  "gets snapshot": hasFlag("gets snapshot"),
  "an answer": ({notes}) => !isAsking() && !hasFailed() &&
    notes.some((note) => note.at.event.event === "client"),
  "a refusal": ({notes}) => notes.some(({at: {event}}) =>
    event.event === "client" && event.status === 1),
  "a failed command": () => hasFailed(),
  "an open entry": ({state, old}) =>  // not committed
    state.nodes[old]?.last > state.nodes[old]?.commit,
  "a pre-candidate": ({running, state}) => running.some((id) =>
    state.nodes[id].role === "pre-candidate"),
  "a later term": ({running, state, leaders}) => running.some((id) =>
    state.nodes[id].term > leaders[0]?.term + 1),
  "all run": ({state}) => idsOf(state).filter((id) =>
    state.nodes[id].process === "running").length >= state.size,
};

/**
 * Returns whether a condition holds.
 * @param {string} words  A key of CONDITIONS, or "node ID has INDEX".
 * @param {{state: import("./state.js").State, notes: any[]}} what
 * @param {number} since  When the step began, in ms of the recording.
 * @param {number} [old]  See Look.
 */
export function holds(words, {state, notes}, since, old) {
  const [, id, last] = /^node (\d) has (\d+)$/.exec(words) || [];
  if (id) return state.nodes[id]?.last >= Number(last);
  if (!Object.hasOwn(CONDITIONS, words)) throw new Error(`unknown condition "${words}"`);
  return CONDITIONS[words]({
    state, old, leaders: leadersOf(state),
    running: membersOf(state).members.filter((member) =>
      state.nodes[member]?.process === "running"),
    notes: notes.filter((note) => note.at.t > since),
  });
}
