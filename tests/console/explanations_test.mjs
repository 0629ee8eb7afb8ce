// Checks the page's captions of messages and events against the nodes' real state, in all scenes
// (learn/console/README.md) and in random histories. no_browser.mjs says how to run it.
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import test from "node:test";
import {load, runRandomHistory, pass} from "./no_browser.mjs";

const {isCut, majorityOf, membersOf} = await load("questions.js");
const {recording} = await load("recording.js");
const {act, waitFor} = await load("scene_acts.js");
const {change, cluster, copyOf, emptyState} = await load("state.js");
const {number: stage, has} = cluster.info;

const termAt = ({log}, index) => log.find((entry) => entry.index === index)?.term || 0;

// Whether a node's log is more up-to-date than that of a RequestVote's candidate. If the whole
// log is in a snapshot, its last term is unknown, and counts as the candidate's.
function isNewer({log, last}, {last_log_term: term, last_log_index: index}) {
  const latest = log.length ? log[log.length - 1].term : term;
  return latest > term || latest === term && last > index;
}

// respondersTo() returns the members that are certain to respond to a leader, because no fault
// drops or delays their messages.
const hasNoFault = ({process, faults}) =>
  process === "running" && !faults.loss && !faults.delay_ms;
const respondersTo = (leader, state) => membersOf(state).members.filter((id) =>
  id === leader.id || hasNoFault(leader) && hasNoFault(state.nodes[id]) &&
    !isCut(state, id, leader.id));

// Each caption's pattern, with the condition under which the caption is true. The first group
// describes messages: `node` has sent `event`, perhaps in response to `request`. The second
// describes a change of `node`. `n` is the number that the pattern captures.
const CAPTION_CHECKS = /** @type {[RegExp, (all: any) => boolean][]} */ ([
  [/^entr(?:y|ies) (\d+)/, ({event, n}) => event.entries[0].index === n],
  [/^(\d+) is committed$/, ({node, n}) => node.commit >= n],
  [/^stored (\d+)$/, ({request, n}) =>
    n === request.prev_log_index + request.entries.length],
  [/^no, I am in term (\d+)$/, ({node, request, n}) => node.term === n && request.term < n],
  [/^log mismatch$/, ({node, request}) => !(request.term < node.term) &&
    termAt(node, request.prev_log_index) !== request.prev_log_term],
  [/^would you vote\?$/, ({node}) => node.role === "pre-candidate"],
  [/^vote for me!$/, ({node, event}) =>
    node.role === "candidate" && node.term === event.term],
  [/^yes$/, ({node, request, event}) => !isNewer(node, request) &&
    (request.pre_vote || node.vote === event.to)],
  [/^no, I voted for (\d)$/, ({node, request, event, n}) =>
    node.vote === n && n !== event.to && request.term === node.term],
  [/^no, I want to lead$/, ({node, request}) =>
    node.vote === node.id && request.term === node.term],
  [/^no, your log isn't up-to-date$/, ({node, request}) =>
    request.term >= node.term && isNewer(node, request)],
  [/^no, I lead$/, ({node}) => node.role === "leader"],
  [/^no, I heard a leader$/, ({node, t}) => t - node.ledAt < node.timeout[0]],
  [/^no, who are you\?$/, ({event}) => has.members && !event.term],
  [/^time out now!$/, ({node}) => node.role === "leader"],
  [/^snapshot (\d+)$/, ({node, n}) => node.snapshot >= n],
  [/^may I serve a get\?$/, ({node}) => node.role !== "leader"],
  [/^yes, after (\d+)$/, ({node, n}) => node.role === "leader" && node.commit >= n],

  [/stands for election/, ({node}) => node.role === "candidate"],
  [/^Term (\d+) has no leader yet/, ({state, n}) =>
    Object.values(state.nodes).every(({ledTerm}) => ledTerm !== n)],
  [/leads term \d+, elected by (?:\d.*)/, ({node, state}) =>
    node.votes.length >= majorityOf(membersOf(state).members)],
  [/leads term (\d+)$/, ({node, n}) => node.term === n],
  [/it has seen term (\d+)$/, ({node, n}) => node.term === n],
  [/it has lost its quorum$/, ({state, node}) =>
    respondersTo(node, state).length < majorityOf(membersOf(state).members)],
  [/has all entries, up to (\d+)$/, ({state, n}) =>
    Object.values(state.nodes).every(({commit}) => commit <= n)],
  [/(?:snapshot|entries,) up to (?:entry )?(\d+)/, ({node, n}) => node.snapshot === n],
  [/^Joint consensus|^The members are/, ({event, node}) =>
    event.new_members === node.newMembers && event.members === node.members],
]);

function assertCaptionIsTrue(text, context) {
  const [pattern, isTrue] = CAPTION_CHECKS.find(([regex]) => regex.test(text)) || [];
  assert.ok(pattern, `nobody knows whether "${text}" is true`);
  const {event, request, node} = context, n = Number(pattern.exec(text)[1]);
  assert.ok(isTrue({...context, n}), `"${text}" is not true: ` + JSON.stringify(
    {event, request, node: {...node, asked: {}}}).slice(0, 2000));
}

const state = emptyState();
let checked = 0;  // the number of events that check() has seen

// Checks all captions since the last call.
function check() {
  const {moments, flights, notes} = recording;
  assert.ok(notes.length);
  for (const {event, t} of moments.slice(checked)) {
    const before = copyOf(state);
    change(state, event, t);
    if (flights[0]?.start.event === event) {
      const node = before.nodes[event.node];
      const request = node.asked[event.type.replace("_result", "") + event.to];
      assertCaptionIsTrue(flights.shift().text, {event, t, node, request});
    }
    while (notes[0]?.at.event === event) {
      const {text, places} = notes.shift();
      if (places) assertCaptionIsTrue(text, {event, t, node: state.nodes[event.node], state});
    }
  }
  assert.equal(flights.length + notes.length, 0);
  checked = moments.length;
}

// Performs all steps of a scene.
async function play(data) {
  const scene = {data, step: 0, began: 0, old: 0};
  for (const {do: lines = [], until = []} of data.steps) {
    // A "play" step shows events that have already happened, so it keeps the earlier start time.
    if (lines[0] !== "play") scene.began = recording.moments[recording.moments.length - 1].t;
    let isOver = false;
    const runStep = async () => {
      for (const line of lines) await act(line, /** @type {any} */ (scene));
      for (const words of [until].flat()) await waitFor(words, /** @type {any} */ (scene));
    };
    const end = runStep().finally(() => { isOver = true; });
    while (!isOver) await pass(20);
    await end;
  }
}

for (const scene of JSON.parse(readFileSync("scenes.json", "utf8"))) {
  if (stage < scene.stages[0] || stage > scene.stages[1]) continue;
  test(`what is said in "${scene.title}" is true`, async () => {
    await pass(20);
    await play(scene);
    check();
  });
}

for (let seed = 1; seed <= 10; seed++) {
  test(`what is said in random history ${seed} is true`, async () => {
    await runRandomHistory(seed);
    check();
  });
}
