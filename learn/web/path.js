// The way from one step of the path to the next, in each page of the site. The browser
// remembers the steps that a learner has left by their "Next". Later releases read that.

/** What the browser keeps under a key; null if it keeps nothing. */
export function stored(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Keeps a text, unless the browser's store is blocked or full. Links lead on all the same. */
export function store(key, text) {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

export const isPassed = (step) => stored(`path ${step}`) !== null;

/** Whether a step is done that has no editor, and is no level. */
export const isFinished = (step) => stored(`path ${step}`) === "passed";

/** `how` is "skipped" for a step that is still open. One that is done stays so. */
export function pass(step, how = "passed") {
  if (!isFinished(step)) store(`path ${step}`, how);
}

/** After the evening, a visitor follows the "whole" course, or only its "more" of Raft. */
export const chooseWay = (way) => store("way", way);
export const wantsMoreRaft = () => stored("way") === "more";

/** What next_of() of learn/path/site.py has made, for the way that this visitor has chosen. */
export const onWay = (next) => wantsMoreRaft() && next.more || next;

/** A step's counter. The shorter way counts only its own steps. */
export const placeOf = ({place, next}) => onWay(next).place ?? place;

/** A link for what next_of() has made. `how` is as for pass(). */
export function nextLink(next, how = "passed") {
  const {from, title, href} = onWay(next);
  const link = Object.assign(document.createElement("a"),
    {className: "button next", textContent: `Next: ${title}`, href, target: "_top"});
  link.addEventListener("click", () => pass(from, how));
  return link;
}
