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

export const asObject = (value) => value?.constructor === Object ? value : {};

/** Returns the JSON object under a key of localStorage, or an empty object if there is none. */
export function parsed(key) {
  try {
    return asObject(JSON.parse(stored(key)));
  } catch {
    return {};
  }
}

/** Returns whether the visitor has gone past the step, either finishing or skipping it. */
export const isPassed = (step) => stored(`path ${step}`) !== null;

/**
 * Returns whether the visitor has finished the step. Not for levels or steps with an editor, which
 * save their own state.
 */
export const isFinished = (step) => stored(`path ${step}`) === "passed";

/** Returns the fewest moves with which the visitor has won a level; 0 if it is not won. */
export const movesOf = (level) => Number(parsed("raft-levels")[level]?.best) || 0;

/**
 * Returns whether a step is done. Takes a result of marks_of() in learn/path/site.py, where
 * `editor` means an exercise or a hunt.
 */
export function isDone({step, level, editor}) {
  if (level) return movesOf(level) > 0;
  return editor ? Boolean(parsed(`write ${step}`).isDone) : isFinished(step);
}

/**
 * Records that the visitor has left a step. `how` is "skipped" if the step is not finished. A step
 * that was finished before stays finished.
 */
export function recordStep(step, how = "passed") {
  if (!isFinished(step)) store(`path ${step}`, how);
}

/** Forgets that the visitor has skipped the step, if they have. */
export function forgetSkip(step) {
  if (isPassed(step) && !isFinished(step)) localStorage.removeItem(`path ${step}`);
}

/**
 * A "stop" is a place on the path. A step of the evening has two, because a chapter offers it again
 * while it is open. These functions record and return the stop to which the visitor was last led.
 */
export const reach = (stop) => store("stop", stop);
export const lastStop = () => stored("stop");

/** Returns whether the visitor has worked on any step, wherever they have entered the course. */
export function hasBegun() {
  try {
    return Object.keys(localStorage).some((key) => /^(stop$|path |win |write )/.test(key));
  } catch {
    return false;
  }
}

/** Records that the visitor follows a link of onWay(). `how` is as for recordStep(). */
export function follow({from, to}, how = "passed") {
  recordStep(from, how);
  if (to) reach(to);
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
export function onWay(next) {
  if (wantsMoreRaft() && next.more) return next.more;
  const link = next.repeat && isAt(next.repeat) ? next.repeat : next;
  return link.offers?.find(({marks}) => !isDone(marks)) ?? link;
}

/** Returns whether the visitor was led to this repeat of a step, or has just left it. */
const isAt = ({at, to, offers}) => [at, to, ...offers.map((one) => one.to)].includes(lastStop());

/**
 * Records that the visitor is to continue with the step of this link, or its repeat, even if they
 * have skipped it before.
 */
export function stayAt({from, repeat}) {
  forgetSkip(from);
  reach(repeat && isAt(repeat) ? repeat.at : from);
}

/** Returns a step's counter on the visitor's way, such as "More Raft: 3 of 12". */
export const placeOf = ({place, next}) => onWay(next).place ?? place;

/** Returns a "Next" link for a result of next_of(). A click calls follow() with `how`. */
export function nextLink(next, how = "passed") {
  const chosen = onWay(next), {title, href} = chosen;
  const link = Object.assign(document.createElement("a"),
    {className: "button next", textContent: `Next: ${title}`, href, target: "_top"});
  link.addEventListener("click", () => follow(chosen, how));
  return link;
}
