// Queries on a State of state.js: its leaders, its members, and its cut links.
import {cluster, idsOf} from "./state.js";

/** @typedef {import("./state.js").State} State */
/** @typedef {import("./state.js").Node} Node */

/** Returns a running node's role, or else "paused", "killed" or "ended" (by itself). */
export const roleOf = (node) =>
  node.process === "running" ? node.role : node.process;

// Returns the running leaders, the one with the highest term first.
/** @type {(state: State) => Node[]} */
export const leadersOf = (state) => Object.values(state.nodes)
  .filter((node) => node.role === "leader" && node.process === "running")
  .sort((a, b) => b.term - a.term);

// Returns the newest leader and its term. Without a leader, returns the highest term
// among the nodes that are not cut off.
/** @type {(state: State) => {term: number, leader?: number}} */
export function leadershipOf(state) {
  const [leader] = leadersOf(state);
  if (leader) return {term: leader.term, leader: leader.id};
  const known = Object.values(state.nodes)
    .filter((node) => !isCutOff(state, node.id)).map((node) => node.term);
  return {term: Math.max(0, ...known)};
}

// Whether a node was so loaded in the 700 ms before `t` that it skipped events of its trace.
// `busy.t` is when it last reported that.
/** @type {(node: Node | undefined, t: number) => boolean} */
export const isNodeBusy = (node, t) =>
  Boolean(node?.busy && t - node.busy.t < 700);

/** @type {(state: State, t: number) => boolean} */
export const isBusy = (state, t) =>
  Object.values(state.nodes).some((node) => isNodeBusy(node, t));

// Whether the link between two nodes is cut, at one end at least.
/** @type {(state: State, a: number, b: number) => boolean} */
export function isCut(state, a, b) {
  const drops = (node, peer) => {
    const faults = state.nodes[node]?.faults || {};
    return faults.drop_to?.includes(peer) || faults.drop_from?.includes(peer);
  };
  return Boolean(drops(a, b) || drops(b, a));
}

// Whether a node is cut from all others.
/** @type {(state: State, id: number) => boolean} */
export const isCutOff = (state, id) => idsOf(state).length > 1 &&
  idsOf(state).every((other) => other === id || isCut(state, id, other));

// Returns the voting members. `newMembers` is empty except during joint consensus (§6).
/** @type {(state: State) => {members: number[], newMembers: number[]}} */
export function membersOf(state) {
  const node = leadersOf(state)[0] ||
    Object.values(state.nodes).find((one) => one.members.length);
  return {
    members: node?.members.length ? node.members
      : idsOf(state).filter((id) => id <= state.size),
    newMembers: node?.newMembers || [],
  };
}

/** @param {number[]} ids */
export const majorityOf = (ids) => Math.floor(ids.length / 2) + 1;

// Whether a majority runs and is not cut off.
/** @type {(state: State) => boolean} */
export function canElect(state) {
  const {members} = membersOf(state);
  return members.filter((id) => state.nodes[id]?.process === "running" &&
    !isCutOff(state, id)).length >= majorityOf(members);
}

// Returns the running nodes among `ids` whose recent entries conflict with those of the first
// running one. In a stage without a log, a missing write is also a conflict.
/** @type {(state: State, ids: number[]) => number[]} */
export function differing(state, ids) {
  const running = ids.filter((id) => state.nodes[id]?.process === "running");
  const logOf = (id) => state.nodes[id].log.slice(-20);
  return running.filter((id) => logOf(running[0]).some((entry) => {
    const other = logOf(id).find((one) => one.index === entry.index);
    return other ? other.term !== entry.term : !cluster.info.has.log;
  }));
}
