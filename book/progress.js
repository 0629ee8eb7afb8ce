// What this browser knows of a visitor's work. The levels and the editors have stored it.
import {namesAfter, parsed} from "./carry.js";
import {isFinished, isPassed, pass} from "./path.js";
import {FORMERLY} from "./steps.js";

// What a visitor has read under an earlier name stays read.
for (const [name, step] of Object.entries(FORMERLY)) {
  if (isPassed(name)) pass(step, isFinished(name) ? "passed" : "skipped");
}

/** The fewest moves that have won a level; 0 if none have. */
export const movesOf = (level) => Number(parsed("raft-levels")[level]?.best) || 0;

/** For the dataset of an entry_html() of marks.py. A step with a verdict is done when it is won. */
export function isDone({step, level, editor}) {
  if (level) return movesOf(level) > 0;
  return editor ? Boolean(parsed(`write ${step}`).isDone) : isFinished(step);
}

/** Draws each step that is done as a committed entry. */
export function markEntries(isCommitted = isDone) {
  for (const entry of document.querySelectorAll(".entry[data-step]")) {
    const is = entry.classList.toggle("committed", isCommitted(entry.dataset));
    entry.ariaLabel = is ? "Done" : "Open";
  }
}

/** All of it, as learn/path/importing.py reads it. */
export function everything() {
  const written = {};
  for (const name of namesAfter("write ")) {
    const {text, isDone = false, passed = text} = parsed(`write ${name}`);
    if (text) written[name] = {text: isDone ? passed : text, isDone};
  }
  return {levels: Object.keys(parsed("raft-levels")).filter(movesOf),
    steps: namesAfter("path ").filter(isFinished), written};
}
