// Reads the visitor's progress from localStorage, where the levels, the editors and path.js store
// it.
import {namesAfter, parsed} from "./carry.js";
import {isFinished, isPassed, pass} from "./path.js";
import {FORMERLY} from "./steps.js";

// Carries the progress of a renamed reading step over to its present name.
for (const [name, step] of Object.entries(FORMERLY)) {
  if (isPassed(name)) pass(step, isFinished(name) ? "passed" : "skipped");
}

/** Returns the fewest moves with which the visitor has won a level; 0 if it is not won. */
export const movesOf = (level) => Number(parsed("raft-levels")[level]?.best) || 0;

/** Returns whether a step is done. Takes the dataset of an entry_html() of markup.py. */
export function isDone({step, level, editor}) {
  if (level) return movesOf(level) > 0;
  return editor ? Boolean(parsed(`write ${step}`).isDone) : isFinished(step);
}

/** Draws each step that is done as a committed entry. */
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
