// Plays a story on the live cluster. A story comes from the quiz page's search: it is a sequence of
// terms, each with its leader and the resulting logs. In each term, only that leader stands for
// election, and each other server is killed when it must receive no further entries.

const POLL_MS = 2, DELAY_MS = 10;  // Several polls fit into one message's delay.
const READ_MS = 2000;  // The pause before each term, for the visitor to read.

const termsOf = ({log}) => log.map(({term}) => term).join();

/**
 * A generator that yields how many ms it wants to wait. `begin` has each log at the start, as a
 * list of terms, and `down` the ids of servers that take no part. For each term, `story` has the
 * leader, and all logs at the term's end.
 *
 * The second argument controls the cluster. write(id) sends a client's put to that node.
 * holdDisk(id) stalls its disk, so that its next crash loses all later entries. act(id, "log", ...)
 * forges messages to it: an AppendEntries from `leader` with entries of these `terms`, or a
 * RequestVote from the candidate `vote` in `term`. Any other node will do as their sender.
 * @type {(told: {begin: number[][], down: number[], story: any[]}, cluster: any) => any}
 */
export function* play({begin, down, story}, {state, act, holdDisk, write}) {
  const ids = begin.map((_, i) => i + 1), up = ids.filter((id) => !down.includes(id));
  for (const id of ids) {
    act(id, "faults", {delay_ms: DELAY_MS});
    const terms = begin[id - 1];
    if (terms.length) act(id, "log", {terms, leader: id > 1 ? 1 : 2});
    if (down.includes(id)) act(id, "kill", {});
  }
  for (const {term, leader, logs} of story) {
    yield READ_MS;
    for (const id of up) {
      const {process, role} = state.nodes[id], isRunning = process === "running";
      const mustRestart = isRunning && (id === leader || role === "leader");
      if (mustRestart) act(id, "kill", {});
      if (mustRestart || !isRunning) {
        // Only the next leader gets an election timeout, as MIN:MAX.
        act(id, "restart", {election_timeout_ms: id === leader ? "300:300" : "never"});
      }
    }
    yield POLL_MS;
    // The story may skip terms. A forged vote raises the next leader's term to the one before its
    // own.
    const before = term - 1, vote = leader > 1 ? 1 : 2;
    if (state.nodes[leader].term < before) act(leader, "log", {terms: [], vote, term: before});
    if (!logs) return;  // A term without logs shows only its election.

    const newEntryCounts = logs.map((log) => log.filter((one) => one === term).length);
    // The leader appends `entries` entries, the first of which is its no-op, but keeps only
    // `stored` of them: it sends the others, and crashes before its disk has them.
    const entries = Math.max(1, ...newEntryCounts), stored = newEntryCounts[leader - 1];
    while (state.nodes[leader].term < term) yield POLL_MS;
    if (!stored) holdDisk(leader);
    while (state.nodes[leader].role !== "leader") yield POLL_MS;
    for (let i = 1; i < entries; i++) {
      if (i === stored) holdDisk(leader);
      write(leader);
    }
    // Each follower runs until its log is as the story says.
    for (let others = up.filter((id) => id !== leader); others.length;) {
      others = others.filter((id) => {
        const log = logs[id - 1], node = state.nodes[id];
        if (node.term < term || termsOf(node) !== log.join()) return true;
        if (newEntryCounts[id - 1] < entries) act(id, "kill", {});
        return false;
      });
      yield POLL_MS;
    }
    yield 3 * DELAY_MS;  // The followers' responses reach the leader.
    if (stored < entries) {
      act(leader, "kill", {});
      act(leader, "restart", {election_timeout_ms: "never"});
    }
  }
}
