// Reads the visitor's progress from localStorage, where the levels, the editors and path.js store
// it.
import {namesAfter} from "./carry.js";
import {forgetSkip, isDone, isFinished, isPassed, movesOf, parsed, recordStep} from "./path.js";
import {FORMERLY} from "./steps.js";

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

/** Returns all progress, in the format that learn/path/importing.py reads. */
export function allProgress() {
  const written = {};
  for (const name of namesAfter("write ")) {
    const {text, isDone = false, passed = text} = parsed(`write ${name}`);
    if (text) written[name] = {text: isDone ? passed : text, isDone};
  }
  return {levels: Object.keys(parsed("raft-levels")).filter(movesOf),
    steps: namesAfter("path ").filter(isFinished), written};
}
