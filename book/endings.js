// Fills in the summary pages of endings.py with the visitor's achievements. If the URL ends with
// "#done=two-votes:6,6.4:1", the page shows a friend's achievements instead, and stores nothing. A
// score, after the colon, is the number of moves for a level, and 1 for any other finished step.
//
// Below, a `step` is the dataset of a step's marker (see progress.js): the step's id as `step`, and
// for a level also the level's id as `level`. #deeds lists the achievements, and #later has the
// markers of the steps after this page's length.
import {carryLink} from "./carry.js";
import {movesOf} from "./kept.js";
import {chooseWay, isDone, lastStop} from "./path.js";
import {markEntries, nextStop} from "./progress.js";
import {challengeOf, copyOnClick} from "./share.js";

const $ = (id) => document.getElementById(id);
const all = (selector) => [...document.querySelectorAll(selector)];
const nameOf = ({step, level}) => level || step;
const ownScore = (step) => step.level ? movesOf(step.level) : Number(isDone(step));
const plural = (count, word) => `${count} ${word}${count === 1 ? "" : "s"}`;

/** Parses the value of "#done=". Returns a function that gives a step's score, or 0. */
function sharedScore(shared) {
  const scores = new Map(shared.split(",").map((one) => one.split(":")));
  return (step) => /^\d{1,4}$/.test(scores.get(nameOf(step))) ? +scores.get(nameOf(step)) : 0;
}

function headline(subject) {
  const done = (id) => all(`#${id} li:has(.committed)`);
  const levelsWon = done("broke").length, functions = done("repaired").length;
  const bugs = done("caught").reduce((sum, row) => sum + Number(row.dataset.bugs), 0);
  const achievements = [levelsWon && `broke a cluster in ${plural(levelsWon, "way")}`,
    functions && `repaired ${plural(functions, "function")}`,
    bugs && `caught ${plural(bugs, "bug")}`].filter(Boolean);
  return achievements.length ? `${subject} ${new Intl.ListFormat("en").format(achievements)}.`
    : "The cluster is still unbroken.";
}

function drawAchievement(row, score, isOwn) {
  // `feat` is a level's phrase for a win, such as "elected two leaders".
  const {feat} = row.dataset, [status, goal, lesson, challenge] = row.querySelectorAll("small, p");
  const won = feat ? `${feat} in ${plural(score, "move")}` : "done";
  status.textContent = score ? won : "still open";
  // A lesson would spoil a step that this visitor has not done.
  goal.hidden = isOwn && score > 0;
  lesson.hidden = !goal.hidden;
  if (challenge) challenge.hidden = !goal.hidden;
}

function drawEnding() {
  const shared = new URLSearchParams(location.hash.slice(1)).get("done"), isOwn = shared === null;
  const scoreOf = isOwn ? ownScore : sharedScore(shared);
  markEntries((step) => scoreOf(step) > 0);
  for (const row of all("#deeds li")) {
    drawAchievement(row, scoreOf(row.firstElementChild.dataset), isOwn);
  }
  const later = all("#later .committed").length;
  $("later").firstElementChild.textContent =
    later ? `And ${plural(later, "step")} after the evening.` : "";
  $("headline").textContent = headline(isOwn ? "You" : "Your friend");
  $("own").hidden = !isOwn;
  $("invitation").hidden = isOwn;
  // The element #ways offers two ways to continue. The way "whole" is the whole course, and "more"
  // is a list of selected steps. Point the button of "more" at the first of these steps that is not
  // done.
  const [open] = all("#ways li:not(:has(.committed)) a");
  if (open) all("[data-way=more] .next")[0].href = open.href;
}

copyOnClick($("share"), () => {
  const done = all(".banner .entry").map(({dataset}) => dataset).filter(ownScore)
    .map((step) => `${nameOf(step)}:${ownScore(step)}`);
  return new URL(`#done=${done}`, location.href).href;
});
// A visitor without a place on the path continues after this page.
copyOnClick($("carry"),
  () => carryLink("./", nextStop(lastStop() ?? $("carry").dataset.next)?.marks.step));
// The buttons "Challenge a friend" copy a message with a link to the level.
for (const button of all(".dare button")) {
  const row = button.closest("li"), {level: id} = row.firstElementChild.dataset;
  copyOnClick(button, () => challengeOf({id, feat: row.dataset.feat}, movesOf(id),
    new URL("levels/", location.href)));
}
for (const link of all("#ways a")) {
  link.addEventListener("click", () => chooseWay(link.closest("[data-way]").dataset.way));
}
for (const type of ["pageshow", "hashchange"]) addEventListener(type, drawEnding);
