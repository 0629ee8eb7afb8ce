// Explains a message, a log entry or a note by showing the paper's rule behind it, and the code
// that implements the rule. ../paper_rules.py makes rules.json from docs/paper.md. A "place"
// is the key of a rule: the first cell of its row there, such as "Leaders 3".
import {view} from "./clock.js";
import {$, button, tag} from "./dom.js";
import {recording} from "./recording.js";
import {cluster} from "./state.js";

/** @typedef {import("./recording.js").Flight} Flight */

// For each type of message, a function of its event and its label that returns its places. The
// label gives the reason for a refusal, and is empty for a plain heartbeat. A place that is a
// whole sentence is a row on how this code departs from the paper.
const PLACES = {
  append_entries: ({entries}, text) => entries?.length ? "Leaders 3"
    : text ? "AppendEntries 5" : ["§5.2, heartbeats", "§5.3, retries"],
  append_entries_result: ({success}, text) => success ? "AppendEntries 4"
    : /term/.test(text) ? "AppendEntries 1" : "AppendEntries 2",
  request_vote: (event) => event.pre_vote
    ? "A node becomes a candidate at its timeout (§5.2)." : "Candidates 1",
  request_vote_result: (_, text) => /log/.test(text) ? "§5.4.1"
    : /leader|I lead/.test(text) ? "§6, removed nodes"
      : /who/.test(text) ? "A request comes from the node that it names (§5.2)."
        : /term/.test(text) ? "RequestVote 1" : "RequestVote 2",
  install_snapshot: () => "§7, Fig. 12",
  read_index: () => "§8, reads",
  read_index_result: () => "§8, reads",
  timeout_now: () =>
    "A stopped leader is replaced after an election timeout (§5.2).",
};

/** Returns the places of the rules that a message follows. */
export const placesOf = ({start: {event}, text}) =>
  PLACES[event.type]?.(event, text) || [];

/** Returns the places of the rules behind a log entry. explain() uses the first with code. */
export const placesOfEntry = (isLeader, {isCommitted, differs}) =>
  differs ? "AppendEntries 3" : isLeader || !isCommitted
    ? ["Leaders 4", "§5.3, earlier entries"] : "AppendEntries 5";

// Hooks for the web site: `onExplain` is called when an explanation opens or closes, and
// `codeThatRuns` may replace the course's code with the code that the nodes really run.
let onExplain = /** @type {(isOpen: boolean) => void} */ (() => {});
let codeThatRuns = (code) => code;
export const listenToExplanations = (listener, instead = codeThatRuns) => {
  [onExplain, codeThatRuns] = [listener, instead];
};

let isExplaining = false, explained = 0;  // `explained` is the display time of the explanation.
let before = {isLive: true, isPaused: false};  // The view to restore when it closes.

/** Loads all rules, by place, and caches them. A saved page already contains them. */
export async function rules() {
  if (cluster.info.rules) return cluster.info.rules;
  const all = await (await fetch("rules.json")).json();
  for (const {code} of Object.values(all)) {
    for (const stage of Object.keys(code)) code[stage] = codeThatRuns(code[stage]);
  }
  return cluster.info.rules = all;
}

/**
 * Shows the first rule of `places` for which the stage has code, and pauses the picture.
 * @param {string} what  The heading.
 * @param {string | string[]} places
 */
export async function explain(what, places) {
  const box = $("rule");
  if (!isExplaining) {
    before = {isLive: view.isLive, isPaused: view.isPaused};
    Object.assign(view, {isLive: false, isPaused: true});
    onExplain(isExplaining = true);
  }
  explained = view.at;
  const known = await rules().catch(() => ({})), {number} = cluster.info;
  const place = [places].flat().find((one) => codeOf(known[one], number));
  if (!place) stopExplaining();
  if (!isExplaining) return;  // It was closed while the rules loaded.
  const {rule, exercise} = known[place], code = codeOf(known[place], number);
  const heading = tag("h2", what);
  const exit = button("✕", stopExplaining);
  exit.setAttribute("aria-label", "Close the explanation");
  heading.append(exit);
  const words = tag("div");
  tag("p", rule, "", words);
  words.append(sourcesOf(place, exercise.match(/^\d+\.\d+/)?.[0], code));
  box.replaceChildren(heading, words, linesOf(code));
  box.hidden = false;
  box.querySelector("mark")?.scrollIntoView({block: "center"});
  box.focus({preventScroll: true});
}

/** @param {Flight} flight */
export const explainMessage = (flight) => explain(
  `Node ${flight.from} to node ${flight.to}: ${flight.text || "a heartbeat"}`,
  placesOf(flight));

// Returns the rule's code in stage `number`, or in the latest earlier stage that has it.
function codeOf(rule, number) {
  const stages = Object.keys(rule?.code || {}).filter((one) => +one <= number);
  return rule?.code[stages[stages.length - 1]];
}

// Returns references to the paper, the exercise and the code. On the web site they are links.
// In a checkout, where the code has a line to `find`, they are text and a grep command. `marked`
// is the rule's range of lines, and `whose` a caption if the code is not the course's.
function sourcesOf(place, exercise, {file, find, marked, whose}) {
  const box = tag("small");
  const link = (text, href) => box.append(find || view.isSaved ? text
    : Object.assign(tag("a", text), {href, target: "_blank"}), tag("br"));
  if (!place.endsWith(".")) {
    box.append("The paper: ");
    link(place, `../docs/paper.html#${place.replace(/\W+/g, "-")}`);
  }
  if (whose) box.append(whose);
  else {
    if (exercise) link(`Write it yourself: ./practice ${exercise}`, `../write/?exercise=${exercise}`);
    if (find) tag("code", `grep -nF -A9 "${find}" ${file}`, "", box);
    else link(`${file}, line ${marked[0]}`, `../${file}.html#L-${marked[0]}`);
  }
  return box;
}

function linesOf({first, marked, text = []}) {
  const box = tag("pre");
  text.forEach((line, i) => {
    const isMarked = first + i >= marked[0] && first + i <= marked[1];
    tag(isMarked ? "mark" : "span", `${line}\n`, "", box);
  });
  return box;
}

/** Closes the explanation, and restores the playback. */
export function stopExplaining() {
  if (!isExplaining) return;
  $("rule").hidden = true;
  if (!view.isLive) Object.assign(view, before);
  onExplain(isExplaining = false);
}

const latest = () => recording.notes.filter((note) =>
  note.places && note.at.d <= view.at).pop();

/** Explains the latest note that the picture has reached and that has a rule. */
export function explainLatest() {
  const note = latest();
  if (note) explain(note.text, note.places);
}

/** Shows "Why?" if there is a note to explain. Closes an explanation once the picture moves. */
export function drawWhy() {
  $("why").hidden = !latest();
  if (!isExplaining || !view.isLive && view.at === explained) return;
  Object.assign(before, {isLive: view.isLive, isPaused: view.isPaused});
  stopExplaining();
}
