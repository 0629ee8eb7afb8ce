// Records all events, with two times for each, both in ms since the first event: the real
// time `t`, and the display time `d`, at which the picture (the animation) shows it.
//
// A message takes half a millisecond, and an election five: too fast to see. So d follows t,
// with two exceptions:
//
// - A message flies for a while, and nothing that it has caused is shown before
//   it has arrived.
// - Shortly after a leader is lost, the picture runs slower, so that the timers
//   can be seen filling.
//
// state.js and common/trace/trace.h list the kinds of events.
import {notesOn} from "./notes.js";
import {isBusy, leadershipOf} from "./questions.js";
import {change, cluster, copyOf, emptyState} from "./state.js";
import {label} from "./words.js";

/**
 * @typedef {{event: any, t: number, d: number, lost: number, flight?: Flight}}
 *   Moment  An event with its times. `lost` is the real time at which the leader was
 *   lost, or LONG_AGO once it has been replaced.
 *
 * @typedef {{
 *   from: number, to: number, text: string, kind: string, isHidden: boolean,
 *   start: Moment, end?: Moment, isLost?: boolean
 * }} Flight  A message on its way.
 */

export const FLIGHT_MS = 650;
const SLOW_FOR_MS = 450;  // The picture is slowed for this real time after a leader is lost.
const SLOWNESS = {0: 1, 1: 7, 3: 20};  // The factor by which it is slowed, by pace.
const EVENTS_MAX = 120000;
export const CHECKPOINT_STEP = 200;  // The number of events between two checkpoints.
const IN_FLIGHT_MAX = 3000;  // Limits the size of `inFlight`.
const NOTES_MAX = 2000;
const LONG_AGO = -1e9;

export const recording = {
  moments: /** @type {Moment[]} */ ([]),
  flights: /** @type {Flight[]} */ ([]),
  notes: /** @type {(import("./notes.js").Note & {at: Moment})[]} */ ([]),
  terms: /** @type {{at: Moment, term: number, leader?: number}[]} */ ([]),
  last: emptyState(),  // The state after all events.
  origin: 0,  // The time of the first event, in ms.
  pace: 1,  // How slowly messages fly: 0 (in real time), 1 or 3.
};

let checkpoints = [];  // The state at regular intervals, which makes seeking fast.
const inFlight = new Map();  // The messages that were sent, but not yet received or dropped.

// Records the next event. `behindMs` is the picture's lag: the larger it is, the faster
// messages fly.
/** @type {(event: any, behindMs: number) => void} */
export function add(event, behindMs) {
  const {moments} = recording;
  if (!event.time_us) return;
  if (!moments.length) recording.origin = event.time_us / 1000;
  const previous = moments[moments.length - 1];
  const t = Math.max(event.time_us / 1000 - recording.origin, previous?.t || 0);
  const moment = /** @type {Moment} */ ({event, t, d: 0, lost: LONG_AGO});
  if (moments.length % CHECKPOINT_STEP === 0) checkpoints.push(copyOf(recording.last));
  const before = copyOf(recording.last);
  findFlight(moment, before);
  change(recording.last, event, t);
  moment.lost = leaderLostAt(moment, before);
  place(moment, previous, Math.min(1, Math.max(0.1, 1.2 - behindMs / 8000)));
  moments.push(moment);
  note(moment, before);
  if (moments.length > EVENTS_MAX) forget();
}

// Updates and returns the time at which the leader was lost: see Moment.
function leaderLostAt({event, t}, before) {
  const was = before.nodes[event.node], state = recording.last;
  const isLost = was?.role === "leader" && was.process === "running" &&
    (event.event === "process" || event.event === "faults");
  if (isLost) state.leaderLost = t;
  else if (event.event === "role" && event.role === "leader") {
    state.leaderLost = LONG_AGO;
  }
  return state.leaderLost;
}

// Starts a Flight for a send, and ends it at its receive or drop. In a stage without RPCs, a
// receive does not name its send, so it matches the oldest send with the same contents.
function findFlight(moment, before) {
  const {event} = moment;
  if (!event.type || !/^(send|receive|drop)$/.test(event.event)) return;
  const [from, to] = event.from ? [event.from, event.node]
    : [event.node, event.to];
  const isSend = event.event === "send", isDrop = event.event === "drop";
  // A receive repeats its send's Lamport clock as `sent`.
  const clock = isSend && cluster.info.has.rpcs ? event.clock : event.sent;
  const key = `${from}>${to}:${clock ?? contentsOf(event)}`;
  const isHidden = isBusy(before, moment.t);  // Under load, messages are not animated.
  if (isSend) {
    const flight = {from, to, start: moment, isHidden,
      ...label(event, before, moment.t)};
    if (!flight.text) return;
    recording.flights.push(flight);
    inFlight.set(key, [...inFlight.get(key) || [], flight]);
    if (inFlight.size > IN_FLIGHT_MAX) inFlight.delete(inFlight.keys().next().value);
    return;
  }
  const flight = inFlight.get(key)?.shift();
  if (inFlight.get(key)?.length === 0) inFlight.delete(key);
  if (flight) {
    moment.flight = flight;
    flight.end = moment;
    flight.isLost = isDrop;
  } else if (isDrop && !event.from && label(event, before, moment.t).text) {
    recording.flights.push({from, to, start: moment, end: moment, isLost: true,
      isHidden, ...label(event, before, moment.t)});
  }
}

// Returns the fields of a message that its send and its receive share, as JSON.
function contentsOf(event) {
  const {event: _, node: __, time_us: ___, clock: ____, from, to, ...rest} =
    event;
  return JSON.stringify(rest);
}

// Sets the moment's display time. `ease`, at most 1, scales the time of a flight.
function place(moment, previous, ease) {
  moment.d = previous
    ? previous.d + shownMs(previous.t, moment.t, previous.lost) : 0;
  const {flight} = moment;
  if (!flight || flight.isHidden) return;
  const least = FLIGHT_MS * recording.pace * ease;
  moment.d = Math.max(moment.d, flight.start.d + least);
}

/**
 * Returns the display time that passes between two real times, if a leader was lost at `lost`.
 */
export function shownMs(from, to, lost) {
  const slow = Math.min(to, lost + SLOW_FOR_MS) - Math.max(from, lost);
  return to - from + Math.max(0, slow) * (SLOWNESS[recording.pace] - 1);
}

// The inverse of shownMs(): returns the real time at `passed` ms of display time after a moment.
/** @type {(moment: Moment, passed: number) => number} */
export function realTimeAfter(moment, passed) {
  const slow = Math.max(0, moment.lost + SLOW_FOR_MS - moment.t);
  const factor = SLOWNESS[recording.pace];
  return moment.t + (passed < slow * factor ? passed / factor
    : passed - slow * (factor - 1));
}

/** Shows messages at another pace, in the whole recording. */
export function setPace(pace) {
  recording.pace = pace;
  recording.moments.forEach((moment, i) =>
    place(moment, recording.moments[i - 1], 1));
}

// Records the event's notes, and any change of the term or the leader.
function note(moment, before) {
  const {notes, terms, last} = recording;
  for (const one of notesOn(moment.event, before, last)) {
    // A series of snapshots is one note.
    const previous = notes[notes.length - 1];
    if (one.flag === "snapshot" && previous?.flag === one.flag) notes.pop();
    notes.push({...one, at: moment});
  }
  if (!/^(cluster|process|start|term|role)$/.test(moment.event.event)) return;
  const now = leadershipOf(last), latest = terms[terms.length - 1];
  if (latest?.term !== now.term || latest.leader !== now.leader) {
    terms.push({...now, at: moment});
  }
}

// Drops the oldest third of the moments.
function forget() {
  const cut = Math.floor(EVENTS_MAX / 3 / CHECKPOINT_STEP) * CHECKPOINT_STEP;
  const end = recording.moments[cut].d;
  recording.moments = recording.moments.slice(cut);
  checkpoints = checkpoints.slice(cut / CHECKPOINT_STEP);
  recording.flights = recording.flights.filter((one) => one.start.d >= end);
  // A list of what happened may go further back than the picture.
  recording.notes = recording.notes.slice(-NOTES_MAX);
  recording.terms = recording.terms.slice(-NOTES_MAX);
}

// Returns how many items at the start of a sorted list satisfy `isPast`, by binary search.
/** @type {<T>(items: T[], isPast: (item: T) => boolean) => number} */
export function countPast(items, isPast) {
  let low = 0, high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isPast(items[middle])) low = middle + 1; else high = middle;
  }
  return low;
}

/**
 * Returns a copy of the last checkpoint up to the moment with this index, and the index of
 * the checkpoint's own moment.
 */
export function checkpointBefore(number) {
  const place = Math.min(checkpoints.length - 1, Math.floor(number / CHECKPOINT_STEP));
  return place < 0 ? {state: emptyState(), number: 0}
    : {state: copyOf(checkpoints[place]), number: place * CHECKPOINT_STEP};
}
