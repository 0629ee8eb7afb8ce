// Shows the answer to a question about Raft logs, which the C++ of learn/ask/ has computed. An
// answer may have a story: a sequence of terms, each with its leader and the resulting logs, which
// is animated. A log is the list of its entries' terms.
import {$, button, tag} from "../live/dom.js";
import {pack} from "../live/packed.js";
import {drawLogs} from "./drawing.js";

const STEP_MS = 2500;
const prefersNoMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;

/**
 * Returns a link to a live cluster that plays the story, or with `isEmbedded` a frame with that
 * cluster. `begin` has the logs at the start, and `down` the ids of the servers that are down.
 */
function clusterFor(title, begin, down, story, isEmbedded = false) {
  const element = isEmbedded ? Object.assign(tag("iframe"), {title}) : tag("a", "Watch it");
  pack(JSON.stringify({title, begin, down, story})).then((packed) => {
    if (isEmbedded) element.src = `../live/?stage=6&small#${packed}`;
    else Object.assign(element, {ariaLabel: `Watch it: ${story.at(-1).text}`, target: "_blank",
      href: `../live/?stage=6#${packed}`});
  });
  return element;
}

/** Adds a table of logs to `box`, and a button for each term of the story. Then plays the story. */
function playStory(box, begin, story) {
  const steps = [{text: begin.flat().length ? "These are the logs." : "All logs are empty.", logs: begin}, ...story];
  const table = tag("table", "", "logs", box), list = tag("ol", "", "", box);
  const buttons = steps.map(({term, text}, i) => button(term ? `Term ${term}: ${text}` : text, () => {
    clearInterval(timer);
    play(i);
  }));
  for (const one of buttons) tag("li", "", "", list).append(one);
  const play = (next) => {
    const {logs, leader} = steps[next], old = steps[next && next - 1].logs;
    drawLogs(table, logs, {
      // These create the cells: for the name of server i + 1, and for its entry at + 1.
      server: (name, i) => tag("span", name, i + 1 === leader ? "leader" : ""),
      entry: (term, at, i) => tag("span", term, old[i][at] === term ? "" : "new"),
    });
    buttons.forEach((one, i) => one.setAttribute("aria-current", i === next ? "step" : "false"));
  };
  let shown = prefersNoMotion ? story.length : 0;
  const timer = setInterval(() => {
    if (shown < story.length && table.isConnected) play(++shown); else clearInterval(timer);
  }, STEP_MS);
  play(shown);
}

/**
 * Shows an answer (learn/ask/page.h lists its fields). Its `lines` are a sentence for each server
 * or entry. In a graded quiz answer, the first `mistakes` of them explain the learner's errors.
 *
 * `rule` names the Raft rule that the searched code lacks, if any; the live cluster has all rules,
 * so it can't play such an answer. With `isPlayed`, an election plays in the page.
 * @type {(answer: any, rule?: string, isPlayed?: boolean) => void}
 */
export function show(answer, rule = "", isPlayed = false) {
  const {question, error, answer: said, why, lines = [], logs = [], down, begin, story = [], mistakes} = answer;
  // #told is the visible answer, and #heard announces it to screen readers.
  const box = $("told"), heading = error || `${question} ${said}`;
  $("heard").textContent = `${heading} ${why || ""}`;
  box.replaceChildren(tag("h2", heading), tag("p", why));
  // `term` is that of the next election. The live cluster takes each term as one byte.
  const term = 1 + Math.max(0, ...logs.flat()), canBeWatched = !rule && term < 250;
  for (const [i, {text, is_yes: isYes, server}] of lines.entries()) {
    const line = tag("p", `${text} `, "", box);
    if (i < mistakes) line.prepend(tag("b", isYes ? "✗ You missed this: " : "✗ Wrong choice: ", "bad"));
    else if (mistakes !== undefined) line.prepend(tag("b", "✓ Right: ", "good"));
    if (server && server !== lines[i - 1]?.server && canBeWatched) {
      line.append(clusterFor(heading, logs, down, [{term, leader: server, text}]));
    }
  }
  const [{server = 0, text = ""} = {}] = lines;
  if (isPlayed && server && canBeWatched) {
    const election = [{term, leader: server, text}];
    box.append(clusterFor(heading, logs, down, election, /*isEmbedded=*/true));
  }
  if (story.length) playStory(box, begin, story);
  // A story that starts from empty logs shows how the logs arose, when no server was down yet.
  if (story.length && canBeWatched) tag("p", "", "", box).append(
    clusterFor(heading, begin, begin.flat().length ? down : [], story));
  box.hidden = false;
  box.scrollIntoView({block: "nearest"});
}
