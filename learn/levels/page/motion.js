// Animates a move on a board that has already drawn the state after it: messages fly into their
// nodes, changed values pop up, and the responses fly out.
//
// Only inert copies, the "ghosts", fly. Each real button is in its place at once, so the player
// never waits for an animation.
import {tag} from "./dom.js";
import {play, receiverOf} from "./game.js";
import {isSameEntry} from "./goals.js";
import {middleOf} from "./traffic.js";
import {buttonText, entryText, messageText, colorClassOf} from "./words.js";

/** @typedef {import("./state.js").State} State */
/** @typedef {import("./board.js").Board} Board */

const HOP_MS = 340;  // The flight time of one message.
const HOPS_MAX = 4;  // A longer chain of messages is played faster.
const isStill = matchMedia("(prefers-reduced-motion: reduce)");

function fly(ring, {text, colorClass = ""}, {x, y}, frames, timing) {
  const ghost = tag("b", text, `ghost ${colorClass}`, ring);
  ghost.setAttribute("aria-hidden", "true");
  ghost.style.cssText = `left: ${x}px; top: ${y}px`;
  ghost.animate(frames, {easing: "ease-in-out", ...timing}).onfinish = () => ghost.remove();
}

const travel = (ring, words, from, to, timing) => fly(ring, words, from,
  {opacity: [1, 1], transform: ["none", `translate(${to.x - from.x}px, ${to.y - from.y}px)`]},
  timing);

const fall = (ring, text, from, delay) => fly(ring, {text, colorClass: "lost"}, from,
  {opacity: [1, 1, 0], transform: ["none", "translateY(60px) rotate(25deg)"]},
  {delay, duration: 2 * HOP_MS});

const fadeIn = (element, delay) =>
  element.animate([{opacity: 0.15, offset: 0}], {delay, duration: 120, fill: "backwards"});

const wordsOf = (message) => ({text: messageText(message), colorClass: colorClassOf(message)});

// Returns the messages that the move has both sent and delivered, by playing it again.
/** @param {State} s */
function passedIn({before, move, flight}) {
  const sent = [];
  function step(node, ...input) {
    const result = before.servers.step(node, ...input);
    sent.push(...result.sent);
    return result;
  }
  play({...before, servers: {step}}, move);
  return sent.filter((message) => !flight.some((packet) => packet.message === message));
}

// Returns a trip for each message that arrived during the move. `hop` counts the trips before it.
/** @param {State} s */
function tripsOf(s) {
  const {before, move: {verb, id, packet}} = s, hops = {};
  const call = s.past.calls.find((one, i) => one !== before.past.calls[i]);
  const gone = verb === "drop" ? [] : before.flight.filter((one) => !s.flight.includes(one));
  const trips = [...gone, ...passedIn(s).map((message) => ({message}))].map((one) => {
    const {message} = one, words = wordsOf(message);
    const isRoutine = !packet && (message.kind === "result" || message.entries?.length === 0);
    return {words: isRoutine ? {...words, text: ""} : words, packet: one,
      from: message.from, to: receiverOf(s, message)};
  });
  const isCall = ["write", "read", "retry"].includes(verb);
  const request = isCall ? [{words: {text: verb}, packet: null, from: call.client, to: id}] : [];
  return [...request, ...trips].map((trip) => {
    const hop = hops[trip.from] ?? 0;
    hops[trip.to] = Math.max(hops[trip.to] ?? 0, hop + 1);
    return {...trip, hop};
  });
}

// Animates the trips. Returns when each node or client gets its last message, in ms.
/** @param {Board} board */
function showTrips({s, ring, traffic}) {
  const trips = tripsOf(s), {verb, id, packet} = s.move, arrivals = {};
  const duration = HOP_MS * Math.min(1, HOPS_MAX / Math.max(1, ...trips.map(({hop}) => hop + 1)));
  for (const trip of trips) {
    const place = traffic.earlier.get(trip.packet), delay = trip.hop * duration;
    const from = place ? middleOf(place) : traffic.spotOf(trip.from);
    travel(ring, trip.words, from, traffic.spotOf(trip.to), {delay, duration});
    arrivals[trip.to] = Math.max(arrivals[trip.to] ?? 0, delay + duration);
  }
  if (verb === "drop" && traffic.earlier.has(packet)) {
    fall(ring, messageText(packet.message), middleOf(traffic.earlier.get(packet)), 0);
  }
  if (id && !trips.length) {
    fly(ring, {text: buttonText(s, verb), colorClass: "no"}, traffic.spotOf(id),
      {opacity: [1, 1, 0], scale: [0.6, 1.5]}, {duration: 2 * HOP_MS});
  }
  return arrivals;
}

// Flies each message that is new on the board to its place, from the node `endOf(message)`.
function showNew({ring, traffic}, endOf, arrivals) {
  for (const [packet, element] of traffic.messages) {
    if (traffic.earlier.has(packet)) continue;
    const end = endOf(packet.message), delay = arrivals[end] ?? 0;
    travel(ring, wordsOf(packet.message), traffic.spotOf(end), middleOf(traffic.places.get(packet)),
      {delay, duration: HOP_MS});
    for (const one of [element, traffic.arrows.get(packet)]) fadeIn(one, delay + HOP_MS - 60);
  }
}

/** @param {Board} board */
function showChanges({s, ring, logs}, arrivals) {
  for (const end of [...s.nodes.map(({id}) => id), ..."ABC"]) {
    for (const one of ring.parentNode.querySelectorAll(`.at-${end} .changed`)) {
      one.animate([{opacity: 0, offset: 0}, {opacity: 1, scale: 1.2, offset: 0.3}],
        {delay: arrivals[end] ?? 0, duration: HOP_MS, fill: "backwards"});
    }
  }
  for (const {id, log = []} of s.before.nodes) {
    for (const entry of log.filter((one, i) => !isSameEntry(one, s.nodes[id - 1].log[i]))) {
      const cell = logs.querySelector(`.at-${id} [data-index="${entry.index}"]`);
      if (cell) fall(cell, entryText(entry), {x: cell.offsetWidth / 2, y: 10}, arrivals[id] ?? 0);
    }
  }
}

/**
 * Shows the move that has led to the board's state.
 * @param {Board} board
 */
export function showMove(board) {
  if (isStill.matches) return;
  const arrivals = showTrips(board), delay = Math.max(0, ...Object.values(arrivals)) + HOP_MS;
  showNew(board, ({from}) => from, arrivals);
  showChanges(board, arrivals);
  for (const one of board.ring.parentNode.querySelectorAll(".stamp, .proof, mark")) {
    one.animate([{opacity: 0, scale: one.matches(".stamp") ? 1.5 : 1, offset: 0}],
      {delay, duration: 200, easing: "ease-in", fill: "backwards"});
  }
}

/**
 * Shows that a move was taken back: its message returns from its receiver.
 * @param {Board} board
 */
export function showUndo(board) {
  if (!isStill.matches) showNew(board, (message) => receiverOf(board.s, message), {});
}
