// Explains why a tap does nothing, and why a game can't be won any more (a dead end).
import {stepOf, whyNoVote} from "./effects.js";
import {leaderOf, pathTo, play, unanswered} from "./game.js";
import {holds, isHopeless, mayLead} from "./goals.js";
import {savedIn} from "./past.js";
import {budgetOf, capital, moveText, nodesText, nounOf} from "./words.js";

/** @typedef {import("./state.js").State} State */

const idsOf = (nodes) => nodes.map(({id}) => id);
/** @param {State} s */
const waiting = (s) => s.flight.map(({message}) => message);
const isCandidate = ({role}) => role === "candidate";
/** @param {import("./state.js").Node} node */
const lastTerm = ({log}) => log.at(-1)?.term ?? 0;
/** @param {State} s */
const isSaved = (s, x) => savedIn(s.past).includes(x);
const hasKind = (messages, kind) => messages.some((message) => message.kind === kind);

/**
 * Says why a move is not possible. A tap on a card has no `id`, and one on a node no `verb`.
 * @param {State} s
 */
export function refusalOf(s, {verb, id = ["timeout", "snapshot"].includes(verb) ? 1 : 0}) {
  const node = s.nodes[id - 1];
  if (s.won) return "This game is won. Undo takes your last move back.";
  if (!verb) return "A node only reacts. Tap a message, or first a card at the bottom.";
  if (!s.left[verb]) {
    const budget = budgetOf(verb, s.level.moves[verb]);
    return `No ${nounOf(verb)} is left: you must reach the goal with ${budget}.`;
  }
  if (verb === "run") return "Your goal is about a write, and no client has written yet.";
  if (verb === "copy") return "No message waits that you could copy.";
  if (verb === "store") return `Node ${s.level.slow_disk}’s disk has nothing to write.`;
  if (verb === "retry" && !unanswered(s)) {
    return "No client has a reason to retry: none has lost its response, or got an error.";
  }
  if (node?.role === "down") return `Node ${id} is down.`;
  if (verb === "snapshot") {
    return `A snapshot needs a new committed entry, and node ${id} knows of none.`;
  }
  if (verb === "timeout") {
    return node.role === "leader"
      ? `Node ${id} leads, and a leader never times out. It steps down if it hears of a later term.`
      : `Node ${id} can’t time out while it waits for its disk.`;
  }
  return `Only a leader ${verb === "heartbeat" ? "sends heartbeats" : "takes writes"}, and ${
    id ? `node ${id} is a ${node.role}` : "nobody leads"}.`;
}

// Each reason below returns a sentence if the state rules out every win, and otherwise a falsy
// value. ../tests/sentences_test.mjs compares the reasons with the exhaustive search.

// For each waiting RequestVote ("ask") of a candidate: the voter, `old`, and the response, `sent`.
/** @param {State} s */
const responsesTo = (s, {id}) => s.flight
  .filter(({message: {kind, from}}) => kind === "ask" && from === id)
  .map((packet) => stepOf(play(s, {verb: "deliver", packet})));

/** @param {State} s */
const getsNoVote = (s, node) => isCandidate(node) && !node.members &&
  ![...waiting(s), ...responsesTo(s, node).flatMap(({sent}) => sent)]
    .some(({to, vote_granted}) => to === node.id && vote_granted);

// The reason that the election which the goal needs can't succeed. It does not apply while a
// timeout is left, or while a restart or a snapshot could change a voter's answer.
/** @param {State} s */
function noElection(s) {
  const {timeout, restart, snapshot} = s.left;
  if (timeout || restart || snapshot || hasKind(waiting(s), "snapshot")) return false;
  const losers = s.nodes.filter((node) => getsNoVote(s, node));
  const nodes = s.nodes.map((node) => (losers.includes(node) ? {...node, role: "follower"} : node));
  const isNobodyElected = `${s.past.leaders}` === `${pathTo(s)[0].past.leaders}`;
  const staysSo = isNobodyElected && !nodes.some(({role}) => role.endsWith("candidate"));
  if (!staysSo && !isHopeless({...s, nodes})) return false;
  if (!losers.length) return isNobodyElected && "No timeout is left, and no node is a candidate.";
  const responses = responsesTo(s, losers[0]).filter(({sent}) => hasKind(sent, "vote"));
  const step = responses.find(({old}) => !mayLead(old)) ?? responses[0];
  return `Node ${losers[0].id} can’t get the votes to lead.${step
    ? ` Node ${step.old.id} would say no: ${whyNoVote(step)}.`
    : " No “yes” is on its way, or will be."}`;
}

/** @param {State} s */
const nobodyWithout = (s) => isHopeless(s) &&
  "No timeout is left, and no node without x = 1 leads or campaigns.";

/** @param {State} s */
const nobodyWith = (s) => !s.left.timeout && !s.past.applied[1] &&
  !s.nodes.some((node) => mayLead(node) && holds(node, "1")) &&
  "No timeout is left, and no node with x = 1 leads or campaigns. So no leader will spread it.";

/** @param {State} s */
const inEveryLog = (s) => !s.left.restart && !("snapshot" in s.left) &&
  s.nodes.every((node) => holds(node, "1")) && "Every log has x = 1, so no leader can lack it.";

/** @param {State} s */
const inNoLog = (s) => !s.nodes.some((node) => holds(node, "1")) &&
  "No log has x = 1 any more: a leader has replaced it.";

/** @param {State} s */
const outvoted = ({nodes: [first, ...others]}) => !mayLead(first) &&
  others.every((node) => !holds(node, "1") && lastTerm(node) > lastTerm(first)) &&
  "Only node 1 has x = 1, and it gets no vote: both other logs end in a later term.";

/** @param {State} s */
const noRetry = (s) => "retry" in s.left && isSaved(s, "1") &&
  s.nodes.every(({x}) => x !== "1" || s.left.write) &&
  "Client A has heard “saved”, so it won’t retry. Nothing else can bring x = 1 back after 2.";

// The reasons for each goal of goals.js. The first that applies is shown.
/** @type {Object<string, ((s: State) => any)[]>} */
const REASONS = {
  behind: [
    ({nodes}) => nodes.slice(1).every(({x}) => x) &&
      "Both followers have x = 1, so no node can be left without it.",
    (s) => !isSaved(s, "1") && s.past.calls.length > 0 && !s.flight.length &&
      "No message is left, so client A must retry. That brings x = 1 to every node.",
    (s) => {
      const senders = waiting(s).map(({from}) => from);
      const silent = s.nodes.find(({id, x}) => id > 1 && x && !senders.includes(id));
      return silent && !isSaved(s, "1") && `Node ${silent.id}’s response is lost. For “saved”, ` +
        "the other follower must confirm x = 1, and then both have it.";
    }],
  unapplied: [
    (s) => !leaderOf(s) && !isSaved(s, "1") &&
      "The leader is down, and no other node can tell client A “saved”.",
    (s) => !s.left.run &&
      "The leader was up during the run, so the running nodes have applied x = 1.",
    (s) => !s.left.crash && leaderOf(s) &&
      "No crash is left, and the leader is up. So after the run, it has applied x = 1.",
    (s) => !isSaved(s, "1") && !s.flight.length &&
      "No message is left, so only the run can bring “saved”. But then the nodes apply x = 1."],
  stale: [
    (s) => isHopeless(s) && "Client C has no read left, and it has got no outdated value.",
    (s) => s.left.retry === 0 && !s.left.restart && s.nodes.every(({x}) => x === "2") &&
      "Every node has x = 2, and no retry is left that could bring x = 1 back.",
    noRetry,
    (s) => s.left.retry === 0 && s.left.write > 0 &&
      "No retry is left, and B hasn’t written yet. So nothing can bring x = 1 back after x = 2.",
    (s) => "retry" in s.left &&
      s.past.calls.some(({client, seen}) => client === "B" && !seen.includes("1")) &&
      "B has written before any client saw x = 1. So a 1 after a 2 is legal: A’s write may just " +
      "be slow.",
    (s) => "retry" in s.left && s.left.read === 1 && !s.past.seen.includes("1") &&
      "Client C has one read left, but it must see x = 1 twice: before x = 2, and after it.",
    (s) => s.left.restart === 0 && !pathTo(s).some(({move, nodes}) =>
      move?.verb === "restart" && nodes[move.id - 1].snapshot) &&
      "No restart is left, and no node has loaded a snapshot. So each recognizes A’s retry.",
    (s) => s.level.stage === 5 && !s.left.write && !isSaved(s, "2") && !s.flight.length &&
      "No message is left, so client B never hears “saved”. Until then, the old value is legal.",
    (s) => "timeout" in s.left && s.nodes[0].role !== "leader" && s.left.read > 0 &&
      "Node 1 knows that its term is over, so no old leader is left to read from.",
    (s) => "timeout" in s.left && s.past.calls.some(({client, at}) => client === "B" && at === 1) &&
      "Client B has written at node 1. Only that node can say “saved”, and then it has x = 2.",
    (s) => "timeout" in s.left && noElection(s)],
  replaced: [  // Node 1 follows a new leader.
    noElection,
    (s) => leaderOf(s)?.id > 1 && !s.flight.length &&
      `Node ${leaderOf(s).id} leads, but no message is left that could tell node 1.`],
  leaders: [
    (s) => isHopeless(s) && (s.left.timeout
      ? "Every node that could time out would start a later term, in which it has no rival."
      : "No two nodes lead or campaign in the same term, and none can time out."),
    (s) => s.left.restart === 0 && !pathTo(s).some(({move, before}) =>
      move?.verb === "restart" && before.nodes[move.id - 1].vote) &&
      "No restart is left, and no node has forgotten a vote. So each votes only once in a term.",
    noElection],
  lost: [  // A leader lacks a write that a client knows as saved.
    (s) => s.past.calls[0]?.status === "failed" &&
      "Client A has got an error, so it will never hear “saved”.",
    inEveryLog,
    (s) => s.left.write > 0 && !s.left.timeout && s.nodes[0].role !== "leader" &&
      "Node 1 no longer leads. A write can now go only to the last leader, which then has it.",
    (s) => s.left.restart === 0 && !pathTo(s).some(({move, before}) =>
      move?.verb === "restart" && before.nodes[move.id - 1].is_writing) &&
      "No restart is left, and none has interrupted a disk. So each node keeps what it confirms.",
    (s) => !s.left.timeout && !s.left.restart && !isSaved(s, "1") && s.nodes[0].role === "leader" &&
      s.nodes.slice(1).every(({term}) => term > 1) && !waiting(s).some(({success}) => success) &&
      "The other nodes have left term 1, so node 1 can’t save a write. And a later leader " +
      "has each write that it saves.",
    (s) => {
      const loyal = s.nodes.slice(1, 3).filter(({members, leader}) => members && leader === 1);
      return loyal.length > s.left.timeout && `An election still needs a timeout at ${
        nodesText(idsOf(loyal))}, and too few are left. A follower that trusts node 1 says no.`;
    },
    nobodyWithout,
    noElection],
  undone: [  // A leader lacks a write that a node has applied.
    (s) => !s.past.applied[1] && inNoLog(s),
    inEveryLog,
    (s) => {
      const ahead = s.nodes.filter((node) => holds(node, "1") && lastTerm(node) > 2);
      return ahead.length > 1 && `${capital(nodesText(idsOf(ahead)))} have x = 1, and their logs ` +
        "end in a later term than any log without it. So they elect no node that lacks it.";
    },
    outvoted,
    nobodyWith,
    nobodyWithout,
    noElection],
  kept: [inNoLog, outvoted, nobodyWith, noElection],  // All logs are equal, and have x = 1.
  differ: [  // Two nodes commit different entries at one index.
    inNoLog,
    (s) => pathTo(s).some(({move}) => move?.verb === "heartbeat" && move.id === 1) &&
      "Node 1 has sent the only heartbeats. So no later leader tells it that entry 2 is committed.",
    noElection],
  installed: [  // A node gets x = 2 from a snapshot.
    (s) => !s.left.snapshot && !s.nodes[0].snapshot &&
      "A follower has taken the only snapshot, but only a leader sends one.",
    (s) => !s.left.snapshot && s.nodes[0].snapshot < s.nodes[0].log.length &&
      "The only snapshot ends before x = 2, which was not committed when the leader took it."],
};

// By goal, the reason that the thing which the goal needs is gone: the last copy of x = 1, the
// client's need to retry, or the last free vote in a level without timeouts.
/** @type {Object<string, (s: State) => any>} */
const FINAL_LOSSES = {
  kept: inNoLog,
  stale: noRetry,
  leaders: (s) => !("timeout" in s.left) && noElection(s),
};

/**
 * Whether `s` is a dead end whose consequence has happened, so that playing on shows no more.
 * @param {State} s
 */
export const isFinalLoss = (s) => Boolean(FINAL_LOSSES[s.level.goals[0]]?.(s));

/**
 * Returns a sentence on why no moves win from `s`, or a falsy value if no reason applies.
 * @param {State} s
 */
export const reasonOf = (s) =>
  REASONS[s.level.goals[0]].reduce((found, reason) => found || reason(s), false);

/**
 * Explains the dead end `s`, whose last winnable position was after `back` moves. If no reason
 * applies, it names the fatal move, and what every win needs. That would give a hidden bug away,
 * so it is left out until the player has had a hint.
 * @param {State} s
 */
export function deadEndOf(s, back, hasHadHint) {
  const {before, move} = pathTo(s)[back + 1];
  const loss = move.verb === "drop" ? " You needed it." : "";
  const fatal = moveText(before, move).replace(/^./, (letter) => letter.toLowerCase());
  const isBugHidden = s.level.flaw && !s.level.states_flaw && !hasHadHint;
  const needs = isBugHidden ? "" : ` To win: ${s.level.needs}`;
  return reasonOf(s) || `In that move, ${fatal}${loss}${needs}`;
}
