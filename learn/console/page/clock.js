// The playback clock: the moment that the picture (the animation) shows, and the cluster's
// state at that moment. The cluster keeps running while the picture is paused or rewound.
import {isBusy} from "./questions.js";
import {CHECKPOINT_STEP, add, countPast, checkpointBefore, realTimeAfter, recording,
  setPace, shownMs} from "./recording.js";
import {change, emptyState} from "./state.js";

const PASSED_MS_MAX = 250;  // One frame counts as at most this long.
const DELAY_MS = 200;  // The time that events may need to reach the page.

export const view = {
  state: emptyState(),
  at: 0,  // The display time that is shown.
  isLive: true,  // The picture follows the newest events.
  isPaused: false,
  // The page has just opened, and is still loading earlier events.
  catchesUp: true,
  isSaved: false,  // A saved recording: there is no cluster.
  // At the last poll: the cluster's time in ms, performance.now(), and the cluster's speed.
  heard: {now: 0, at: 0, speed: 1},
};

let shown = 0;  // How many moments have been applied to view.state.
let first = null;  // recording.moments[0] at the last go(). It changes when moments are dropped.
let onEvent = /** @type {(event: any) => void} */ (() => {});

/** Calls `listener` for each event that the picture plays, but not for those that it skips. */
export const listenToEvents = (listener) => { onEvent = listener; };

/** The real time, in ms since the first event. */
export const realNow = () => view.isSaved
  ? recording.moments[recording.moments.length - 1]?.t || 1
  : view.heard.now - recording.origin +
    (performance.now() - view.heard.at - DELAY_MS) * view.heard.speed;

/** Returns the latest display time that the picture can show. */
export function end() {
  const {moments} = recording;
  const last = moments[moments.length - 1];
  if (!last) return 0;
  return view.isSaved ? last.d
    : last.d + shownMs(last.t, Math.max(last.t, realNow()), last.lost);
}

/** Adds an event of the cluster to the recording. */
export function record(event) {
  const {moments} = recording;
  const last = moments[moments.length - 1];
  add(event, view.isLive && !view.catchesUp ? (last?.d || 0) - view.at : 0);
}

/** Shows the display time `to`. */
export function go(to) {
  const {moments} = recording;
  view.at = to;
  const target = countPast(moments, (moment) => moment.d <= to);
  const isForgotten = first !== null && first !== moments[0];
  if (isForgotten || target < shown || target > shown + 3 * CHECKPOINT_STEP) {
    const kept = checkpointBefore(target);
    view.state = kept.state;
    shown = kept.number;
  }
  first = moments[0] || null;
  while (shown < target) {
    const {event, t, d} = moments[shown++];
    change(view.state, event, t);
    if (to - d < PASSED_MS_MAX) onEvent(event);
  }
}

/** The real time of the moment in the picture. */
export function realAt() {
  const moment = recording.moments[shown - 1], next = recording.moments[shown];
  if (!moment) return 0;
  const passed = view.at - moment.d;
  if (!next) return realTimeAfter(moment, passed);
  const part = next.d > moment.d ? passed / (next.d - moment.d) : 0;
  return moment.t + (next.t - moment.t) * part;
}

/** How many events have happened after the moment in the picture. */
export const eventsLater = () => recording.moments.length - shown;

/** Advances the picture by one frame, which took `passedMs`. */
export function advance(passedMs) {
  const latest = end(), behind = latest - view.at;
  const passed = Math.min(passedMs, PASSED_MS_MAX);
  let to = view.at;
  if (view.isLive) {
    // A picture that lags by over 2.5 s speeds up. Beyond `longest`, it skips ahead.
    const longest = isBusy(recording.last, realNow()) ? 1000 : 15000;
    to = behind > longest ? latest - 300
      : Math.min(latest,
        view.at + passed * (1 + Math.max(0, behind - 2500) / 2500));
  } else if (!view.isPaused) {
    to = Math.min(latest, view.at + passed);
    if (to >= latest && !view.isSaved) view.isLive = true;
  }
  go(Math.max(to, 0));
}

/**
 * Leaves the live view for the display time `moment`, or the nearest one that is still
 * recorded. Pauses there if `pauses`.
 */
export function jumpTo(moment, pauses = true) {
  view.isLive = false;
  view.isPaused = pauses;
  go(Math.max(recording.moments[0]?.d || 0, Math.min(moment, end())));
}

/** Returns to the live view. */
export function followLive() {
  view.isLive = true;
  view.isPaused = false;
  if (end() - view.at > 1500) go(end() - 200);
}

/** Shows messages at another pace, and stays at the same moment. */
export function changePace(pace) {
  const moment = recording.moments[shown - 1];
  setPace(pace);
  view.at = moment ? moment.d : 0;
}
