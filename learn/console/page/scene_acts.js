// Performs the actions in the "do" list of a scene's step. ../README.md describes them.
import {client, cutOff, healAll, resetClient, runClient, setFaults} from "./actions.js";
import {LENIENT_TIMEOUT, call, isLearners} from "./api.js";
import {jumpTo, record, realNow, view} from "./clock.js";
import {holds} from "./conditions.js";
import {$} from "./dom.js";
import {sleep} from "./launcher.js";
import {leadersOf} from "./questions.js";
import {recording} from "./recording.js";
import {cluster, idsOf} from "./state.js";
import {nodes} from "./words.js";

/** @typedef {import("./scenes.js").Scene} Scene */

/** A step's time limit, its number of attempts, and the message after the last one fails. */
export const STEP_LIMITS = isLearners
  ? {seconds: 15, tries: 1, say: (_, awaited) => `With this function, the scene waits in vain for: ${awaited}.`}
  : {seconds: 30, tries: 4, say: (why) => `This machine is too busy for the scene: ${why}.`};

// Returns the id of the node that a word names. "leader" also sets scene.old, and
// "follower" sets scene.other.
function nodeOf(word, scene) {
  const state = recording.last;
  if (word === "leader") {
    return scene.old = leadersOf(state)[0]?.id || scene.old;
  }
  if (word === "old") return scene.old;
  if (word === "other") return scene.other;
  if (word === "follower") {
    return scene.other = idsOf(state).find((id) => id !== scene.old &&
      state.nodes[id].process === "running" &&
      state.nodes[id].role === "follower");
  }
  return Number(word);
}

/** Whether a condition of conditions.js holds at the moment that the picture shows. */
export const isShown = (words, scene) => holds(words, {state: view.state,
  notes: recording.notes.filter((note) => note.at.d <= view.at)},
scene.began, scene.old);

// Waits until isSo() is true, or the learner has left the scene. Throws after the time limit,
// which is in the cluster's time, because a visitor of the web site can slow that down.
async function waitUntil(isSo, scene) {
  for (let waitedMs = 0; !scene.isOver && !isSo();) {
    if (waitedMs > STEP_LIMITS.seconds * 1000) throw new Error("the cluster is too slow");
    const began = performance.now();
    await sleep(50);
    waitedMs += (performance.now() - began) * view.heard.speed;
  }
}

/** Waits until a condition holds for the newest state, which may be ahead of the picture. */
export const waitFor = (words, scene) => waitUntil(() => holds(words,
  {state: recording.last, notes: recording.notes}, scene.began, scene.old),
scene);

const timeoutOf = (word) => word === "lenient" ? LENIENT_TIMEOUT : word;

const retimed = new Set();  // The nodes that a scene keeps running with an unusual timeout.

function noteTimeout(id, word) {
  const isUsual = !word || timeoutOf(word) === cluster.info.election_timeout_ms.join(":");
  if (isUsual) retimed.delete(id); else retimed.add(id);
}

// Starts a new cluster, and waits for its first event.
async function renew([size, timeout, bytes], scene) {
  const {began} = recording.last;
  const {cluster: info, command} = await call("POST", "cluster",
    {nodes: Number(size), election_timeout_ms: timeoutOf(timeout),
      snapshot_log_bytes: bytes && Number(bytes)});
  cluster.info = info;
  resetClient();
  retimed.clear();
  for (let id = 1; id <= Number(size); id++) noteTimeout(id, timeout);
  await waitUntil(() => recording.last.began !== began, scene);
  return {command};
}

// The state of a node's process after each action.
const STATES = {kill: "killed", pause: "paused", continue: "running",
  restart: "running", join: "running"};

async function actOnNode(what, [node, timeout], scene) {
  const id = nodeOf(node, scene);
  const result = await call("POST", `nodes/${id}/${what}`,
    {election_timeout_ms: timeoutOf(timeout)});
  if (what === "kill" || what === "restart") noteTimeout(id, timeout);
  await waitUntil(
    () => recording.last.nodes[id]?.process === STATES[what], scene);
  return result;
}

// The actions, by the first word of a line; the other words are arguments. An action that a
// condition can observe waits until its event is recorded. Otherwise the condition could
// hold for the state before the action.
const ACTS = {
  cluster: renew,
  appoint: appointNode1,
  wait: (words, scene) => waitFor(words.join(" "), scene),
  // Waits for a fixed time.
  moment([ms], scene) {
    const end = realNow() + Number(ms);
    return waitUntil(() => realNow() >= end, scene);
  },
  // In a saved page, plays the step's recorded events. It skips the `unseen` ones, which
  // happened while the learner was reading the question.
  play(_, {data, step}) {
    const {events = [], unseen} = data.steps[step], {length} = recording.moments;
    events.forEach(record);
    if (events.length) jumpTo(recording.moments[length + unseen].d, /*pauses=*/false);
  },
  heal: healAll,
  async delay([ms]) {
    const results = await Promise.all(idsOf(recording.last).map((id) =>
      setFaults(id, {delay_ms: Number(ms)})));
    return results[0];
  },
  // Does not wait for the response. A step can do so with the condition "an answer".
  client(words, scene) {
    client(words.map((word) => scene[word] ?? word).join(" "));
  },
  puts: ([count]) => fillLog(Number(count)),
  cut(words, scene) {
    const ids = words.map((word) => nodeOf(word, scene));
    return ids.length === 1 ? cutOff(ids[0])
      : call("PUT", `links/${ids.join("-")}`, {cut: true});
  },
};

// Makes node 1 a leader that accepts writes long after it is cut off. The cluster must be new, and
// have the election timeout "never".
async function appointNode1(_, scene) {
  // A leader without a quorum refuses writes after its longest election timeout. Node 1 can keep
  // "never" only in a stage in which another node can hand over to it.
  const lines = cluster.info.has.members
    ? ["kill 2", "restart 2 lenient", "wait a leader", "client transfer-leader 1", "wait an answer"]
    : ["kill 1", "restart 1 1200:12000", "wait a leader"];
  for (const line of [...lines, "wait one leader", "wait logs equal"]) {
    await perform(line, scene);
  }
}

// Performs `count` small writes, one after the other.
async function fillLog(count) {
  for (let i = 1; i <= count; i++) {
    const {status, output} = await runClient(["put", `k${i % 5}`, `${i}`]);
    if (status) throw new Error(output);
  }
}

async function perform(line, scene) {
  if (scene.isOver) return undefined;
  if (typeof line === "object") {
    return call("PUT", `nodes/${line.node}/log`, line);
  }
  const [what, ...words] = line.split(" ");
  return Object.hasOwn(ACTS, what) ? ACTS[what](words, scene)
    : actOnNode(what, words, scene);
}

let latest = Promise.resolve();

// Runs `job` after the earlier ones. The learner can leave a scene during one of its actions, and
// begin the next scene while restoreTimeouts() is still at work.
function inTurn(job) {
  const result = latest.then(job);
  latest = result.catch(() => {});
  return result;
}

// Performs one line of a step's "do", unless the scene is over.
/** @type {(line: any, scene: Scene) => Promise<any>} */
export const act = (line, scene) => inTurn(() => perform(line, scene));

/**
 * Restarts the nodes that still run with a scene's election timeout, because the cluster may not
 * fail over with it. They keep their logs.
 */
export const restoreTimeouts = () => inTurn(async () => {
  const restarted = [];
  for (const id of [...retimed].sort()) {
    // This fails if the learner has killed the node, whose next start has the usual timeout.
    const isKilled = await call("POST", `nodes/${id}/kill`).then(() => true, () => false);
    if (!isKilled) continue;
    await call("POST", `nodes/${id}/restart`, {});
    restarted.push(id);
  }
  retimed.clear();
  if (!restarted.length) return;
  $("command").textContent =
    `The scene is over. ${nodes(restarted)} restarted with the usual election timeout.`;
}).catch((error) => { $("command").textContent = error.message; });
