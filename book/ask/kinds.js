// The kinds of question that the quiz asks, and the learner's results for each. A "level" here
// is no puzzle, but the number of a generator of questions in learn/ask/quiz.h. A right answer
// leads to a kind's next level. For a learner who is weak in a kind, `read` names a section of a
// chapter as CHAPTER#ANCHOR, and `write` an exercise.
import {$, button, tag} from "../live/dom.js";
import {STAGES} from "../live/stages.js";

// A kind is finished after this many right answers, or after this many questions.
const RIGHT_NEEDED = 3, QUESTIONS_MAX = 6;

/** @type {Object<string, {name: string, levels: number[], read: string, write: string}>} */
export const KINDS = {
  lead: {name: "leader election", levels: [1, 2, 4], read: "6#part-3", write: "6.5"},
  replace: {name: "conflicting entries", levels: [3], read: "3#part-1", write: "3.3"},
  safe: {name: "safe entries", levels: [6], read: "6#part-4", write: "6.9"},
  count: {name: "the commit rule", levels: [11], read: "6#part-4", write: "3.6"},
  arise: {name: "possible logs", levels: [5, 5, 9], read: "6#an-election-heartbeats-candidates-and-votes", write: "6.4"},
  apart: {name: "network partitions", levels: [12], read: "6#part-2", write: "6.1"},
  commit: {name: "entries that can still commit", levels: [7], read: "6#part-4", write: "6.8"},
  execute: {name: "applied entries", levels: [8], read: "3#part-4", write: "3.8"},
  index: {name: "commit indexes", levels: [13], read: "3#part-3", write: "3.7"},
  members: {name: "membership changes", levels: [10], read: "8#part-1", write: "8.1"},
};

// By kind: the number of right answers, and of all answers.
const results = /** @type {Object<string, {right: number, all: number}>} */ ({});

const resultOf = (kind) => results[kind] ||= {right: 0, all: 0};
const isDone = (kind) =>
  resultOf(kind).right >= RIGHT_NEEDED || resultOf(kind).all >= QUESTIONS_MAX;
// A learner is strong in a kind after finishing it with at most one wrong answer.
const isStrong = (kind) =>
  resultOf(kind).right >= RIGHT_NEEDED && resultOf(kind).all < 2 * RIGHT_NEEDED - 1;

/**
 * Returns the level of a kind's next question. A finished kind starts over.
 * @type {(kind: string) => number}
 */
export function levelOf(kind) {
  if (isDone(kind)) delete results[kind];
  return KINDS[kind].levels[Math.min(resultOf(kind).right, KINDS[kind].levels.length - 1)];
}

export const kindOf = (level) => Object.keys(KINDS).find((kind) => KINDS[kind].levels.includes(level)) || "lead";

/** Returns the total, such as "2 of 3 right. ", or "" before the first answer. */
export function score() {
  const sum = (what) => Object.values(results).reduce((all, one) => all + one[what], 0);
  return sum("all") ? `${sum("right")} of ${sum("all")} right. ` : "";
}

/**
 * Records an answer. Returns the kind to ask next, or "" if all kinds are finished.
 * @type {(kind: string, isRight: boolean) => string}
 */
export function recordAnswer(kind, isRight) {
  resultOf(kind).all++;
  resultOf(kind).right += Number(isRight);
  if (!isDone(kind)) return kind;
  const names = Object.keys(KINDS), at = names.indexOf(kind);
  return [...names.slice(at), ...names].find((one) => !isDone(one)) || "";
}

// Returns an array with one box that lists `kinds` under a heading; empty if there are no kinds.
function listOf(title, kinds, addTo = (_item, _kind) => {}) {
  if (!kinds.length) return [];
  const box = tag("div", "", "results");
  tag("h3", title, "", box);
  const list = tag("ul", "", "", box);
  for (const kind of kinds) addTo(tag("li", KINDS[kind].name, "", list), kind);
  return [box];
}

/** Lists the learner's strong and weak kinds. `ask` asks a kind. @type {(ask: (kind: string) => void) => void} */
export function showResults(ask) {
  const asked = Object.keys(KINDS).filter((kind) => resultOf(kind).all);
  const strong = asked.filter(isStrong);
  const weak = asked.filter((kind) => resultOf(kind).right < resultOf(kind).all && !isStrong(kind));
  const open = Object.keys(KINDS).filter((kind) => !isDone(kind));
  const addAdvice = (item, kind) => {
    const {read, write} = KINDS[kind], [chapter, part] = read.split("#");
    const link = (text, href) => Object.assign(tag("a", text), {href, target: "_blank"});
    item.append(": ", link(`read chapter ${chapter}`, `../${STAGES[chapter].stage}/README.html#${part}`),
      ", ", link(`write exercise ${write}`, `../write/?exercise=${write}`),
      " ", button("Ask me again", () => ask(kind)));
  };
  $("question").textContent = "Your results";
  $("hint").textContent = score() +
    (strong.length + weak.length ? "" : "Too few questions to tell more.");
  $("score").replaceChildren();
  $("drawn").replaceChildren();  // the table of logs
  $("told").hidden = true;  // the explanation of the last answer
  $("buttons").replaceChildren(...listOf("Strong in", strong),
    ...listOf("Needs practice", weak, addAdvice),
    open.length ? button("Continue", () => ask(open[0]), "go") : button("Start over", () => {
      for (const kind in results) delete results[kind];
      ask("lead");
    }, "go"));
  $("question").focus();
}
