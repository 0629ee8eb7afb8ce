// Lays out the waiting messages in the board's ring of nodes, and draws their arrows.
//
// A message takes the free place nearest to the middle of its path, and keeps it. If the ring is
// full, the message is placed below, and the ring scrolls.
import {draw, tag} from "./dom.js";
import {receiverOf} from "./game.js";

/** @typedef {import("./state.js").State} State */

const GAP = 3;  // the least distance between two boxes, in pixels

export const middleOf = ({x, y, width, height}) => ({x: x + width / 2, y: y + height / 2});
const distance = (p, q) => Math.hypot(q.x - p.x, q.y - p.y);
const overlap = (a, b) => a.x < b.x + b.width + GAP && b.x < a.x + a.width + GAP &&
  a.y < b.y + b.height + GAP && b.y < a.y + a.height + GAP;

// Returns the point `far` pixels from `p` towards `q`, and `aside` pixels right of that line.
function towards(p, q, far, aside = 0) {
  const length = distance(p, q) || 1, dx = (q.x - p.x) / length, dy = (q.y - p.y) / length;
  return {x: p.x + dx * far - dy * aside, y: p.y + dy * far + dx * aside};
}

// Yields the candidate places for a box of this size, from the top down. A narrow ring has only
// two columns, because freely placed messages would waste its room.
function* placesIn(room, {width, height}) {
  const columns = room.width < 3 * width ? 2 : 41;
  for (let y = 0; ; y += GAP) {
    for (let column = 0; column < columns; ++column) {
      yield {x: (room.width - width) * column / (columns - 1), y, width, height};
    }
  }
}

// Returns the free place nearest to `target`. `avoided` are the places of the previous state's
// messages. They are a last resort, because a second tap there would hit the new message.
function nearestPlace(room, size, target, taken, avoided) {
  let best = null, lowest = Infinity;
  for (const place of placesIn(room, size)) {
    if (best && place.y + place.height > room.height) break;
    if (taken.some((other) => overlap(place, other))) continue;
    const isAvoided = avoided.some((other) => overlap(place, other));
    const cost = distance(middleOf(place), target) + (isAvoided ? room.width + room.height : 0);
    if (cost < lowest) [best, lowest] = [place, cost];
  }
  return best;
}

const drawLine = (name, p, q, parent) =>
  draw("line", {class: name, x1: p.x, y1: p.y, x2: q.x, y2: q.y}, parent);

// Draws an arrow from a point to the edge of a round box.
function drawArrow(from, box, parent) {
  const tip = towards(middleOf(box), from, box.width / 2 + 2);
  const head = [tip, towards(tip, from, 11, 6), towards(tip, from, 11, -6)];
  drawLine("ahead", from, towards(tip, from, 9), parent);
  draw("polygon", {points: head.map(({x, y}) => `${x},${y}`).join(" ")}, parent);
}

export class Traffic {
  constructor(ring) {
    this.ring = ring;
    this.places = new Map();  // the box of each waiting message, by packet
    this.earlier = new Map();  // the places in the previously shown state
    this.size = "";  // the ring's size when the places were computed
    new ResizeObserver(() => this.s && this.lay()).observe(ring, {box: "border-box"});
  }

  /**
   * `ends` maps nodes and clients to their elements, and `messages` maps packets to theirs.
   * After a win, `stamp` has the `element` that announces it, and the `ids` of nodes to point at.
   * @param {State} s
   */
  show(s, ends, messages, stamp) {
    if (s !== this.s) this.earlier = this.places;
    /** @type {State} */
    this.s = s;
    this.ends = ends;
    this.messages = messages;
    this.stamp = stamp;
    this.ways = draw("svg", {class: "ways", "aria-hidden": "true"}, this.ring);  // the lines
    this.more = tag("b", "", "beyond", this.ring);  // counts the messages below the visible part
    this.lay();
  }

  boxOf(element) {
    const {x, y, width, height} = element.getBoundingClientRect();
    const ring = this.ring.getBoundingClientRect();
    return {x: x - ring.x, y: y - ring.y + this.ring.scrollTop, width, height};
  }

  /** Returns the center of a node or a client. */
  spotOf(end) {
    return middleOf(this.boxOf(this.ends.get(end)));
  }

  /** Places the messages clear of the `seats`, the boxes of the nodes and clients. */
  lay() {
    const room = {width: this.ring.clientWidth, height: this.ring.clientHeight};
    if (!room.width) return;  // The board is hidden.
    if (this.size !== JSON.stringify(room)) this.places = this.earlier = new Map();
    this.size = JSON.stringify(room);
    const seats = [...this.ring.querySelectorAll(".node, .clients")].map((one) => this.boxOf(one));
    const places = new Map([...this.places].filter(([packet]) => this.messages.has(packet)));
    for (const [packet, element] of this.messages) {
      const {message} = packet, size = {width: element.offsetWidth, height: element.offsetHeight};
      const from = this.spotOf(message.from), to = this.spotOf(receiverOf(this.s, message));
      const target = towards(from, to, 0.55 * distance(from, to), size.height / 2);
      const place = places.get(packet) ??
        nearestPlace(room, size, target, [...seats, ...places.values()],
          [...this.earlier.values()]);
      const {x, y} = middleOf(place), angle = Math.atan2(to.y - y, to.x - x);
      places.set(packet, place);
      element.style.cssText = `left: ${place.x}px; top: ${place.y}px; --angle: ${angle}rad`;
    }
    const below = [...places.values()].filter(({y, height}) => y + height > room.height).length;
    this.more.textContent = below ? `↓ ${below} more` : "";
    this.places = places;
    this.drawWays();
  }

  drawWays() {
    const {s, ways, stamp} = this;
    ways.replaceChildren();
    for (const a of s.nodes) {
      for (const b of s.nodes.slice(a.id)) {
        const isGone = a.role === "down" || b.role === "down";
        drawLine(isGone ? "link gone" : "link", this.spotOf(a.id), this.spotOf(b.id), ways);
      }
    }
    this.arrows = new Map();
    for (const [packet, place] of this.places) {
      const {message} = packet, colorClass = this.messages.get(packet).classList[1] ?? "";
      const arrow = draw("g", {class: `arrow ${colorClass}`}, ways);
      drawLine("trail", this.spotOf(message.from), middleOf(place), arrow);
      drawArrow(middleOf(place), this.boxOf(this.ends.get(receiverOf(s, message))), arrow);
      this.arrows.set(packet, arrow);
    }
    for (const id of stamp ? stamp.ids : []) {
      const from = middleOf(this.boxOf(stamp.element));
      drawArrow(from, this.boxOf(this.ends.get(id)), draw("g", {class: "proof"}, ways));
    }
  }
}
