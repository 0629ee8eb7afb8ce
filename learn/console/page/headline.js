// Describes the cluster's state in words: the headline above the picture, and each
// node's status line. Screen readers get these instead of the picture.
import {cluster, idsOf} from "./state.js";
import {differing, isBusy, isCut, isCutOff, leadersOf, majorityOf, membersOf}
  from "./questions.js";
import {list, nodes} from "./words.js";

/** @typedef {import("./state.js").State} State */
/** @typedef {import("./state.js").Node} Node */

// Returns two sentences: the headline, and its explanation. `t` is the real time in ms.
/** @type {(state: State, t: number) => string[]} */
export function headline(state, t) {
  if (!idsOf(state).length) return ["The nodes are starting.", ""];
  if (!cluster.info.can.elect) return withFixedLeader(state, t);
  const leaders = leadersOf(state);
  return leaders.length > 1 ? withTwoLeaders(leaders[0], leaders[1])
    : leaders.length ? withLeader(state, leaders[0], t)
      : withoutLeader(state);
}

function withFixedLeader(state, t) {
  const leader = state.nodes[cluster.info.leader];
  if (leader && leader.process !== "running") {
    const how = leader.process === "paused" ? "is paused" : "is dead";
    return [`Node ${leader.id}, the leader, ${how}.`,
      "There is no failover, so writes fail until it is back. " +
      "Leader election comes in stage 6."];
  }
  return [`Node ${cluster.info.leader} leads. In this stage it always does.`,
    leader ? progress(state, leader, t) : ""];
}

const withTwoLeaders = (newer, older) => [
  `Two nodes believe that they lead: ${newer.id} in term ${newer.term}, ` +
  `${older.id} still in term ${older.term}.`,
  `Node ${older.id} has no quorum, so it can't commit anything.`];

function withLeader(state, leader, t) {
  const {members, newMembers} = membersOf(state);
  const leads = `Node ${leader.id} leads term ${leader.term}`;
  if (newMembers.length) {
    return [`${leads}, under joint consensus.`,
      `An entry needs ${majorityOf(members)} of ${list(members)}, and ` +
      `${majorityOf(newMembers)} of ${list(newMembers)}.`];
  }
  const reached = members.filter((id) => id === leader.id ||
    !isCut(state, id, leader.id) && state.nodes[id]?.process === "running");
  const needed = majorityOf(members);
  if (reached.length < needed) {
    return [`${leads}, but has no quorum.`,
      `It reaches ${reached.length > 1 ? reached.length - 1 : "none"} of the ` +
      `others, and needs ${needed - 1} of them to commit an entry.`];
  }
  return [`${leads}.`, progress(state, leader, t)];
}

function withoutLeader(state) {
  const {members} = membersOf(state);
  const needed = majorityOf(members);
  const running = Object.values(state.nodes)
    .filter((node) => node.process === "running");
  const alive = members.filter((id) => state.nodes[id]?.process === "running");
  if (alive.length < needed) {
    return ["No leader, and no quorum to elect one.",
      `${alive.length} of ${members.length} nodes ` +
      `${alive.length === 1 ? "is" : "are"} up. A leader needs ${needed} votes.`];
  }
  const candidates = running.filter((node) => node.role === "candidate");
  if (candidates.length > 1) {
    const votes = candidates.map((one) => `${one.votes.length} for ${one.id}`);
    return [`${nodes(candidates.map((one) => one.id))} stand for election at ` +
      "the same time.", `Votes: ${votes.join(", ")}. ${needed} are needed.`];
  }
  if (candidates.length) {
    const [one] = candidates;
    return [`Node ${one.id} stands for election in term ${one.term}.`,
      `It has ${one.votes.length} of the ${needed} votes that it needs, ` +
      "including its own."];
  }
  const asking = running.filter((node) => node.role === "pre-candidate");
  if (asking.length) {
    return [`${nodes(asking.map((node) => node.id))} heard no leader in time.`,
      "Pre-vote: before a node starts a new term, it asks whether a " +
      "majority would vote for it."];
  }
  // A scene's election timeout "never" is 50 to 60 seconds.
  if (running.every((node) => node.timeout[0] >= 50000)) {
    return ["There is no leader.", "In this scene, no node starts an election yet."];
  }
  return ["There is no leader.",
    "The first node to reach its election timeout becomes a candidate."];
}

// Returns a sentence on how far the newest entries have been replicated.
function progress(state, leader, t) {
  if (isBusy(state, t)) {
    return "Too many messages to draw. The thick lines carry them.";
  }
  const {members} = membersOf(state);
  const needed = majorityOf(members);
  // A leader counts only for entries of its own term (§5.4.2).
  const entry = leader.log.find((one) =>
    one.index > leader.commit && one.term === leader.term);
  if (entry && cluster.info.has.log) {
    const having = members.filter((id) => state.nodes[id]?.log.some((one) =>
      one.index === entry.index && one.term === entry.term));
    const lacking = needed - having.length;
    const also = entry.index > leader.commit + 1 ? ", with all before it" : "";
    return `Entry ${entry.index} is on ${having.length} of ${members.length} ` +
      "nodes. " + (lacking > 0
      ? `It needs ${lacking} more to be committed${also}.`
      : `That is a majority: the leader commits it${also}.`);
  }
  const missing = missingNodes(state, leader, members);
  if (missing.count) {
    const left = members.length - missing.count;
    return `${missing.text}. ` + (left < needed ? "No quorum is left."
      : `${left} of ${members.length} still work: a quorum.`);
  }
  if (!cluster.info.has.log) return copies(state, members);
  const behind = members.filter((id) =>
    state.nodes[id] && state.nodes[id].last < leader.last);
  if (behind.length) {
    return `${nodes(behind)} ${behind.length > 1 ? "lack" : "lacks"} entries.`;
  }
  const odd = differing(state, members);
  if (odd.length) return unequal(odd, members[0]);
  return leader.last ? "All logs are equal."
    : "The logs are empty. Put something.";
}

const unequal = (odd, first) => `${nodes(odd)} ` +
  `${odd.length > 1 ? "differ" : "differs"} from node ${first}.`;

// Like progress(), for a stage without a log. There a write is on the nodes that have
// applied it, and the leader applies it last.
function copies(state, members) {
  const newest = Math.max(...members.map((id) => state.nodes[id]?.last || 0));
  const having = members.filter((id) => state.nodes[id]?.last === newest);
  if (having.length < members.length) {
    return `The newest write is on ${having.length} of ${members.length} ` +
      "nodes.";
  }
  const odd = differing(state, members);
  return odd.length ? unequal(odd, members[0])
    : newest ? "All replicas are equal."
      : "The replicas are empty. Put something.";
}

// Returns a sentence on the members that the leader can't reach, and their count.
function missingNodes(state, leader, members) {
  const groups = {"down": [], "paused": [], "cut off": [], "cut from the leader": []};
  for (const id of members.filter((one) => state.nodes[one])) {
    const {process} = state.nodes[id];
    if (process === "paused") groups.paused.push(id);
    else if (process !== "running") groups.down.push(id);
    else if (isCutOff(state, id)) groups["cut off"].push(id);
    else if (isCut(state, id, leader.id)) groups["cut from the leader"].push(id);
  }
  const parts = Object.entries(groups).filter(([, ids]) => ids.length);
  const text = list(parts.map(([how, ids]) =>
    `node${ids.length > 1 ? "s" : ""} ${list(ids)} ` +
    `${ids.length > 1 ? "are" : "is"} ${how}`));
  return {text: `N${text.slice(1)}`,
    count: parts.reduce((sum, [, ids]) => sum + ids.length, 0)};
}

// Returns the status line under a node's role.
/** @type {(state: State, node: Node, t: number) => string} */
export function statusLineOf(state, node, t) {
  const {info} = cluster;
  if (node.process !== "running") {
    const seconds = (t - node.changed) / 1000;
    const ago = seconds < 100 ? seconds.toFixed(1) : Math.round(seconds);
    return `${node.by ? "" : "by itself, "}${ago} s ago`;
  }
  if (isBusy({...state, nodes: {1: node}}, t)) {
    return `${node.busy?.rate.toLocaleString("en")} events/s`;
  }
  const {members, newMembers} = membersOf(state);
  const isOld = members.includes(node.id);
  if (newMembers.length && info.has.members) {
    const isNew = newMembers.includes(node.id);
    return isOld && isNew ? "in C_old and C_new" : isOld ? "only in C_old"
      : isNew ? "only in C_new" : "not a member";
  }
  if (!isOld) return "not a member";
  if (idsOf(state).length > 1 && idsOf(state).every((id) =>
    id === node.id || isCut(state, id, node.id))) return "cut off";
  if (!info.can.elect) {
    return node.faults.delay_ms ? `${node.faults.delay_ms} ms late` : "";
  }
  if (node.role === "candidate") {
    return `${node.votes.length} of ${majorityOf(members)} votes`;
  }
  if (node.role === "leader") {
    return node.votes.length > 1
      ? `elected by ${[...node.votes].sort().join(", ")}` : "";
  }
  if (node.role === "follower" && t - node.heard > 8 * info.heartbeat_ms) {
    return "hears no leader";
  }
  const leader = state.nodes[node.vote];
  if (!leader || leader === node) return "";
  // A vote is late if the leader had won without it.
  const isLate = leader.role === "leader" && leader.ledTerm === node.term &&
    !leader.votes.includes(node.id);
  return `voted for ${node.vote}${isLate ? " (late)" : ""}`;
}
