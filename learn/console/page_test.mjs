// Tests, without a browser, what the console's page derives from events: its notes, the
// leader of each term, the labels of messages, and its limits on memory.
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import test from "node:test";
import {jumpTo, listenToEvents} from "./page/clock.js";
import {add, recording} from "./page/recording.js";
import {cluster} from "./page/state.js";
import {placesOf, placesOfEntry} from "./page/rules.js";
import {clockText, label} from "./page/words.js";

let time_us = 0;

// Records the events, 10 ms apart.
function happen(...events) {
  for (const event of events) add({time_us: time_us += 10000, ...event}, /*behindMs=*/0);
}

// Starts a new cluster, and elects node 1 in term 1.
function begin(size = 5) {
  cluster.info = {can: {elect: true}, has: {log: true, rpcs: true}, heartbeat_ms: 50};
  happen({event: "cluster", size});
  for (let node = 1; node <= size; node++) happen(start(node));
  happen(...elected(1, 1));
}

// These functions build events. `stand` builds those of a node that becomes a candidate.
const start = (node) => ({event: "process", node, state: "running", pid: 7,
  is_new: true, election_timeout_ms: [300, 600]});
const kill = (node) => ({event: "process", node, state: "killed", by: "you"});
const stand = (node, term) => [{event: "term", node, term},
  {event: "vote", node, term, for: node},
  {event: "role", node, term, role: "candidate"}];
const elected = (node, term) =>
  [...stand(node, term), {event: "role", node, term, role: "leader"}];
const cutOff = (node) => ({event: "faults", node, faults:
  {drop_to: [1, 2, 3, 4, 5].filter((other) => other !== node), drop_from: []}});

const notesSince = (number) =>
  recording.notes.slice(number).map(({text}) => text);
const leadership = () => {
  const {term, leader} = recording.terms[recording.terms.length - 1];
  return {term, leader};
};

test("the timeline keeps the current leader when a dead leader restarts", () => {
  begin();
  happen(kill(1));
  assert.deepEqual(leadership(), {term: 1, leader: undefined});
  happen(...elected(2, 2));
  const {length} = recording.terms;

  happen(start(1), {event: "start", node: 1, term: 1, last_index: 0});

  assert.deepEqual(leadership(), {term: 2, leader: 2});
  assert.equal(recording.terms.length, length);
});

test("a node that is cut off stands for election in one note", () => {
  begin();
  const {length} = recording.notes;

  happen(cutOff(3));
  for (let term = 2; term < 50; term++) happen(...stand(3, term));

  assert.deepEqual(notesSince(length), ["3 was cut off",
    "3 stands for election again and again: no node hears it"]);
  assert.deepEqual(leadership(), {term: 1, leader: 1});
});

test("a split vote gets one note", () => {
  begin();
  happen(kill(1));
  const {length} = recording.notes;

  happen(...stand(4, 2), ...stand(2, 2), ...stand(2, 3), ...stand(4, 3),
    ...elected(4, 4));

  assert.deepEqual(notesSince(length), ["4 stands for election in term 2",
    "2 stands for election in term 2",
    "Term 2 has no leader yet: 2 and 4 split the votes",
    "Term 3 has no leader yet: 2 and 4 split the votes",
    "4 leads term 4"]);
});

test("two nodes that nobody hears split no votes", () => {
  begin();
  happen(cutOff(3), cutOff(4));
  const {length} = recording.notes;

  happen(...stand(3, 2), ...stand(4, 2), ...stand(3, 3), ...stand(4, 3));

  assert.equal(notesSince(length).filter((text) => /split/.test(text)).length, 0);
});

test("a restarted node gets a note when it has caught up", () => {
  begin();
  const commit = (node, index) => ({event: "commit", node, index});
  happen(commit(1, 1), commit(2, 1), kill(2), commit(1, 3), start(2));
  const {length} = recording.notes;

  happen(commit(2, 1), commit(2, 3), commit(1, 4), commit(2, 4));

  assert.deepEqual(notesSince(length), ["2 has all entries, up to 3"]);
});

test("a leader that steps down has seen a later term, or no majority", () => {
  begin();
  happen({event: "term", node: 1, term: 9},
    {event: "role", node: 1, term: 9, role: "follower"});
  assert.match(notesSince(-1)[0], /it has seen term 9$/);

  begin();
  happen({event: "role", node: 1, term: 1, role: "follower"});
  assert.match(notesSince(-1)[0], /it has lost its quorum$/);
});

test("a vote that is not given has its reason", () => {
  begin();
  // Node 1 refuses a request of node 2, at the time 200 ms.
  const node = {id: 1, role: "follower", term: 2, vote: 0, ledAt: 0, leader: {term: 2},
    timeout: [300, 600]};
  const answer = (voter, request = {}) => label({node: 1, to: 2, term: 2,
    type: "request_vote_result", vote_granted: false}, /** @type {any} */ ({nodes: {1:
      {...node, asked: {request_vote2: {term: 2, ...request}}, ...voter}}}), 200).text;

  assert.equal(answer({vote: 3}), "no, I voted for 3");
  assert.equal(answer({vote: 1}), "no, I want to lead");
  assert.equal(answer({vote: 3}, {term: 1}), "no, I am in term 2");
  assert.equal(answer({}), "no, your log isn't up-to-date");
  assert.equal(answer({asked: {}}), "no");
  cluster.info.has.members = true;
  assert.equal(answer({vote: 3}), "no, I heard a leader");
  assert.equal(answer({ledAt: -200}), "no, your log isn't up-to-date");
});

test("a message, an entry and a turning point have a rule of the paper", () => {
  const rules = JSON.parse(readFileSync("page/rules.json", "utf8"));
  const types = ["append_entries", "append_entries_result", "request_vote",
    "request_vote_result", "install_snapshot", "read_index", "timeout_now"];
  const texts = ["yes", "no", "no, your log isn't up-to-date", "no, I heard a leader",
    "no, I am in term 3", "no, who are you?"];
  const details = [{}, {success: true, pre_vote: true, entries: [1]}];
  begin();
  happen(kill(1), ...stand(2, 2), ...stand(3, 2), ...stand(2, 3), ...elected(2, 3),
    {event: "term", node: 2, term: 9}, {event: "role", node: 2, term: 9,
      role: "follower"});

  const places = [
    ...types.flatMap((type) => texts.flatMap((text) => details.map((more) =>
      placesOf(/** @type {any} */ ({start: {event: {type, ...more}}, text}))))),
    ...[true, false].flatMap((is) => [{isCommitted: is}, {differs: is}].map(
      (cell) => placesOfEntry(is, cell))),
    ...recording.notes.flatMap((note) => note.places || [])].flat();

  assert.ok(places.length > 50);
  assert.deepEqual(places.filter((place) => !rules[place]), []);
});

test("a jump shows no heartbeats of the moments before", () => {
  begin();
  const beat = {event: "again", node: 2, from: 1}, seen = [];
  happen(beat);
  time_us += 1e6;
  happen({...beat, node: 3});
  listenToEvents((event) => seen.push(event.node));

  jumpTo(recording.moments[recording.moments.length - 1].d);

  assert.deepEqual(seen, [3]);
});

test("what the page keeps is bounded", () => {
  begin();
  for (let i = 0; i < 130000; i++) {
    const sent = {type: "append_entries", to: 2, clock: i, term: 1,
      entries: [{index: i, term: 1}]};
    happen({event: i % 3 ? "send" : "drop", node: 1, ...sent});
    if (i % 1000 === 0) happen(kill(5), start(5));
  }

  // These limits are EVENTS_MAX and NOTES_MAX of recording.js. Each kill and start adds a note.
  assert.ok(recording.moments.length <= 120000);
  assert.ok(recording.flights.length <= 120000);
  assert.ok(recording.notes.length <= 2000 + 130000 / 500);
});

test("a time never has sixty seconds", () => {
  assert.equal(clockText(59999), "0:59.9");
  assert.equal(clockText(61250), "1:01.2");
});
