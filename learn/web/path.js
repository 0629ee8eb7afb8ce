// Navigation along the course's path, its ordered list of steps, for each page of the web site. The
// browser's localStorage records each step that a visitor has left by its "Next" link. Later
// releases must still read these records.

/** Returns the text under a key of localStorage; null if it is absent, or storage is blocked. */
export function stored(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Saves a text in localStorage. Returns false if the storage is blocked or full. */
export function store(key, text) {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** Returns whether the visitor has gone past the step, either finishing or skipping it. */
export const isPassed = (step) => stored(`path ${step}`) !== null;

/**
 * Returns whether the visitor has finished the step. Not for levels or steps with an editor, which
 * save their own state.
 */
export const isFinished = (step) => stored(`path ${step}`) === "passed";

/**
 * Records that the visitor has left a step. `how` is "skipped" if the step is not finished. A step
 * that was finished before stays finished.
 */
export function pass(step, how = "passed") {
  if (!isFinished(step)) store(`path ${step}`, how);
}

/**
 * After the short path ("An evening"), a visitor chooses a way: "whole" for the whole course, or
 * "more" for only its further steps about Raft.
 */
export const chooseWay = (way) => store("way", way);
export const wantsMoreRaft = () => stored("way") === "more";

/**
 * Returns the link for the visitor's way. `next`, of next_of() in learn/path/site.py, leads `from`
 * a step's id to the following step.
 */
export const onWay = (next) => wantsMoreRaft() && next.more || next;

/** Returns a step's counter on the visitor's way, such as "More Raft: 3 of 12". */
export const placeOf = ({place, next}) => onWay(next).place ?? place;

/** Returns a "Next" link for a result of next_of(). A click calls pass() with `how`. */
export function nextLink(next, how = "passed") {
  const {from, title, href} = onWay(next);
  const link = Object.assign(document.createElement("a"),
    {className: "button next", textContent: `Next: ${title}`, href, target: "_top"});
  link.addEventListener("click", () => pass(from, how));
  return link;
}
