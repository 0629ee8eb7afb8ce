// Navigation along the course's path, its ordered list of steps, for each page of the web site.
// kept.js records each step that a visitor has left by its "Next" link.
import {forgetSkip, isFinished, keepPlace, keptCode, keptPlace, movesOf,
  recordStep} from "./kept.js";

/**
 * Returns whether a step is done. Takes a result of marks_of() in learn/path/site.py, where
 * `editor` means an exercise or a hunt.
 */
export function isDone({step, level, editor}) {
  if (level) return movesOf(level) > 0;
  return editor ? keptCode(step).isDone : isFinished(step);
}

/**
 * A "stop" is a place on the path. A step of the evening has two, because a chapter offers it again
 * while it is open. These functions record and return the stop to which the visitor was last led.
 */
export const reach = (stop) => keepPlace("stop", stop);
export const lastStop = () => keptPlace().stop;

/** Records that the visitor follows a link of onWay(). `how` is as for recordStep(). */
export function follow({from, to}, how = "passed") {
  recordStep(from, how);
  if (to) reach(to);
}

/**
 * After the short path ("An evening"), a visitor chooses a way: "whole" for the whole course, or
 * "more" for only its further steps about Raft.
 */
export const chooseWay = (way) => keepPlace("way", way);
export const wantsMoreRaft = () => keptPlace().way === "more";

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
