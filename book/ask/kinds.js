// The kinds of question that the quiz asks, and the learner's results for each. A kind has levels
// of learn/ask/quiz.h, and a right answer leads to its next level. For a learner who is weak in a
// kind, `read` names a section of a chapter, and `write` an exercise.
import {$, button, tag} from "../live/dom.js";
import {STAGES} from "../live/stages.js";

// A kind is finished after this many right answers, or after this many questions.
const RIGHT = 3, MOST = 6;

/** @type {Object<string, {name: string, levels: number[], read: string, write: string}>} */
export const KINDS = {
  lead: {name: "leader election", levels: [1, 2, 4], read: "6#part-3", write: "6.5"},
  replace: {name: "conflicting entries", levels: [3], read: "3#part-1", write: "3.3"},
  safe: {name: "safe entries", levels: [6], read: "6#part-4", write: "6.9"},
  count: {name: "the commit rule", levels: [11], read: "6#part-4", write: "3.6"},
  arise: {name: "possible logs", levels: [5, 5, 9], read: "6#the-idea", write: "6.4"},
  apart: {name: "network partitions", levels: [12], read: "6#part-2", write: "6.1"},
  commit: {name: "entries that can still commit", levels: [7], read: "6#part-4", write: "6.8"},
  execute: {name: "applied entries", levels: [8], read: "3#part-4", write: "3.8"},
  index: {name: "commit indexes", levels: [13], read: "3#part-3", write: "3.7"},
  members: {name: "membership changes", levels: [10], read: "8#part-1", write: "8.1"},
};

const met = /** @type {Object<string, {right: number, all: number}>} */ ({});

const resultOf = (kind) => met[kind] ||= {right: 0, all: 0};
const isDone = (kind) => resultOf(kind).right >= RIGHT || resultOf(kind).all >= MOST;
const isSure = (kind) => resultOf(kind).right >= RIGHT && resultOf(kind).all < 2 * RIGHT - 1;

/**
 * Returns the level of a kind's next question. A finished kind starts over.
 * @type {(kind: string) => number}
 */
export function levelOf(kind) {
  if (isDone(kind)) delete met[kind];
  return KINDS[kind].levels[Math.min(resultOf(kind).right, KINDS[kind].levels.length - 1)];
}

export const kindOf = (level) => Object.keys(KINDS).find((kind) => KINDS[kind].levels.includes(level)) || "lead";

/** Returns the total, such as "2 of 3 right. ", or "" before the first answer. */
export function score() {
  const sum = (what) => Object.values(met).reduce((all, one) => all + one[what], 0);
  return sum("all") ? `${sum("right")} of ${sum("all")} right. ` : "";
}

/**
 * Records an answer. Returns the kind to ask next, or "" if all kinds are finished.
 * @type {(kind: string, isRight: boolean) => string}
 */
export function learn(kind, isRight) {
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
export function sumUp(ask) {
  const asked = Object.keys(KINDS).filter((kind) => resultOf(kind).all), sure = asked.filter(isSure);
  const weak = asked.filter((kind) => resultOf(kind).right < resultOf(kind).all && !isSure(kind));
  const open = Object.keys(KINDS).filter((kind) => !isDone(kind));
  const addAdvice = (item, kind) => {
    const {read, write} = KINDS[kind], [chapter, part] = read.split("#");
    const link = (text, href) => Object.assign(tag("a", text), {href, target: "_blank"});
    item.append(": ", link(`read chapter ${chapter}`, `../${STAGES[chapter].stage}/README.html#${part}`),
      ", ", link(`write exercise ${write}`, `../write/?exercise=${write}`),
      " ", button("Ask me again", () => ask(kind)));
  };
  $("question").textContent = "Your results";
  $("hint").textContent = score() + (sure.length + weak.length ? "" : "Too few questions to tell more.");
  $("score").replaceChildren();
  $("drawn").replaceChildren();
  $("told").hidden = true;
  $("buttons").replaceChildren(...listOf("Strong in", sure), ...listOf("Needs practice", weak, addAdvice),
    open.length ? button("Continue", () => ask(open[0]), "go") : button("Start over", () => {
      for (const kind in met) delete met[kind];
      ask("lead");
    }, "go"));
  $("question").focus();
}
