// The visitor's progress along the whole path, for the pages that show it. kept.js stores it.
import {forgetSkip, idsWithCode, isFinished, isPassed, keptCode, levelsWon, recordStep,
  stepsFinished} from "./kept.js";
import {isDone, lastStop, wantsMoreRaft} from "./path.js";
import {FORMERLY, STOPS} from "./steps.js";

// Carries the progress of a renamed reading step over to its present name.
for (const [name, step] of Object.entries(FORMERLY)) {
  if (isPassed(name)) recordStep(step, isFinished(name) ? "passed" : "skipped");
  forgetSkip(name);  // Otherwise the skip would return after the visitor takes the step up again.
}

/** A step's marker looks like a log entry. Draws those of finished steps as committed. */
export function markEntries(isCommitted = isDone) {
  for (const entry of document.querySelectorAll(".entry[data-step]")) {
    const isMarked = entry.classList.toggle("committed", isCommitted(entry.dataset));
    entry.ariaLabel = isMarked ? "Done" : "Open";
  }
}

/** Returns whether an element of STOPS is a chapter's repeat of a step of the evening. */
export const isRepeat = ({stop, marks}) => stop !== marks.step;

/**
 * Returns the element of STOPS at which the visitor continues: the first open one from the stop
 * `from` on, or else one that was left out. Returns undefined if none is left.
 *
 * A stop's `way` is "terminal" if it needs one, "more" if it is part of "More Raft", a shorter
 * route that the visitor may choose after the evening, and otherwise "whole".
 */
export function nextStop(from = lastStop()) {
  const last = Math.max(STOPS.findIndex(({stop}) => stop === from), 0);
  // A repeat is offered although its step was skipped in the evening, but only if it lies ahead.
  const open = [...STOPS.slice(last), ...STOPS.filter((one) => !isRepeat(one))].filter((one) =>
    one.way !== "terminal" && !isDone(one.marks) && (isRepeat(one) || !isPassed(one.marks.step)));
  return wantsMoreRaft() && open.find(({way}) => way === "more") || open[0];
}

/** Returns all progress, in the format that learn/path/importing.py reads. */
export function allProgress() {
  const written = {};
  for (const id of idsWithCode()) {
    const {text, isDone, passed} = keptCode(id);
    if (passed || text) written[id] = {text: passed || text, isDone};
  }
  return {levels: levelsWon(), steps: stepsFinished(), written};
}
