// What the goals must know of the past, and no node remembers. It is never changed.
//
//   calls     the clients' writes and reads, numbered from 1
//   seen      the values that a client has saved or read; null is the empty store
//   outdated  those that clients know to be overwritten
//   applied   for each value, the node that applied it first, and its term then
//   leaders   for each term, the nodes that have led it
export const NO_PAST = {calls: [], seen: [null], outdated: [], applied: {}, leaders: []};

const union = (a, b) => [...new Set([...a, ...b])].sort();

/** A call begins, or a write is retried. It remembers what clients knew when it first began. */
export function withCall(past, number, fields) {
  const calls = [...past.calls], {seen, outdated} = past;
  calls[number - 1] = {seen, outdated, ...calls[number - 1], ...fields, status: "waits"};
  return {...past, calls};
}

// Each value is written once. So if a call ends with one, all others that clients had seen
// before it began are gone for good.
export function withResponse(past, {call: number, done, x}) {
  const calls = [...past.calls], old = calls[number - 1];
  if (old.status === "done") return past;
  const call = calls[number - 1] = {...old, status: done ? "done" : "failed", x: old.reads && done ? x : old.x};
  if (!done) return {...past, calls};
  return {...past, calls, seen: union(past.seen, [call.x]),
    outdated: union(past.outdated, call.seen.filter((value) => value !== call.x))};
}

export function withNode(past, {id, role, term, x}) {
  if (x && !past.applied[x]) past = {...past, applied: {...past.applied, [x]: {id, term}}};
  if (role !== "leader" || !term || past.leaders[term]?.includes(id)) return past;
  const leaders = [...past.leaders];
  leaders[term] = [...leaders[term] ?? [], id];
  return {...past, leaders};
}

/** The values whose writers have heard “saved”. */
export const savedIn = (past) => past.calls.filter(({reads, status}) => !reads && status === "done").map(({x}) => x);
