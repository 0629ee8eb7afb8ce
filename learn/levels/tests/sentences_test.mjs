// Checks that every sentence that the game derives from a board is true of that board. CLAIMS has
// a predicate for each sentence. A sentence without a predicate fails the test, and in the nightly
// run, so does a predicate that no game has used.
import assert from "node:assert/strict";
import {it} from "node:test";
import {damageAfter} from "./damage.js";
import {reportOf, winText} from "./effects.js";
import {coreOf, correctCoreOf, listed, movesFrom, pathTo, play, playAll, playText, textsTo} from "./game.js";
import {IS_NIGHTLY, LEVELS, generateWins, open, startOn, playRandomly} from "./games.mjs";
import {NEEDS, REFUSALS, reasonsWith} from "./obstacle_claims.mjs";
import {deadEndOf, isFinalLoss, reasonOf, refusalOf} from "./obstacles.js";
import {replay} from "./replay.js";
import {adviserOf, usefulMoves} from "./search.js";
import {capital, messageText} from "./words.js";

const ids = (text) => text.match(/\d/g).map(Number);
const range = (text) => text.match(/\d+/g).map(Number);
const [first, last] = [(text) => range(text)[0], (text) => range(text).at(-1)];
const has = ({log}, x) => log.some((entry) => entry.x === String(x));
const callOf = (s, client) => s.past.calls.findLast((call) => call.client === client);
const isUp = ({role}) => role !== "down";
const same = (a, b) => a?.term === b?.term && a?.x === b?.x;
const said = (sent, field, value) => sent.some((message) => message[field] === value);
const majority = (s, node) => Math.floor((node.members ?? s.nodes).length / 2) + 1;
const copies = (s, node, index) => s.nodes.filter(({log}) => same(log[index - 1], node.log[index - 1])).length;
const ledTerm = (s, id, term) => Boolean(s) && (s.nodes[id - 1].role === "leader" && s.nodes[id - 1].term === term ||
  (s.before ? ledTerm(s.before, id, term) : s.past.leaders[term]?.includes(id)));

// In a key of CLAIMS, # stands for a number and @ for any text. The predicate gets their values
// after its first argument, `step`, which has: the states `s` and `before`, the node that the
// sentence is about as it was (`old`) and is (`now`), the message `m` that the node got, and the
// messages that it `sent`.
const no = (claim) => (step, ...rest) => said(step.sent, "vote_granted", false) && claim(step, ...rest);
const rejects = (claim) => (step, ...rest) => said(step.sent, "success", false) && claim(step, ...rest);
const isMove = ({s: {move}}, verb, id) => move.verb === verb && move.id === id;
// Whether the message has this text, sender and receiver. `kind` is "node" or "client".
const isMessage = ({s, m}, text, from, kind, to) => text === messageText(m) && m.from === from &&
  (kind === "node" ? m.to === to : s.past.calls[m.call - 1].client === to);
const CLAIMS = {
  // The move itself.
  "Node # gets “@” from node #.": (step, to, text, from) =>
    step.s.move.verb === "deliver" && isMessage(step, text, from, "node", to),
  "Client @ gets “@” from node #.": (step, to, text, from) =>
    step.s.move.verb === "deliver" && isMessage(step, text, from, "client", to),
  "You @ “@” from node # to @ @.": (step, verb, ...rest) => isMessage(step, ...rest) &&
    step.s.flight.length - step.before.flight.length === {lose: -1, copy: 1}[verb],
  "Client @ writes x = # at node #.": (step, client, x, id) => isMove(step, "write", id) && callOf(step.s, client).x === String(x),
  "Client @ retries at node #.": (step, client, id) => isMove(step, "retry", id) && callOf(step.s, client).retried,
  "Client C reads at node #.": (step, id) => isMove(step, "read", id) && callOf(step.s, "C").at === id,
  "Node # times out.": (step, id) => isMove(step, "timeout", id),
  "Node # sends heartbeats.": (step, id) => isMove(step, "heartbeat", id) && step.sent.length,
  "Node # crashes.": (step, id) => isMove(step, "crash", id) && !isUp(step.now),
  "Node # restarts.": (step, id) => isMove(step, "restart", id),
  "Node # takes a snapshot.": (step, id) => isMove(step, "snapshot", id) && step.now.snapshot > step.old.snapshot,
  "Node #’s disk finishes writing.": (step, id) => isMove(step, "store", id) && step.old.is_writing,
  "The cluster runs by itself, and every waiting message arrives.": ({s}) => s.move.verb === "run" && !s.flight.length,
  // Its effects.
  "It says no: it is the leader itself.": no(({now}) => now.role === "leader"),
  "It says no: it still trusts node # as its leader.": no(({now}, id) => now.leader === id),
  "It says no: it is already in term #.": no(({now, m}, term) => now.term === term && m.term < term),
  "It says no: in term # it has already voted for itself.": no(({old, m}, term) =>
    old.term === term && m.term === term && old.vote === old.id),
  "It says no: in term # it has already voted for node #.": no(({old, m}, term, id) =>
    old.term === term && m.term === term && old.vote === id && id !== m.from),
  "It says no: its log ends in term #, and the candidate’s ended in term #.": no(({now, m}, own, other) =>
    now.log.at(-1).term === own && m.last_log_term === other && own > other),
  "It says no: the candidate’s log was empty, and its own is not.": no(({now, m}) => !m.last_log_index && now.log.length),
  "It says no: its log ends with entry #, and the candidate’s ended with entry #.": no(({now, m}, own, other) =>
    now.log.length === own && m.last_log_index === other && own > other),
  "It says no: it first checks that this really is node #.": no(({sent}, id) =>
    sent.some(({kind, to}) => kind === "ask" && to === id)),
  "It votes for node #, although its log ends with entry #, and the candidate’s ended with entry #.":
    ({now, m}, id, own, other) => now.vote === id && now.log.length === own && m.last_log_index === other && own > other,
  "It rejects it: the sender lacks an entry that is committed.": rejects(({s, now, m}) => now.log.some((entry, i) =>
    !same(entry, s.nodes[m.from - 1].log[i]) && s.nodes.some(({log, commit}) => commit > i && same(entry, log[i])))),
  "It would vote for node #.": ({m, sent}, id) => m.pre_vote && m.from === id && said(sent, "vote_granted", true),
  "It votes for node #.": ({now, sent}, id) => now.vote === id && said(sent, "vote_granted", true),
  "It votes for node #, although it has voted for node # in this term.": ({old, now}, id, other) =>
    now.vote === id && old.vote === other && id !== other && old.term === now.term,
  "It already leads, so that changes nothing.": ({old, now}) => now.role === "leader" && old.term === now.term,
  "It is no candidate, so it counts no votes.": ({now}) => now.role === "follower",
  "Enough nodes would vote for it, so it starts term #.": ({old, now}, term) =>
    old.role === "pre-candidate" && now.role === "candidate" && now.term === term,
  "It has # of the # votes that it needs.": ({s, now}, votes, needed) =>
    now.votes === votes && needed === majority(s, now) && votes < needed,
  "It counts this vote, which is from term #.": ({old, now, m}, term) =>
    m.term === term && term < now.term && (now.role === "leader" || now.votes > old.votes),
  "It ignores this vote, which is from term #.": ({old, now, m}, term) =>
    m.term === term && old.role === now.role && old.votes === now.votes,
  "It counts no votes until its own is on its disk.": ({now}) => now.role === "candidate" && now.is_writing,
  "It has already counted this voter.": ({s, m}) => pathTo(s.before).some(({move, nodes}) => move?.verb === "deliver" &&
    move.packet.message.vote_granted && move.packet.message.from === m.from && nodes[m.to - 1].term === m.term),
  "It rejects it: it is already in term #.": rejects(({now, m}, term) => now.term === term && m.term < term),
  "It rejects it: it has no entry #.": rejects(({now, m}, index) => m.prev_log_index === index && now.log.length < index),
  "It rejects it: its entry # is from term #, not from term #.": rejects(({now, m}, index, own, other) =>
    now.log[index - 1].term === own && m.prev_log_index === index && m.prev_log_term === other && own !== other),
  "It accepts it, although its entry # is not from term #.": ({now, m, sent}, index, term) =>
    said(sent, "success", true) && m.prev_log_term === term && now.log[index - 1].term !== term,
  "It deletes its entr@.": ({old, now}, text) => last(text) === old.log.length &&
    !same(old.log[first(text) - 1], now.log[first(text) - 1]),
  "It adds @ to its log.": ({old, now}, text) => now.log.slice(-text.split(", ").length).every((entry, i) =>
    !same(entry, old.log[entry.index - 1]) && /^x=/.test(text.split(", ")[i]) === Boolean(entry.x)),
  "It learns that its log is committed up to entry #.": ({old, now}, index) => now.commit === index && old.commit < index,
  "It commits nothing after entry #: the message vouches for its log only up to there.": ({now, m}, index) =>
    now.commit <= index && index === m.prev_log_index + m.entries.length && index < now.log.length,
  "Its log is now committed up to entry #.": ({old, now}, index) => now.commit === index && old.commit < index,
  "It needs a majority of the old members and a majority of the new members.": ({now}) => now.next.length,
  "A majority has entry #, but it is from an earlier term. So it is not committed yet.": ({s, now}, index) =>
    copies(s, now, index) >= majority(s, now) && now.log[index - 1].term < now.term && now.commit < index,
  "It doesn’t know yet that a majority has stored entry #.": ({now}, index) => now.commit < index,
  "It doesn’t lead, so it needs no response.": ({now}) => now.role !== "leader",
  "It ignores this response, which is from term #.": ({old, now, m, sent}, term) =>
    m.term === term && term < now.term && !sent.length && old.commit === now.commit,
  "Node # needs entries that the snapshot has replaced.": ({now, m}, id) => m.from === id && m.match_index < now.snapshot,
  "It @ sends node # entr@.": ({m, sent}, how, id, text) => (how === "now") === m.success && sent.some(({to, entries}) =>
    to === id && entries?.[0]?.index === first(text) && entries.at(-1).index === last(text)),
  "It doesn’t install it.": ({old, now}) => old.snapshot === now.snapshot,
  "It installs it in place of entr@.": ({old, now}, text) => now.snapshot === last(text) && old.snapshot < now.snapshot,
  "It keeps its entr@.": ({old, now}, text) => same(old.log[last(text) - 1], now.log[last(text) - 1]),
  "It discards its entr@.": ({old, now}, text) => old.log.length === last(text) && now.log.length < first(text),
  "It sends its snapshot to node@.": ({sent}, text) => ids(text).every((id) =>
    sent.some(({kind, to}) => kind === "snapshot" && to === id)),
  "It stands for entr@.": ({now}, text) => now.snapshot === last(text),
  "It loads its snapshot.": ({now}) => now.snapshot > 0,
  "The leader adds it to its log as entry #.": ({s, now}, index) => now.log[index - 1].x === s.past.calls.at(-1).x,
  "It sends nothing to node@ for now: its last message there has had no response.": ({now, sent}, text) =>
    !sent.some(({to, entries}) => ids(text).includes(to) && entries?.length) &&
    ids(text).every((id) => !now.members || [...now.members, ...now.next].includes(id)),
  "The nodes apply the retry as a new write, but x already was #.": ({s, old, now}, x) =>
    s.level.stage === 3 && old.x === String(x) && now.log.at(-1).x === old.x && now.commit === now.log.length,
  "The nodes recognize the retry, so it changes no value.": ({s, before, old, now}) => (s.level.stage > 3 || s.level.isFixed) &&
    now.log.length > old.log.length && s.nodes.every(({x}, i) => x === before.nodes[i].x),
  "The read has to wait.": ({s}) => callOf(s, "C").status === "waits",
  "The leader first checks that it still leads.": ({now, sent}) => now.role === "leader" && said(sent, "kind", "append"),
  "The follower first asks node # what is committed.": ({sent}, id) => sent.some(({kind, to}) => kind === "read" && to === id),
  "It asks whether the others would vote for it.": ({sent}) => said(sent, "pre_vote", true),
  "It starts term #, and votes for itself.": ({old, now}, term) => now.term === term && old.term < term && now.vote === now.id,
  "It remembers its vote.": ({old, now}) => now.vote > 0 && now.vote === old.vote,
  "It has forgotten its vote.": ({old, now}) => old.vote > 0 && !now.vote,
  "It forgets term #, which its disk had not finished writing.": ({old, now}, term) =>
    old.is_writing && old.term === term && now.term < term,
  "It loses entr@, which its disk had not finished writing.": ({old, now}, text) =>
    old.is_writing && old.log.length === last(text) && now.log.length === first(text) - 1,
  "It responds while its disk is still writing.": ({now, m, sent}) => now.is_writing && said(sent, "to", m.from),
  "It waits for its disk.": ({now}) => now.is_writing,
  "It sees the later term #, and becomes a follower.": ({old, now, m}, term) =>
    m.term === term && old.term < term && now.role === "follower",
  "Node # has won this term, so it becomes a follower.": ({s, now}, id) => now.role === "follower" && ledTerm(s, id, now.term),
  "It is down.": ({now}) => !isUp(now),
  "Node # stops itself: it has found two leaders of one term.": ({s}, id) =>
    !isUp(s.nodes[id - 1]) && s.past.leaders.some((all) => all?.length > 1),
  "Node # stops itself: it is told to delete a committed entry.": ({s, before}, id) => !isUp(s.nodes[id - 1]) &&
    before.nodes[id - 1].log.slice(0, before.nodes[id - 1].commit).some((entry, i) =>
      s.nodes.some(({log}) => log[i] && !same(entry, log[i]))),
  "Node # now leads term #.": ({s}, id, term) => s.nodes[id - 1].role === "leader" && s.nodes[id - 1].term === term,
  "x is now # on node@.": ({s}, x, text) => ids(text).every((id) => s.nodes[id - 1].x === String(x)),
  "Client @ hears “saved”.": ({s}, client) => callOf(s, client).status === "done",
  "Client @ gets an error.": ({s}, name) => s.past.calls.some(({client, status}) => client === name && status === "failed"),
  "Client C gets x = #.": ({s}, value) => s.past.calls.some(({reads, x}) => reads && x === String(value)),
  "Client C gets no value.": ({s}) => s.past.calls.some(({reads, status, x}) => reads && status === "done" && !x),
  // Near misses: states that resemble the goal.
  "Nodes @ lead different terms, which is legal.": ({s}, text) =>
    new Set(ids(text).map((id) => s.nodes[id - 1].role === "leader" && s.nodes[id - 1].term).filter(Boolean)).size ===
      ids(text).length,
  "The old value is legal: when this read began, no client knew of x = 2 yet.": ({s, before}) => callOf(s, "C").x === "1" &&
    callOf(before, "C")?.status !== "done" &&
    pathTo(s).every((one) => callOf(one, "C") || callOf(one, "B")?.status !== "done"),
  "Node # has x = 1, so its election loses nothing.": ({s}, id) => s.nodes[id - 1].role === "leader" && has(s.nodes[id - 1], 1),
  "Node # lacks x = 1, but client A has not heard “saved”.": ({s}, id) =>
    !has(s.nodes[id - 1], 1) && callOf(s, "A").status !== "done",
  "Node # lacks x = 1, but no node has applied it.": ({s}, id) => !has(s.nodes[id - 1], 1) && s.nodes.every(({x}) => !x),
  "Client A had got no response, so it has retried the write.": ({s, before}) =>
    callOf(before, "A").status === "waits" && callOf(s, "A").retried,
  // Wins, and the damage that follows them.
  "Client A heard “saved”, but node # will never get x = 1.": ({s}, id) =>
    callOf(s, "A").status === "done" && !["run", "run"].reduce(playText, s).nodes[id - 1].x,
  "Client A heard “saved”, but the followers will never learn that x = 1 is committed.": ({s}) =>
    callOf(s, "A").status === "done" && playText(s, "run").nodes.every(({role, commit}) => role === "down" || !commit),
  "All logs are equal, and each has x = 1.": ({s}) =>
    new Set(s.nodes.map(({log}) => JSON.stringify(log))).size === 1 && has(s.nodes[0], 1),
  "Node # has x = 2 from the leader’s snapshot.": ({now, m}, id) => now.id === id && now.x === "2" && m.kind === "snapshot",
  "Node # deletes x = 1 from its log.": ({s, before}, id) => has(before.nodes[id - 1], 1) && !has(s.nodes[id - 1], 1),
  "Node # had committed and applied x = 1. Now the write is lost: client C reads no value.": ({s}, id) =>
    pathTo(s).some(({nodes}) => nodes[id - 1].x === "1") && callOf(s, "C").status === "done" && !callOf(s, "C").x,
  "Client C read x = # at node #, after a client had learned that x = # replaced it.": ({s}, x, id, newer) =>
    isStale(s, id, String(x), (calls) => calls.some((call) => call.status === "done" && call.x === String(newer))),
  "Client C read no value at node #, after a client had learned that x has one.": ({s}, id) =>
    isStale(s, id, null, (calls) => calls.some(({status, x}) => status === "done" && x)),
  "Node # leads term #, and node 1 is a follower.": ({s}, id, term) => ledTerm(s, id, term) && s.nodes[0].role === "follower",
  "Nodes # and # were both elected in term #.": ({s}, a, b, term) => a !== b && ledTerm(s, a, term) && ledTerm(s, b, term),
  "x = # was saved, but node # leads without it.": ({s}, x, id) => s.nodes[id - 1].role === "leader" &&
    !has(s.nodes[id - 1], x) && callOf(s, "AB"[x - 1]).status === "done",
  "x = # was applied, but node # leads without it.": ({s}, x, id) => s.nodes[id - 1].role === "leader" &&
    !has(s.nodes[id - 1], x) && pathTo(s).some(({nodes}) => nodes.some((node) => node.x === String(x))),
  "Nodes # and # have committed different entries at position #.": ({s}, a, b, index) =>
    [a, b].every((id) => s.nodes[id - 1].commit >= index) && !same(s.nodes[a - 1].log[index - 1], s.nodes[b - 1].log[index - 1]),
  "No majority of the nodes is left, so no client can be served.": ({s}) => s.nodes.filter(isUp).length < majority(s, {}),
  "The cluster has lost a node.": ({s}) => s.nodes.filter(isUp).length === s.nodes.length - 1,
  // The sentences on why a tap does nothing, and on why a game can't be won any more.
  ...REFUSALS,
  ...reasonsWith((s, why) => check([`It says no: ${why}.`], s) ?? true),
};

// Whether a read at node `id` returned `x`, although `knewBetter` held for the earlier calls.
const isStale = (s, id, x, knewBetter) => s.past.calls.some((call, i) => call.reads && call.at === id &&
  call.status === "done" && call.x === x && knewBetter(pathTo(s).findLast(({past}) => past.calls.length <= i)?.past.calls ?? []));

const unused = new Set(Object.keys(CLAIMS));
const PATTERNS = [...unused].map((text) => [text, new RegExp(
  `^${text.replaceAll(".", "\\.").replaceAll("#", "(\\d+)").replaceAll("@", "(.*)")}$`)]);

// Fails unless each sentence matches a key of CLAIMS whose predicate holds.
function check(sentences, s, before = s.before ?? s, tap = null) {
  const m = s.move?.packet?.message, at = (m?.to ?? s.move?.id) - 1;
  const sent = s.flight.filter((one) => !before.flight.includes(one) && one.message.from === at + 1).map(({message}) => message);
  const step = {s, before, tap, m, sent, old: before.nodes[at], now: s.nodes[at]};
  for (const sentence of sentences) {
    const [text, pattern] = PATTERNS.find(([, one]) => one.test(sentence)) ?? assert.fail(`unknown after ${textsTo(s)}: ${sentence}`);
    const parts = sentence.match(pattern).slice(1).map((part) => (/^\d+$/.test(part) ? Number(part) : part));
    unused.delete(text);
    if (!CLAIMS[text](step, ...parts)) assert.fail(`false after ${textsTo(s).join(", ")}: ${sentence}`);
  }
}

const checkMove = (s) => check(reportOf(s), s);
const checkGame = (end) => pathTo(end).slice(1).forEach(checkMove);
const nextTo = (s) => (s.won ? [] : movesFrom(s).map((move) => play(s, move)));

// Checks the explanation of each tap that does nothing: on a node, on a card that no node can
// play, and, for a card that asks for a node, on each node that can't play it.
function checkRefusals(s) {
  const possible = s.won ? [] : movesFrom(s), taps = [{id: 1}];
  for (const verb in s.level.moves) {
    const able = possible.filter((move) => move.verb === verb).map(({id}) => id);
    if (!able.length) taps.push({verb});
    else if (verb !== "copy" && (able.length > 1 || ["timeout", "snapshot"].includes(verb))) {
      taps.push(...s.nodes.filter(({id}) => !able.includes(id)).map(({id}) => ({verb, id})));
    }
  }
  for (const tap of taps) check([refusalOf(s, tap)], s, undefined, tap);
}

// Checks that a reason for a dead end is true, and appears only if the search, `advise`, finds
// no win.
function checkDeadEnd(s, advise) {
  const {back} = advise(textsTo(s)), reason = reasonOf(s);
  if (isFinalLoss(s)) assert.ok(reason, `${textsTo(s).join(", ")} is lost without a reason`);
  if (back === undefined) return assert.ok(!reason, `${textsTo(s).join(", ")} can be won, but: ${reason}`);
  if (reason) return check([deadEndOf(s, back)], s);
  const fatal = pathTo(s)[back + 1];
  assert.equal(deadEndOf(s, back, /*hasHadHint=*/false).includes(s.level.needs),
    Boolean(!s.level.flaw || s.level.states_flaw));
  const [, move, loss, needs] = deadEndOf(s, back, /*hasHadHint=*/true)
    .match(/^In that move, (.*?\.)( You needed it\.)? To win: (.*)/);
  check([capital(move)], fatal);
  return assert.deepEqual([Boolean(loss), needs], [fatal.move.verb === "drop", s.level.needs]);
}

function checkAllOf(s, advise) {
  if (s.before) checkMove(s);
  checkRefusals(s);
  if (s.won) check([winText(s.won)], s);
  else if (s.level.solution) checkDeadEnd(s, advise);
}

// Checks all sentences of a win, its damage and its replay. Returns the damage, if any.
async function checkWin(won) {
  const {level} = won, damage = damageAfter(won);
  checkGame(won);
  check([winText(won.won)], won);
  assert.ok(NEEDS[level.id](won), `${textsTo(won).join(", ")} wins without: ${level.needs}`);
  for (const {before, after, sentences} of damage?.told ?? []) check(sentences.slice(1), after, before);
  if (damage) check([damage.harm], damage.end);
  const runs = (level.mutant ?? level.fixed_in) && replay(won, await open(correctCoreOf(level)));
  for (const s of runs ? [...runs.wrong, ...runs.right].filter(({before}) => before) : []) checkMove(s);
  return damage;
}

// Games that random moves seldom find. The sandbox offers no "crash" move, but a node there may
// stop itself.
const RARE_GAMES = {
  "stale-read": ["write 1, drop 1 2, drop 1 3"],
  "slow-disk": ["timeout 3, write 1, deliver 3 2, restart 2, deliver 1 2, deliver 2 3, deliver 2 1",
    "write 1, drop 1 3, deliver 1 2, restart 2, timeout 2, store 2, deliver 2 1, deliver 2 3, deliver 3 2"],
  "late-snapshot": ["deliver 1 3, timeout 3, deliver 3 1 1, deliver 1 3, deliver 3 1 1, deliver 1 3, snapshot 3, " +
    "deliver 3 2 1, deliver 3 1, deliver 2 3"],
  "raft": ["crash 2"],
};

for (const level of LEVELS) {
  for (const game of RARE_GAMES[level.id] ?? []) {
    it(`${level.id}: after ${game}`, async () => {
      const s = listed(game).reduce(playText, await startOn(level));
      if (s.won) await checkWin(s);
      else checkAllOf(s, adviserOf(level, await open(coreOf(level))));
    });
  }

  it(`${level.id}: after every first and second move, and beside the solution`, async (test) => {
    const start = await startOn(level), advise = adviserOf(level, await open(coreOf(level)));
    const early = [...nextTo(start), ...nextTo(start).flatMap(nextTo)];
    const beside = pathTo(playAll(start, listed(level.solution))).slice(2).flatMap(nextTo);
    for (const s of [start, ...early, ...beside]) checkAllOf(s, advise);
    for (let game = 0; game < (IS_NIGHTLY ? 40 : 4); ++game) {
      pathTo(playRandomly(start, 12)).forEach((s) => checkAllOf(s, advise));
    }
    test.diagnostic(`${level.id}: ${early.length} first and second moves`);
  });

  it(`${level.id}: in games of random moves, and one move beside them`, async () => {
    const start = await startOn(level);
    for (let game = 0; game < (IS_NIGHTLY ? 300 : 20); ++game) {
      const end = playRandomly(start, 40, game % 2 ? movesFrom : usefulMoves);
      const before = end.before ?? end;
      checkGame(end);
      nextTo(before).forEach(checkMove);
      checkRefusals(end);
    }
  });

  if (level.solution) it(`${level.id}: in generated wins, their damage and their replay`, async (test) => {
    const wins = await generateWins(level, IS_NIGHTLY ? 25 : 2), damages = [];
    for (const won of wins) damages.push(await checkWin(won));
    test.diagnostic(`${level.id}: ${damages.filter(Boolean).length} of ${wins.length} wins play on`);
  });
}

// In each game, the last move takes away the thing that the goal needs.
const FINAL_LOSSES = {
  "twice": ["write 1, deliver 1 A", /^Client A has heard “saved”, so it won’t retry/],
  "repair": ["deliver 2 1", /^No log has x = 1 any more/],
  "echo": ["deliver 5 2, deliver 5 3", /^Node 1 can’t get the votes to lead/],
};

for (const level of LEVELS.filter(({id}) => id in FINAL_LOSSES)) {
  it(`${level.id}: a final loss is recognized at the fatal move, and has its reason`, async () => {
    const [game, reason] = FINAL_LOSSES[level.id], s = playAll(await startOn(level), listed(game));
    const advise = adviserOf(level, await open(coreOf(level)));
    assert.deepEqual([isFinalLoss(s.before), isFinalLoss(s)], [false, true]);
    assert.deepEqual(advise(textsTo(s)), {back: s.count - 1});
    assert.match(reasonOf(s), reason);
    checkAllOf(s, advise);
  });
}

for (const level of LEVELS.filter(({id}) => id === "figure-8")) {
  it("Figure 8 plays on until its write is lost", async () => {
    const {told, harm} = damageAfter(playAll(await startOn(level), listed(level.solution)));
    assert.ok(told[0].sentences.includes("Node 2 deletes x = 1 from its log."));
    assert.match(harm, /the write is lost/);
  });
}

if (IS_NIGHTLY) it("each claim has been checked", () => assert.deepEqual([...unused], []));
