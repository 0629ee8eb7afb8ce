// Reconstructs the cluster's state from its events, one event at a time.
// The events are those of common/trace/trace.h, and a few of the launcher's own:
//
//   cluster   size: a new, empty cluster begins
//   process   node, state (running, paused, killed, ended), pid; is_new at a
//             start; by, if the learner did it; how it ended
//   faults    node, faults: the document of /v1/faults
//   client    id, arguments; then again with output, status, ms
//   again     node, from: a heartbeat like the one before
//   busy      node, skipped: the number of events that a loaded node left out
//   moment    state: replaces the whole state, for a link to a moment on the web site

/**
 * A log entry. `command` is missing until an event reveals it. For a configuration entry,
 * `members` describes the change.
 * @typedef {{index: number, term: number, command?: string, members?: string}} Entry
 *
 * @typedef {{
 *   id: number, process: string, pid: number, changed: number, by?: string, how?: string,
 *   role: string, term: number, vote: number, votes: number[], ledTerm: number,
 *   log: Entry[], first: number, last: number, commit: number, applied: number,
 *   snapshot: number, incoming: Entry[], leaderCommit: number,
 *   heard: number, ledAt: number, leader: any, asked: Object<string, any>,
 *   timeout: number[], faults: any,
 *   isBehind: boolean,
 *   members: number[], newMembers: number[],
 *   busy?: {t: number, rate: number}, answer?: any
 * }} Node
 *
 * @typedef {{
 *   nodes: Object<number, Node>, size: number, began: number,
 *   candidates: {id: number, term: number}[], leaderLost: number
 * }} State
 */

// The less obvious fields of a Node. Times are in ms since the first event.
//
//   changed      when `process` last changed
//   ledTerm      the last term in which it led
//   vote, votes  whom it voted for in this term, and who voted for it
//   timeout      the range of its election timeout, in ms
//   first, last  the range of indexes in its log
//   incoming     the entries of its last valid AppendEntries
//   leader       the last valid request from a leader, which arrived at `ledAt`
//   heard        when its election timer was last reset
//   asked        the last request of each type from each peer
//   isBehind     it is back after a fault, and still lacks committed entries
//
// A State's cluster `began` with `size` nodes, and lost its leader at the time `leaderLost`.

// `info` is the response of /api/cluster: the nodes, the client's `commands`, the features that the
// stage `has`, and what the cluster `can` do. Unless it can elect, `info.leader` is its leader.
export const cluster = {
  info: /** @type {any} */ ({can: {}, has: {}, nodes: []}),
};

const ENTRIES_MAX = 60;  // The page keeps only this many entries of each log.
const CANDIDATES_MAX = 20;  // A node that is cut off starts elections forever.
const LONG_AGO = -1e9;

/** @returns {State} */
export const emptyState = () =>
  ({nodes: {}, size: 0, began: -1, candidates: [], leaderLost: LONG_AGO});

/** @param {State} state */
export const copyOf = (state) => ({...state, nodes: {...state.nodes}});

/** @param {State} state */
export const idsOf = (state) => Object.keys(state.nodes).map(Number);

/** @returns {Node} */
const newNode = (id) => ({
  id, process: "running", pid: 0, changed: 0,
  role: "follower", term: 0, vote: 0, votes: [], ledTerm: 0,
  log: [], first: 1, last: 0, commit: 0, applied: 0, snapshot: 0,
  incoming: [], leaderCommit: 0,
  heard: LONG_AGO, ledAt: LONG_AGO, leader: {}, asked: {}, timeout: [1, 1], faults: {},
  isBehind: false, members: [], newMembers: [],
});

const lacksCommitted = (state, node) =>
  Object.values(state.nodes).some((other) => other.commit > node.commit);

/** @returns {Entry[]} */
const entriesOf = (event) => (event.entries || []).map(
  ({index, term, command}) => ({index, term, command}));

// Truncates the log at the first index of `entries`, and appends them.
const overwrite = (log, entries) => log
  .filter((entry) => entry.index < entries[0].index)
  .concat(entries).slice(-ENTRIES_MAX);

// A follower keeps what it has, unless an entry has another term (§5.3).
function accept(log, entries) {
  const at = entries.findIndex((entry) =>
    log.find((old) => old.index === entry.index)?.term !== entry.term);
  return at < 0 ? log : overwrite(log, entries.slice(at));
}

// Fills in the log's unknown commands from `entries`.
const complete = (log, entries) => log.map((old) =>
  old.command !== undefined ? old : {...old, ...entries.find((entry) =>
    entry.index === old.index && entry.term === old.term)});

// Extends the log to index `last` with placeholders, because a busy node skips events.
function extend(node, last, term, leaderCommit) {
  const log = [...node.log];
  for (let index = Math.max(node.last + 1, last - ENTRIES_MAX); index <= last;
    index++) log.push({index, term});
  node.log = log.slice(-ENTRIES_MAX);
  node.last = Math.max(node.last, last);
  node.commit = Math.max(node.commit, Math.min(leaderCommit || 0, last));
  if (node.busy) node.applied = Math.max(node.applied, node.commit);
}

// A function for each kind of event. Each changes `node`, which is a shallow copy. So it
// must replace the log and the other arrays, not modify them: other states share them.
const changes = {
  process(node, event, t, state) {
    node.isBehind = event.state === "running" && (event.is_new
      ? node.pid !== 0 || node.id > state.size : lacksCommitted(state, node));
    node.process = event.state;
    node.pid = event.pid;
    node.changed = t;
    node.by = event.by;
    node.how = event.how;
    if (!event.is_new) return;
    const {info} = cluster;
    node.timeout = event.election_timeout_ms || [1, 1];
    node.role = !info.can.elect && node.id === info.leader
      ? "leader" : "follower";
    node.commit = node.applied = 0;
    node.answer = undefined;
    node.heard = t;
    node.leader = {};
    node.votes = [];
    if (!info.has.log) {
      node.log = [];
      node.last = 0;
    }
  },
  faults(node, event, _t, state) {
    node.faults = event.faults;
    if (!event.faults.drop_to.length && lacksCommitted(state, node)) {
      node.isBehind = true;
    }
  },
  start(node, event, t) {
    node.term = event.term;
    node.vote = event.voted_for || 0;
    node.last = event.last_index;
    node.log = node.log.filter((entry) => entry.index <= node.last);
    node.commit = node.applied = event.snapshot_index || 0;
    node.heard = t;
  },
  term(node, event) {
    node.term = event.term;
    node.vote = 0;
  },
  vote(node, event, t) {
    node.vote = event.for;
    node.heard = t;
  },
  role(node, event, t, state) {
    node.role = event.role;
    node.term = event.term;
    if (event.role === "candidate") {
      node.votes = [node.id];
      node.heard = t;
      state.candidates = [...state.candidates, {id: node.id, term: event.term}]
        .slice(-CANDIDATES_MAX);
    } else if (event.role === "leader") {
      node.ledTerm = event.term;
      state.candidates = [];
    } else if (event.role === "pre-candidate") {
      node.votes = [];
      node.heard = t;
    }
  },
  again(node, event, t) {
    if (event.from === node.leader.from) node.heard = node.ledAt = t;
  },
  receive(node, event, t) {
    if (!/_result$/.test(event.type)) {
      node.asked = {...node.asked, [event.type + event.from]: event};
    }
    // A request from an older term is ignored (§5.1).
    const isValid = !(event.term < node.term);
    if (isValid && /^(append_entries|install_snapshot)$/.test(event.type)) {
      node.heard = node.ledAt = t;
      node.leader = event;
    }
    if (isValid && event.type === "append_entries") {
      node.incoming = entriesOf(event);
      node.leaderCommit = event.leader_commit;
      if (!cluster.info.can.elect && event.term) node.term = event.term;
    }
    // The term check excludes a late result of a pre-vote, which has the previous term.
    if (event.type === "request_vote_result" && event.vote_granted &&
        event.term === node.term && /candidate/.test(node.role) &&
        !node.votes.includes(event.from)) {
      node.votes = [...node.votes, event.from];
    }
  },
  send(node, event) {
    const hasFixedLeader = !cluster.info.can.elect;
    if (event.type === "append_entries" && event.entries) {
      const sent = entriesOf(event);
      if (sent.length && hasFixedLeader) {
        node.log = accept(node.log, sent);
        node.last = Math.max(node.last, sent[sent.length - 1].index);
      } else if (sent.length) {
        node.log = complete(node.log, sent);
      }
      extend(node, Math.max(node.last, event.prev_log_index + sent.length),
        event.term, event.leader_commit);
    }
    if (event.type === "append_entries_result" && event.success &&
        event.match_index !== undefined) {
      if (hasFixedLeader && node.incoming.length) {
        node.log = accept(node.log, node.incoming);
        node.last = node.log[node.log.length - 1].index;
        node.incoming = [];
      }
      extend(node, Math.max(node.last, event.match_index), event.match_term,
        Math.min(node.leaderCommit, event.match_index));
    }
  },
  // A message that a leader could not send still reveals the commands of its entries.
  drop(node, event) {
    if (event.to && event.entries) {
      node.log = complete(node.log, entriesOf(event));
    }
  },
  append(node, event) {
    const entries = [];
    const first = Math.max(event.first_index, event.last_index - ENTRIES_MAX);
    const known = entriesOf(event).concat(node.incoming);
    for (let index = first; index <= event.last_index; index++) {
      entries.push(known.find((entry) => entry.index === index) ||
        {index, term: node.term});
    }
    extend(node, Math.max(node.last, event.first_index - 1), node.term, 0);
    node.log = overwrite(node.log, entries);
    node.last = event.last_index;
  },
  commit(node, event, _t, state) {
    node.commit = event.index;
    if (node.isBehind) node.isBehind = lacksCommitted(state, node);
  },
  apply(node, {index, command}) {
    const hasLog = cluster.info.has.log;
    if (hasLog) extend(node, Math.max(node.last, index - 1), node.term, 0);
    const old = node.log.find((entry) => entry.index === index);
    if (!old && index >= node.first) {
      node.log = [...node.log, {index, term: node.term, command}]
        .sort((a, b) => a.index - b.index).slice(-ENTRIES_MAX);
    } else if (old && (old.command === undefined || !hasLog)) {
      node.log = node.log.map((entry) =>
        entry === old ? {...old, command} : entry);
    }
    node.applied = index;
    node.commit = Math.max(node.commit, index);
    node.last = Math.max(node.last, index);
  },
  // Stores the node's result, if its state machine is a user's own program.
  answer(node, event) {
    node.answer = event;
  },
  snapshot(node, event) {
    node.first = event.first_log_index;
    node.snapshot = event.index;
    node.log = node.log.filter((entry) => entry.index >= node.first);
    node.last = Math.max(node.last, event.index);
    node.commit = Math.max(node.commit, event.index);
    node.applied = Math.max(node.applied, event.index);
  },
  configuration(node, event) {
    const old = node.members = event.members, next = node.newMembers = event.new_members;
    const members = next.length ? [...next.filter((id) => !old.includes(id))
      .map((id) => `add ${id}`), ...old.filter((id) => !next.includes(id))
      .map((id) => `remove ${id}`)].join(", ") : `nodes ${old.join(" ")}`;
    node.log = node.log.map((entry) =>
      entry.index === event.index ? {...entry, members} : entry);
  },
  busy(node, event, t) {
    // A node reports every 50 ms. The rate is in events a second, rounded to hundreds.
    node.busy = {t, rate: Math.round(event.skipped * 20 / 100) * 100};
    node.heard = t;
  },
};

// Changes `state` by one event, which happened at `t`.
/** @type {(state: State, event: any, t: number) => void} */
export function change(state, event, t) {
  if (event.event === "cluster") {
    Object.assign(state, emptyState(), {size: event.size, began: t});
    return;
  }
  if (event.event === "moment") Object.assign(state, event.state);
  const id = event.node;
  if (!id || !Object.hasOwn(changes, event.event)) return;
  state.nodes[id] = {...state.nodes[id] || newNode(id)};
  changes[event.event](state.nodes[id], event, t, state);
}
