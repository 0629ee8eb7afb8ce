// Shows a cluster of the playground's reports in the console's drawing, ring.js, and lets messages
// fly in it. Only a node's `id`, `role` and `term` matter here.
//
// A "target" is what a visitor can pick: [id] for a node, and [a, b] for a link.
import {draw} from "./dom.js";
import {Layout} from "./layout.js";
import {Ring} from "./ring.js";

const DEAD_ROLES = ["down", "crashed", "stopped"];
// How far a message gets on its way, by its fate.
const REACH = {"arrived": 0.9, "lost": 0.5, "under way": 0.4};

export const isCut = ({cuts}, from, to) => cuts.some((one) => one.from === from && one.to === to);

/** Explains those labels of these messages that are no plain words. */
export function legendOf(messages) {
  const entries = messages.find(({label}) => label.startsWith("#"))?.label;
  const noun = entries?.includes("-") ? "entries" : "entry";
  return [
    entries && `${entries}: sends ${noun} ${entries.slice(1).replace("-", " to ")}`,
    messages.some(({label}) => label === "yes" || label === "no") && "yes, no: responses",
    messages.some(({fate}) => fate === "lost") && "✕: lost"].filter(Boolean).join(" · ");
}

export class Picture {
  #ring;
  #cluster = null;
  #flights = [];  // Each has a `message` of a report, and its `progress` up to 1.
  #targets = new Map();  // by element
  #onPick = null;

  /** Appends the picture to `parent`. */
  constructor(parent) {
    this.box = draw("svg", {class: "picture", role: "img", "aria-label": "The cluster"}, parent);
    this.#ring = new Ring(this.box, Object.assign(new Layout(), {isSnug: true}));
    new ResizeObserver(() => this.#cluster && this.draw(this.#cluster)).observe(this.box);
  }

  /** Turns the nodes and links into buttons. `onPick` gets the target, and its element. */
  listen(onPick) {
    this.#onPick = onPick;
    this.box.setAttribute("role", "group");
    this.box.onclick = ({target}) => this.#pick(target.closest(".node, .wire"));
    this.box.onkeydown = (event) => this.#press(event);
    this.#makeButtons();
  }

  draw(cluster) {
    this.#cluster = cluster;
    const ids = cluster.nodes.map(({id}) => id), ring = this.#ring;
    // Nodes 1 to N stand evenly. After a gap in the ids, the others take the room that is left.
    const size = ids.filter((id, i) => id === i + 1).length;
    if (ring.place(ids, size)) this.#addWires();
    if (`${Object.keys(ring.discs)}` !== `${ids}`) return;  // A hidden picture has no layout.
    for (const {id, role, term} of cluster.nodes) {
      const kind = DEAD_ROLES.includes(role) ? "killed" : role.replace("pre-", "");
      const hasTerm = cluster.has_elections;
      ring.drawNode(id, kind, hasTerm ? term : 0, [hasTerm ? `${role} · t${term}` : role]);
    }
    for (const link of ring.links) this.#drawLink(link);
    this.#drawMessages();
  }

  /** Adds messages at their senders. Each takes the place of an earlier one on the same way. */
  send(messages) {
    const isReplaced = ({message: {from, to}}) =>
      messages.some((one) => one.from === from && one.to === to);
    this.#flights = [...this.#flights.filter((one) => !isReplaced(one)),
      ...messages.map((message) => ({message, progress: 0}))];
    this.#forgetMessageElements();
  }

  /** Moves the messages that still fly. With a `progress` of 1, they stay at their ends. */
  advance(progress) {
    for (const flight of this.#flights) flight.progress = Math.max(flight.progress, progress);
    this.#drawMessages();
  }

  clearMessages() {
    this.#flights = [];
    this.#forgetMessageElements();
  }

  #forgetMessageElements() {
    this.#ring.layers.messages?.replaceChildren();
    for (const flight of this.#flights) flight.drawn = null;
  }

  #drawMessages() {
    const ring = this.#ring, {layout} = ring, taken = [];
    // The newest messages get their places first.
    for (const flight of [...this.#flights].reverse()) {
      const {message: {from, to, label, fate}, progress} = flight;
      if (!layout.spots[from] || !layout.spots[to]) continue;
      const isLost = fate === "lost" && progress >= REACH.lost;
      const text = isLost ? `✕ ${label}` : fate === "under way" ? `${label} …` : label;
      const kind = isLost ? "lost" : label === "yes" || label === "no" ? label : "";
      flight.drawn ??= {elements: ring.newMessage(), way: layout.wayOf(from, to)};
      const {elements, way} = flight.drawn, part = Math.min(progress, REACH[fate]);
      ring.drawMessage(elements, {text, kind, way, part}, taken);
    }
  }

  // A link's "wire" holds the marks of its cuts, and a line that is wide enough for a finger.
  #addWires() {
    const {links, layers, layout: {spots}} = this.#ring;
    for (const link of links) {
      const [p, q] = [spots[link.a], spots[link.b]];
      link.wire = draw("g", {class: "wire"}, layers.links);
      draw("line", {class: "reach", x1: p.x, y1: p.y, x2: q.x, y2: q.y}, link.wire);
      link.marks = draw("g", {}, link.wire);
    }
    this.#forgetMessageElements();
    if (this.#onPick) this.#makeButtons();
  }

  #drawLink({a, b, line, marks}) {
    const cluster = this.#cluster;
    const cuts = [[a, b], [b, a]].filter(([from, to]) => isCut(cluster, from, to));
    const isGone = cluster.nodes.some(({id, role}) =>
      (id === a || id === b) && DEAD_ROLES.includes(role));
    line.setAttribute("class", `link ${cuts.length === 2 ? "cut" : isGone ? "gone" : ""}`);
    marks.replaceChildren();
    if (cuts.length === 1) this.#drawOneWayCut(cuts[0][0], cuts[0][1], marks);
  }

  // Draws the direction that is cut as a crossed-out arrow beside the link, and puts an arrowhead
  // on the link for the direction that works. Within `g`, the x axis points to the receiver.
  #drawOneWayCut(from, to, marks) {
    const {[from]: p, [to]: q} = this.#ring.layout.spots;
    const degrees = Math.atan2(q.y - p.y, q.x - p.x) * 180 / Math.PI;
    const g = draw("g", {class: "one-way",
      transform: `translate(${(p.x + q.x) / 2} ${(p.y + q.y) / 2}) rotate(${degrees})`}, marks);
    draw("path", {class: "works", d: "M-14 -6l-9 6l9 6"}, g);
    draw("path", {class: "fails", d: "M-22 13h44m-8 -5l8 5l-8 5M-7 7l12 12m0 -12l-12 12"}, g);
  }

  // Only the first node is a stop for Tab. The arrow keys lead to the other targets.
  #makeButtons() {
    const {discs, links} = this.#ring, ids = Object.keys(discs).map(Number);
    this.#targets = new Map();
    for (const id of ids) this.#targets.set(discs[id].g, [id]);
    for (const {a, b, wire} of links) this.#targets.set(wire, [a, b]);
    for (const [element, [a, b]] of this.#targets) {
      element.setAttribute("role", "button");
      element.setAttribute("aria-haspopup", "true");
      element.setAttribute("aria-label", b ? `Link ${a}–${b}` : `Node ${a}`);
      element.setAttribute("tabindex", a === ids[0] && !b ? 0 : -1);
    }
  }

  #pick(element) {
    if (this.#targets.has(element)) this.#onPick(this.#targets.get(element), element);
  }

  #press(event) {
    const step = {ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1}[event.key];
    const isPick = event.key === "Enter" || event.key === " ";
    if (!step && !isPick || event.altKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();  // In a chapter, an arrow key would turn the page.
    const elements = [...this.#targets.keys()];
    if (isPick) this.#pick(event.target);
    else elements.at((elements.indexOf(event.target) + step) % elements.length).focus();
  }
}
