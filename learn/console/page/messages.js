// Draws the messages that fly between nodes: a heartbeat as a dot, and others with a label.
import {view} from "./clock.js";
import {$, draw} from "./dom.js";
import {layout} from "./layout.js";
import {ring} from "./picture.js";
import {isBusy} from "./questions.js";
import {FLIGHT_MS, countPast, recording} from "./recording.js";
import {shortened} from "./words.js";

/** @typedef {import("./recording.js").Flight} Flight */

const SHOWN_MAX = 40;
const BEAT_MS = 1000;

// With reduced motion, a message stands still in the middle of its path.
const isStill = matchMedia("(prefers-reduced-motion: reduce)");

let pool = [];  // The SVG elements of messages, which are reused.
let ways = {};  // The path of each link, by "FROM-TO".
let beats = new Map();  // The heartbeat dot of each link, by "FROM-TO".

/** How many messages are in the picture. */
export let flying = 0;

/** Forgets all elements. Call it after the picture's layout has changed. */
export function clearMessages() {
  pool = [];
  ways = {};
  beats = new Map();
}

// The selected message, and the display time at which it was selected.
let chosen = {at: -1, flight: /** @type {Flight | undefined} */ (undefined)};

/** Selects a message, for as long as the picture stays at this moment. */
export const choose = (flight) => { chosen = {at: view.at, flight}; };

export const chosenFlight = () => chosen.at === view.at ? chosen.flight : undefined;

/**
 * Calls `listener` for a click on a message or near it, because a moving message is hard
 * to hit, above all with a finger.
 * @param {(flight: Flight) => void} listener
 */
export function listenToMessages(listener) {
  const box = $("picture");
  let touched = /** @type {Flight | undefined} */ (undefined);
  box.addEventListener("pointerdown", ({target, clientX, clientY}) => {
    const {left, top} = box.getBoundingClientRect();
    const far = ({spot: {x, y}, width}) => Math.max(
      Math.abs(clientX - left - x) - width / 2, Math.abs(clientY - top - y) - 11);
    const [nearest] = target.closest(".node") ? []
      : pool.filter((one) => one.spot).sort((a, b) => far(a) - far(b));
    touched = nearest && far(nearest) < 40 ? nearest.flight : undefined;
    if (touched || target.closest(".node")) return;
    touched = [...beats.values()].find(({isFlying, spot}) => isFlying &&
      Math.hypot(clientX - left - spot.x, clientY - top - spot.y) < 24)?.flight;
  });
  box.addEventListener("click", () => touched && listener(touched));
}

const way = (from, to) => ways[`${from}-${to}`] ||= layout.wayOf(from, to);

/** Returns the index in recording.flights of the last message that was sent by now. */
export const lastFlight = () =>
  countPast(recording.flights, (flight) => flight.start.d <= view.at) - 1;

// Yields the selected message, so that it gets its place first, and then the newest ones.
function* flightsToDraw() {
  const {flights} = recording, mine = chosenFlight(), from = lastFlight();
  if (mine?.text) yield mine;  // A heartbeat has no text: drawBeats() draws it.
  for (let i = from; i >= 0 && i > from - 300; i--) {
    if (view.at - flights[i].start.d > 15000) return;
    if (flights[i] !== mine) yield flights[i];
  }
}

// Draws none while a node is under load.
/** @param {number} t  The real time, in ms. */
export function drawMessages(t) {
  const taken = [], lost = new Set();
  let used = 0;
  for (const flight of isBusy(view.state, t) ? [] : flightsToDraw()) {
    if (used === SHOWN_MAX) break;
    const part = partOf(flight);
    if (part === undefined) continue;
    // A node that is cut off keeps retrying, so each link shows only its latest lost message.
    if (flight.isLost) {
      const link = `${flight.from}-${flight.to}`;
      if (lost.has(link)) continue;
      lost.add(link);
    }
    drawMessage(pool[used] ||= ring.newMessage(), flight, part, taken);
    used++;
  }
  flying = used;
  for (const message of pool.slice(used)) {
    if (message.key) message.g.setAttribute("transform", "translate(-999 0)");
    message.key = "";
    message.spot = undefined;
  }
}

// Returns the fraction of its path that a message has flown, or undefined if it is not visible.
function partOf(flight) {
  const {from, to, start, end, isLost, isHidden} = flight;
  if (isHidden || !layout.spots[from] || !layout.spots[to]) return undefined;
  const age = view.at - start.d;
  const least = recording.pace ? 250 : FLIGHT_MS;
  const length = end ? Math.max(least, end.d - start.d) : FLIGHT_MS * 4;
  if (age > length + (isLost ? 500 : 0) || !end && age > 2500) return undefined;
  const part = isStill.matches ? 0.5 : Math.min(1, age / length);
  return isLost ? Math.min(part, 0.5) : part;
}

function drawMessage(message, flight, part, taken) {
  const isLost = flight.isLost && (part >= 0.5 || flight.end === flight.start);
  const words = layout.isTight ? shortened(flight.text) : flight.text;
  const text = !isLost ? words : layout.isSmall ? "✕" : `✕ ${words}`;
  const kind = (isLost ? "lost" : flight.kind) + (flight === chosenFlight() ? " chosen" : "");
  if (message.flight !== flight) message.g.dataset.type = flight.start.event.type;
  message.flight = flight;
  ring.drawMessage(message, {text, kind, way: way(flight.from, flight.to), part}, taken);
}

/** Starts a dot if the event is an AppendEntries that arrives. A link has at most one dot. */
export function beat(event) {
  const {from, node: to} = event;
  const isBeat = event.event === "again" ||
    event.event === "receive" && event.type === "append_entries";
  if (!isBeat || isStill.matches || !ring.layers.beats) return;
  if (!layout.spots[from] || !layout.spots[to]) return;
  const key = `${from}-${to}`;
  if (!beats.has(key)) {
    beats.set(key, {from, to, start: -1e9, isFlying: false, spot: {x: 0, y: 0},
      flight: {from, to, text: "", start: {event: {type: "append_entries"}}},
      dot: draw("circle", {class: "beat", r: layout.isSmall ? 3 : 4}, ring.layers.beats)});
  }
  const one = beats.get(key);
  if (Math.abs(view.at - one.start) > 2000) one.start = view.at;
}

export function drawBeats() {
  for (const one of beats.values()) {
    const part = (view.at - one.start) / BEAT_MS;
    const isFlying = part >= 0 && part <= 1;
    if (!isFlying && !one.isFlying) continue;
    one.isFlying = isFlying;
    one.dot.classList.toggle("flies", isFlying);
    const {x, y} = one.spot = way(one.from, one.to).at(Math.min(part, 1));
    one.dot.style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;
  }
}
