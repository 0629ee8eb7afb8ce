// The learner's actions: on the selected node and its links, as a client, and on the playback.
import {call} from "./api.js";
import {followLive, jumpTo, view} from "./clock.js";
import {$} from "./dom.js";
import {showHelp} from "./help.js";
import {run} from "./launcher.js";
import {choose, chosenFlight, lastFlight} from "./messages.js";
import {isCut, isCutOff, leadersOf} from "./questions.js";
import {recording} from "./recording.js";
import {explainLatest, explainMessage} from "./rules.js";
import {cluster, idsOf} from "./state.js";
import {answerOf, reportOf} from "./words.js";

let chosen = 0;  // The id of the selected node, or 0.
let puts = 0;  // Counts the clicks on "Put", to give each a new value.
let lastLine = "";  // The latest command, which stays in the client's field.
let lastKey = "n";  // The latest key of a command, as it was typed.

/** Returns the id of the selected node. Until the learner selects one, that is the leader. */
export function picked() {
  const state = recording.last;
  if (state.nodes[chosen]) return chosen;
  const ids = idsOf(state);
  return leadersOf(state)[0]?.id || ids[0] || 0;
}

/** @param {number} id */
export function pick(id) {
  if (recording.last.nodes[id]) chosen = id;
}

/** Acts on the selected node, and keeps it selected even if the leader changes. */
const act = (what) => {
  const id = chosen = picked();
  return run(() => call("POST", `nodes/${id}/${what}`));
};

/** Changes some faults of a node; the launcher keeps the others. */
export const setFaults = (id, change) =>
  call("PUT", `nodes/${id}/faults`, change);

/** Cuts all links of a node, at its own end. */
export function cutOff(id) {
  const others = idsOf(recording.last).filter((other) => other !== id);
  return setFaults(id, {drop_to: others, drop_from: others});
}

// Returns the peers whose messages this node drops, in either direction.
const droppedBy = (id) => {
  const {faults} = recording.last.nodes[id];
  return [...faults.drop_to || [], ...faults.drop_from || []];
};

// Heals all links of some nodes, also those that were cut at their other end.
async function heal(ids) {
  const state = recording.last, all = idsOf(state);
  const cut = ids.flatMap((id) => all.filter((other) => isCut(state, id, other))
    .map((other) => `${id}-${other}`));
  const stillDropped = (end) => droppedBy(end).filter((id) => !ids.includes(id));
  const ends = all.filter((end) => !ids.includes(end) &&
    droppedBy(end).some((id) => ids.includes(id)));
  await Promise.all(ends.map((end) =>
    setFaults(end, {drop_to: stillDropped(end), drop_from: stillDropped(end)})));
  const results = await Promise.all(ids.map((id) =>
    setFaults(id, {drop_to: [], drop_from: []})));
  // Also heals each link at both ends, in case the page has not seen the latest cut yet.
  await Promise.all(cut.map((link) =>
    call("PUT", `links/${link}`, {cut: false})));
  return results[0];
}

/** Heals all links, also those that the page does not know to be cut yet. */
export const healAll = () => heal(idsOf(recording.last));

let pending = null;  // The client command that is running: {began, isLoad}. "bench" is a load.
let status = 0;  // The exit status of the last client command.

/** Whether a client command is still waiting for its response. */
export const isAsking = () => pending !== null;

/** Whether the last command failed. Status 1, "not found" or "cas mismatch", is no failure. */
export const hasFailed = () => status > 1;

/** Forgets the client's last command and its result, which were for the previous cluster. */
export function resetClient() {
  pending = null;
  status = 0;
  $("line").value = $("answer").textContent = "";
}

/** Shows how long the client has been waiting. */
export function drawAnswer(now) {
  if (!pending || now - pending.began < 300) return;
  $("answer").className = "open";
  $("answer").setAttribute("aria-live", "off");  // It changes too fast for a screen reader.
  const seconds = ((now - pending.began) / 1000).toFixed(1);
  $("answer").textContent = pending.isLoad ? `64 clients write, ${seconds} s`
    : `no response yet, ${seconds} s`;
}

// Splits a line into words as the client's prompt does: quotes keep spaces.
const wordsOf = (line) => (line.match(/"[^"]*"|'[^']*'|[^\s"']+/g) || [])
  .map((word) => word.replace(/^(["'])(.*)\1$/s, "$2"));

// Matches a command on a key, up to that key. Options may come first; only --ttl-s has a value.
const UP_TO_KEY = /^\s*(?:put|get|delete|cas)\s+(?:--(?:ttl-s\s+)?\S*\s+)*("[^"]*"|'[^']*'|\S+)/;

// Returns the key in a command, as it was typed; undefined if it has none.
const keyIn = (line) => line.match(UP_TO_KEY)?.[1];

// Runs a command of the stage's client, and shows its result.
/** @type {(line: string) => Promise<void>} */
export async function client(line) {
  const words = wordsOf(line);
  if (!words.length) return;
  if (["help", "--help", "?"].includes(words[0])) {
    showHelp("The client's commands", cluster.info.commands.map(({usage, help}) => [usage, help]));
    $("line").value = "";
    return;
  }
  status = 0;
  const mine = pending =
    {began: performance.now(), isLoad: words[0] === "bench"};
  $("line").value = lastLine = line;
  lastKey = keyIn(line) ?? lastKey;
  $("answer").textContent = "";
  if (view.isLive) followLive();
  const show = ({text, kind}) => {
    if (pending !== mine) return;
    pending = null;
    $("answer").setAttribute("aria-live", "polite");
    $("answer").textContent = text;
    $("answer").className = kind;
  };
  try {
    const result = await runClient(words);
    if (pending === mine) status = result.status;
    const event = {arguments: words, ...result};
    show(reportOf(event) ?? answerOf(event));
  } catch (error) {
    show({text: error.message, kind: "bad"});
  }
}

/** Runs a client command, and resolves to its {output, status, ms}. */
export function runClient(words) {
  const query = new URLSearchParams(words.map((word) => ["word", word]));
  return call("POST", `client?${query}`);
}

// Starts a node with the lowest unused id, and adds it to the members. A node that is cut off from
// all others stays so.
function join() {
  const ids = idsOf(recording.last);
  const id = [1, 2, 3, 4, 5, 6, 7, 8, 9].find((one) => !ids.includes(one));
  if (!id) {
    $("command").textContent = "The page can show nine nodes at most.";
    return;
  }
  const isolated = ids.filter((one) => isCutOff(recording.last, one));
  run(async () => {
    const result = await call("POST", `nodes/${id}/join`);
    for (const one of isolated) await call("PUT", `links/${one}-${id}`, {cut: true});
    client(`add-member ${id}`);
    return result;
  });
}

// Jumps to the previous (-1) or next (1) message, even if it was sent at the same moment.
function jumpToMessage(by) {
  const {flights} = recording, selected = flights.indexOf(chosenFlight());
  // A selected heartbeat is not in `flights`, so it counts as no selection.
  const from = selected < 0 ? lastFlight() + Number(by < 0) : selected;
  const flight = flights[Math.max(0, from + by)], isExplained = !$("rule").hidden;
  if (!flight) return;
  jumpTo(flight.start.d + 0.5);  // Just after it was sent.
  choose(flight);
  if (isExplained) explainMessage(flight);
}

// Jumps to the previous (-1) or next (1) turning point: a major event, see notes.js.
function jumpToTurningPoint(by) {
  const turns = recording.notes.filter((note) => note.flag);
  const note = by > 0 ? turns.find((one) => one.at.d > view.at + 1)
    : turns.reverse().find((one) => one.at.d < view.at - 700);
  if (note) jumpTo(note.at.d); else if (by > 0 && !view.isSaved) followLive();
}

// Returns what the learner has typed into the client's field and not yet run, or "".
const unsentLine = () => $("line").value === lastLine ? "" : $("line").value.trim();

// Returns the command of "Get". It reads the key that is typed, alone or in any command, or else
// the latest key.
function lineForGet() {
  const line = unsentLine();
  if (/^get\s/.test(line)) return line;
  return `get ${wordsOf(line).length === 1 ? line : keyIn(line) ?? lastKey}`;
}

/** The actions, by the data-act attribute of their buttons. keys.js binds keys to them. */
export const acts = {
  kill: () => act("kill"),
  restart: () => act("restart"),
  pause: () => act(recording.last.nodes[picked()]?.process === "paused"
    ? "continue" : "pause"),
  cut() {
    const id = chosen = picked();
    run(() => isCutOff(recording.last, id) ? heal([id]) : cutOff(id));
  },
  heal: () => cluster.info.can.faults && run(healAll),
  put: () => client(unsentLine() || `put n ${++puts}`),
  get: () => client(lineForGet()),
  load: () => client("bench 5"),
  join,
  leave: () => client(`remove-member ${picked()}`),
  live: followLive,
  first: () => jumpTo(0),
  hold() {
    view.isPaused = view.isLive || !view.isPaused;
    view.isLive = false;
  },
  back: () => jumpToMessage(-1),
  on: () => jumpToMessage(1),
  before: () => jumpToTurningPoint(-1),
  next: () => jumpToTurningPoint(1),
  // Explains the selected message, or else the latest note that has a rule.
  why() {
    const flight = chosenFlight();
    if (flight) explainMessage(flight); else explainLatest();
  },
};
