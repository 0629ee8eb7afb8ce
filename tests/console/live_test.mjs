// Tests the web site's simulated cluster through its API. no_browser.mjs says how to run it.
import assert from "node:assert/strict";
import test from "node:test";
import {load, pass} from "./no_browser.mjs";

const {call} = await load("api.js");
const {recording} = await load("recording.js");
const {can} = await call("GET", "cluster");

const events = [];

// Runs the cluster until an event matches, and returns that event.
async function waitFor(matches) {
  for (let i = 0; i < 3000; i++) {
    events.push(...await pass(20));
    const found = events.find(matches);
    if (found) return found;
  }
  throw new Error(`waited in vain for ${matches}`);
}

async function client(...words) {
  const query = new URLSearchParams(words.map((word) => ["word", word]));
  let result;
  call("POST", `client?${query}`).then((response) => { result = response; });
  await waitFor(() => result);
  return result.output;
}

const act = (node, what, body) => call("POST", `nodes/${node}/${what}`, body);

const leaderAfter = async (term) => can.elect ? waitFor((event) =>
  event.role === "leader" && event.term > term) : {node: 1, term: 1};

test("what was committed outlives its leader", async () => {
  const {node, term} = await leaderAfter(0);
  assert.match(await client("put", "n", "1"), /"ok":true/);

  await act(node, "kill");
  await assert.rejects(act(node, "pause"), /is not running/);
  const death = await waitFor(({state}) => state === "killed");
  await leaderAfter(term);
  if (can.elect) assert.equal(await client("get", "n"), '{"value":"1"}');

  await act(node, "restart");
  await waitFor((event) => event.event === "apply" && event.node === node &&
    event.time_us > death.time_us && event.command.includes("1:n"));
  assert.match(await client("cas", "n", "2", "3"), /another value/);
  assert.equal(await client("get", "n"), '{"value":"1"}');
});

test("a long value is stored", async () => {
  assert.match(await client("put", "long", "v".repeat(1000000)), /"ok":true/);
});

test("a paused node reads later what was sent to it", async () => {
  await call("POST", "cluster", {});
  events.length = 0;
  const {node: leader} = await leaderAfter(0), slow = leader % 5 + 1;
  const others = [1, 2, 3, 4, 5].filter((id) => id !== slow);
  const carriesLatePut = ({entries}) =>
    entries?.some(({command}) => command.includes("late"));
  await client("put", "early", "1");
  await waitFor(({event, node}) => event === "apply" && node === slow);
  events.push(...await pass(5));  // Between two ticks, no heartbeat is on its way.
  call("POST", "client?word=put&word=late&word=1");
  await act(slow, "pause");  // The leader has just sent the put's entry.
  await waitFor((event) => event.to === slow && carriesLatePut(event));
  await act(slow, "faults", {drop_to: others, drop_from: others});

  await act(slow, "continue");

  await waitFor((event) => event.event === "receive" && event.node === slow &&
    carriesLatePut(event));
});

test("a put takes as long as in the cluster, however seldom the page asks", async () => {
  for (const ms of [1, 250]) {
    await call("POST", "cluster", {seed: 1});
    await pass(2000);
    const put = call("POST", "client?word=put&word=n&word=1");
    const [begin, end] = [...await pass(ms), ...await pass(5)].filter(
      ({event}) => event === "client");
    assert.deepEqual((await put).ms, (end.time_us - begin.time_us) / 1000);
    assert.ok(end.ms < 2, `${end.ms} ms`);
  }
});

test("after a long pause, no message is left out", async () => {
  await call("POST", "cluster", {seed: 1});
  events.length = 0;
  const {node: leader} = await leaderAfter(0), slow = leader % 5 + 1;
  await act(slow, "pause");
  await client("put", "late", "1");
  await pass(9000);
  events.length = 0;

  await act(slow, "continue");

  await waitFor(({event, node}) => event === "apply" && node === slow);
  events.push(...await pass(500));
  assert.deepEqual(events.filter(({event}) => event === "busy"), []);
});

// Fig. 8 (c). In term 5, the leader crashes before it has stored its own entry.
if (process.env.STAGE === "6") test("a story of book/ask ends with its logs", async () => {
  const story = [
    {term: 1, leader: 1, logs: [[1], [], [], [], []]},
    {term: 2, leader: 1, logs: [[1, 2], [], [], [], [1]]},
    {term: 3, leader: 5, logs: [[1, 2], [], [], [], [1, 3]]},
    {term: 5, leader: 1, logs: [[1, 2], [1, 2], [1], [], [1, 3]]}];
  const options = {nodes: 5, election_timeout_ms: "never", entries_max: 1, seed: 1};
  await call("POST", "cluster", options);
  await call("POST", "story", {begin: [[], [], [], [], []], down: [], story});

  await pass(10000);

  const {nodes} = recording.last, {term, logs} = story.pop();
  assert.deepEqual(Object.values(nodes).map(({log}) => log.map((entry) => entry.term)), logs);
  assert.equal(nodes[1].ledTerm, term);
});
