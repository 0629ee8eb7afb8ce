// The history of a game, which the goals need and no node remembers. It is immutable: each
// function returns a new one.

/** @typedef {import("./state.js").Past} Past */

/** @type {Past} */
export const NO_PAST = {calls: [], seen: [null], outdated: [], applied: {}, leaders: []};

const union = (a, b) => [...new Set([...a, ...b])].sort();

/**
 * Adds a call, or marks a retry. A call keeps the `seen` and `outdated` of its first attempt.
 * @param {Past} past
 */
export function withCall(past, number, fields) {
  const calls = [...past.calls], {seen, outdated} = past;
  calls[number - 1] = {seen, outdated, ...calls[number - 1], ...fields, status: "waits"};
  return {...past, calls};
}

// Adds a response. Each value is written only once, so when a call succeeds with a value, every
// other value that clients had seen before the call began is outdated.
/** @param {Past} past */
export function withResponse(past, {call: number, done, x}) {
  const calls = [...past.calls], old = calls[number - 1];
  if (old.status === "done") return past;
  const call = calls[number - 1] = {...old, status: done ? "done" : "failed", x: old.reads && done ? x : old.x};
  if (!done) return {...past, calls};
  return {...past, calls, seen: union(past.seen, [call.x]),
    outdated: union(past.outdated, call.seen.filter((value) => value !== call.x))};
}

/**
 * Notes a node's new state: the first application of its value, and its leadership.
 * @param {Past} past
 */
export function withNode(past, {id, role, term, x}) {
  if (x && !past.applied[x]) past = {...past, applied: {...past.applied, [x]: {id, term}}};
  if (role !== "leader" || !term || past.leaders[term]?.includes(id)) return past;
  const leaders = [...past.leaders];
  leaders[term] = [...leaders[term] ?? [], id];
  return {...past, leaders};
}

/**
 * Returns the values whose writers have heard “saved”.
 * @param {Past} past
 */
export const savedIn = (past) => past.calls.filter(({reads, status}) => !reads && status === "done").map(({x}) => x);
