// For each sentence of page/obstacles.js, a predicate that checks it against a State (state.js).
// sentences_test.mjs runs them. In a sentence, # stands for a number and @ for any text; the
// predicate gets their values as further arguments.
import {movesFrom, pathTo, play, playText} from "./game.js";

const has = ({log}, x = "1") => log.some((entry) => entry.x === x);
const lastTerm = ({log}) => log.at(-1)?.term ?? 0;
const callOf = (s, client) => s.past.calls.findLast((call) => call.client === client);
const isSaved = (s, client) => callOf(s, client)?.status === "done";
const leadersAndCandidates = (s) => s.nodes.filter(({role}) => /leader|candidate/.test(role));
const waiting = (s) => s.flight.map(({message}) => message);
const canMake = (s, verb) => movesFrom(s).some((move) => move.verb === verb);

// Queries on a game's history: the states after each move with this verb, the messages that
// were delivered, and each restarted node as it was before its restart.
const after = (s, verb) => pathTo(s).filter(({move}) => move?.verb === verb);
const delivered = (s) => after(s, "deliver").map(({move}) => move.packet.message);
const restarted = (s) => after(s, "restart").map(({before, move}) => before.nodes[move.id - 1]);
const campaigns = (s, id) => s.nodes[id - 1].role === "candidate";

/** The sentences on why a tap does nothing. Each predicate also gets the `tap`. */
export const REFUSALS = {
  "This game is won. Undo takes your last move back.": ({s}) => s.won,
  "A node only reacts. Tap a message, or first a card at the bottom.": ({tap}) => !tap.verb,
  "No @ is left: you must reach the goal with # @.": ({s, tap: {verb}}, noun, number) =>
    (noun === verb || verb === "store") && after(s, verb).length === number &&
    s.level.moves[verb] === number,
  "Your goal is about a write, and no client has written yet.": ({s}) =>
    /x = 1|saved|lost/.test(s.level.task) && !s.past.calls.length,
  "No message waits that you could copy.": ({s}) => !s.flight.length,
  "Node #’s disk has nothing to write.": ({s}, id) =>
    s.level.slow_disk === id && !s.nodes[id - 1].is_writing,
  "No client has a reason to retry: none has lost its response, or got an error.": ({s}) =>
    s.past.calls.every(({reads, status}, i) =>
      reads || status === "done" || waiting(s).some(({call}) => call === i + 1)),
  "Node # is down.": ({s}, id) => s.nodes[id - 1].role === "down",
  "A snapshot needs a new committed entry, and node # knows of none.": ({s}, id) =>
    s.nodes[id - 1].commit <= s.nodes[id - 1].snapshot,
  "Node # leads, and a leader never times out. It steps down if it hears of a later term.":
    ({s}, id) => s.nodes[id - 1].role === "leader",
  "Node # can’t time out while it waits for its disk.": ({s}, id) => s.nodes[id - 1].is_writing,
  "Only a leader @, and node # is a @.": ({s}, _, id, role) =>
    s.nodes[id - 1].role === role && role !== "leader",
  "Only a leader @, and nobody leads.": ({s}) => s.nodes.every(({role}) => role !== "leader"),
};

/**
 * Returns the sentences on why a position can't be won. A predicate checks the facts, and the
 * search checks the conclusion. `saysNo` checks a voter's reason to refuse a candidate.
 */
export const reasonsWith = (saysNo) => ({
  "Both followers have x = 1, so no node can be left without it.": ({s}) =>
    s.nodes[1].x === "1" && s.nodes[2].x === "1",
  "No message is left, so client A must retry. That brings x = 1 to every node.": ({s}) => {
    const end = playText(s, "run");
    return !s.flight.length && callOf(end, "A").retried && end.nodes.every(({x}) => x);
  },
  "Node #’s response is lost. For “saved”, the other follower must confirm x = 1, @.": ({s}, id) =>
    after(s, "drop").some(({move}) => move.packet.message.from === id) && !isSaved(s, "A"),
  "The leader is down, and no other node can tell client A “saved”.": ({s}) =>
    s.nodes[0].role === "down" && !isSaved(playText(s, "run"), "A"),
  "The leader was up during the run, so the running nodes have applied x = 1.": ({s}) =>
    after(s, "run")[0].nodes[0].role === "leader" &&
    s.nodes.every(({role, x}) => role === "down" || x === "1"),
  "No crash is left, and the leader is up. So after the run, it has applied x = 1.": ({s}) =>
    !canMake(s, "crash") && playText(s, "run").nodes[0].x === "1",
  "No message is left, so only the run can bring “saved”. But then the nodes apply x = 1.":
    ({s}) => !s.flight.length && !isSaved(s, "A") && playText(s, "run").nodes.every(({x}) => x),
  "Client C has no read left, and it has got no outdated value.": ({s}) =>
    !canMake(s, "read") && !s.won,
  "Every node has x = 2, and no retry is left that could bring x = 1 back.": ({s}) =>
    s.nodes.every(({x}) => x === "2") && after(s, "retry").length,
  "Client A has heard “saved”, so it won’t retry. Nothing else can bring x = 1 back after 2.":
    ({s}) => isSaved(s, "A"),
  "No retry is left, and B hasn’t written yet. So nothing can bring x = 1 back after x = 2.":
    ({s}) => after(s, "retry").length && !callOf(s, "B"),
  "B has written before any client saw x = 1. @.": ({s}) =>
    after(s, "write")[1].past.calls.every(({status, x}) => status !== "done" || x !== "1"),
  "Client C has one read left, but it must see x = 1 twice: before x = 2, and after it.": ({s}) =>
    s.left.read === 1 && s.past.calls.every(({reads, x}) => !reads || x !== "1"),
  "No restart is left, and no node has loaded a snapshot. So each recognizes A’s retry.": ({s}) =>
    !canMake(s, "restart") && restarted(s).every(({snapshot}) => !snapshot),
  "No message is left, so client B never hears “saved”. Until then, the old value is legal.":
    ({s}) => !s.flight.length && callOf(s, "B").status === "waits",
  "Node 1 knows that its term is over, so no old leader is left to read from.": ({s}) =>
    s.nodes.every(({role, term}) => role !== "leader" || term > 1) && s.nodes[0].term > 1,
  "Client B has written at node 1. Only that node can say “saved”, and then it has x = 2.":
    ({s}) => callOf(s, "B").at === 1,
  "No timeout is left, and no node is a candidate.": ({s}) =>
    !s.left.timeout && s.nodes.every(({role}) => role !== "candidate"),
  "Node # can’t get the votes to lead. Node # would say no: @.": ({s}, id, voter, why) =>
    campaigns(s, id) && s.flight.some((packet) => packet.message.kind === "ask" &&
      packet.message.from === id && packet.message.to === voter &&
      saysNo(play(s, {verb: "deliver", packet}), why)),
  "Node # can’t get the votes to lead. No “yes” is on its way, or will be.": ({s}, id) =>
    campaigns(s, id) && !waiting(s).some(({to, vote_granted}) => to === id && vote_granted),
  "Node # leads, but no message is left that could tell node 1.": ({s}, id) =>
    s.nodes[id - 1].role === "leader" && s.nodes[0].term === 1 && !s.flight.length,
  "Every node that could time out would start a later term, in which it has no rival.": ({s}) =>
    movesFrom(s).filter(({verb}) => verb === "timeout").every(({id}) => {
      const next = playText(s, `timeout ${id}`), {term} = next.nodes[id - 1];
      return leadersAndCandidates(next).filter((node) => node.term === term).length === 1;
    }),
  "No two nodes lead or campaign in the same term, and none can time out.": ({s}) =>
    !canMake(s, "timeout") && new Set(leadersAndCandidates(s).map(({term}) => term)).size ===
      leadersAndCandidates(s).length,
  "No restart is left, and no node has forgotten a vote. So each votes only once in a term.":
    ({s}) => !canMake(s, "restart") && restarted(s).every(({vote}) => !vote),
  "No restart is left, and none has interrupted a disk. So each node keeps what it confirms.":
    ({s}) => !canMake(s, "restart") && restarted(s).every(({is_writing}) => !is_writing),
  "Client A has got an error, so it will never hear “saved”.": ({s}) =>
    callOf(s, "A").status === "failed" && !canMake(s, "retry"),
  "Every log has x = 1, so no leader can lack it.": ({s}) => s.nodes.every((node) => has(node)),
  "No log has x = 1 any more: a leader has replaced it.": ({s}) =>
    !s.nodes.some((node) => has(node)) && delivered(s).some(({entries}) => entries?.length),
  "Node 1 no longer leads. A write can now go only to the last leader, which then has it.": ({s}) =>
    s.nodes[0].role !== "leader" && !s.past.calls.length && !canMake(s, "timeout"),
  "The other nodes have left term 1, so node 1 can’t save a write. @.": ({s}) =>
    s.nodes.every(({id, term}) => (id === 1) === (term === 1)) && !isSaved(s, "A"),
  "An election still needs a timeout at node@, and too few are left. @.": ({s}, text) => {
    const nodes = text.match(/\d/g).map((id) => s.nodes[id - 1]);
    return nodes.length > s.left.timeout && nodes.every(({leader}) => leader === 1);
  },
  "Node 1 has sent the only heartbeats. So no later leader tells it that entry 2 is committed.":
    ({s}) => `${after(s, "heartbeat").map(({move}) => move.id)}` === "1" && !s.left.heartbeat &&
      !waiting(s).some(({to, leader_commit}) => to === 1 && leader_commit > 1),
  "No timeout is left, and no node without x = 1 leads or campaigns.": ({s}) =>
    !s.left.timeout && leadersAndCandidates(s).every((node) => has(node)),
  "No timeout is left, and no node with x = 1 leads or campaigns. So no leader will spread it.":
    ({s}) => !s.left.timeout && !leadersAndCandidates(s).some((node) => has(node)),
  "Only node 1 has x = 1, and it gets no vote: both other logs end in a later term.": ({s}) =>
    s.nodes.every((node) =>
      (node.id === 1 ? has(node) : !has(node) && lastTerm(node) > lastTerm(s.nodes[0]))),
  "Nodes # and # have x = 1, and their logs end in a later term than any log without it. @.":
    ({s}, a, b) => [a, b].every((id) => has(s.nodes[id - 1]) &&
      s.nodes.every((other) => has(other) || lastTerm(other) < lastTerm(s.nodes[id - 1]))),
  "A follower has taken the only snapshot, but only a leader sends one.": ({s}) =>
    after(s, "snapshot").every(({nodes, move}) => nodes[move.id - 1].role === "follower"),
  "The only snapshot ends before x = 2, which was not committed when the leader took it.": ({s}) =>
    after(s, "snapshot")[0].nodes[0].x === "1",
});

const votesIn = (won) => delivered(won).filter(({vote_granted}) => vote_granted);
const confirmers = (won) => delivered(won).filter(({success}) => success).map(({from}) => from);
const lastOf = (won, verb) => after(won, verb).at(-1);

/**
 * For each level, a predicate that checks the level's `needs` text in levels.json, which says what
 * every win requires. `won` is the winning state. Nodes 2 and 3 are the followers at first, so
 * `5 - id` is the other one of them, and `from + to === 5` is a message between them.
 */
export const NEEDS = {
  "lost-message": (won) => isSaved(won, "A") && !callOf(won, "A").retried &&
    after(won, "drop").some(({move}) => move.packet.message.to === won.won.id),
  "twice": (won) => won.past.calls.at(-1).seen.includes("1") &&
    lastOf(won, "retry").nodes[0].x === "1",
  "stale-read": (won) => isSaved(won.before, "B") && won.nodes[won.move.id - 1].x === "1",
  "one-crash": (won) => lastOf(won, "crash").move.id === 1 && isSaved(lastOf(won, "crash"), "A"),
  "election": (won) => votesIn(won).length && delivered(won).some(({to}) => to === 1),
  "two-votes": (won) => won.won.ids.every((id) => votesIn(won).some(({to}) => to === id)),
  "amnesia": (won) => restarted(won).some(({id, vote}) =>
    vote && votesIn(won).some(({from, to}) => from === id && to !== vote)),
  "late-vote": (won) => votesIn(won).some(({to, term}) =>
    won.won.ids.includes(to) && term === won.won.term - 1),
  "empty-leader": (won) => confirmers(won).includes(5 - won.won.id),
  "deposed": (won) => callOf(won, "B").at > 1 && pathTo(won).some((s) =>
    isSaved(s, "B") && s.nodes[0].role === "leader"),
  "slow-disk": (won) => after(won, "restart").some(({before, nodes: [, now]}) => {
    const old = before.nodes[1], hasSaid = (field) => [...delivered(before), ...waiting(before)]
      .some((message) => message.from === 2 && message[field]);
    return has(old) && !has(now) && hasSaid("success") ||
      old.term > now.term && hasSaid("vote_granted");
  }),
  "repair": (won) => pathTo(won).find(({nodes}) => nodes[0].role === "leader").nodes
    .every(({id, log}) => id === 2 || log[1]?.term !== 2),
  "ghost": (won) => has(won.nodes[0]) && won.nodes[0].commit >= 2,
  "figure-8": (won) => won.past.applied[1].id === 1 && confirmers(won).includes(2) &&
    votesIn(won).some(({from, to}) => from === 2 && to === 3),
  "behind": (won) => lastOf(won, "snapshot").nodes[0].x === "2" &&
    confirmers(won).includes(5 - won.won.id),
  "late-snapshot": (won) => after(won, "deliver").some(({move: {packet: {message}}, before}) =>
    message.kind === "snapshot" && has(before.nodes[message.to - 1])),
  "figure-10": (won) => callOf(won, "A").at === 1 &&
    votesIn(won).some(({from, to}) => from + to === 5 && to === won.won.id),
  "echo": (won) => votesIn(won).some(({to}) => to === 5) &&
    new Set(votesIn(won).filter(({to}) => to === 1).map(({from}) => from)).size === 1,
  "snapshot": (won) => restarted(won).some(({id, snapshot}) => snapshot && id === won.won.at) &&
    after(won, "retry").length,
};
