// The drawing of a cluster in SVG, for the console and for the playground: nodes on a ring, their
// links, and messages. It knows no state of a cluster; its caller says what each part shows.
// look.css has its style.
import {draw} from "./dom.js";

export class Ring {
  /** The SVG groups, by name. #build() lists them from bottom to top. */
  layers = /** @type {Object<string, Element>} */ ({});
  discs = {};  // The elements of each node, by id.
  links = [];  // Each has the ids `a` < `b`, and its `line`.

  /**
   * @param {Element} box  an <svg> of the class "picture"
   * @param {import("./layout.js").Layout} layout
   */
  constructor(box, layout) {
    this.box = box;
    this.layout = layout;
  }

  /**
   * Makes room for these nodes. Returns true if it has created all elements anew, for a new layout.
   * `size` is the number of nodes with which the cluster began.
   */
  place(ids, size) {
    const isNew = this.layout.lay(ids, size, this.box);
    if (isNew) this.#build(ids);
    return isNew;
  }

  /** `kind` has a node's classes, such as "leader" or "killed", and `lines` its words. */
  drawNode(id, kind, term, lines) {
    const one = this.discs[id];
    one.g.setAttribute("class", `node ${kind}`);
    one.words.setAttribute("class", `node ${kind}`);
    one.face.setAttribute("class", `disc t${term % 6}`);
    one.lines.forEach((line, i) => {
      line.textContent = lines[i] ?? "";
      line.setAttribute("x", one.left);
    });
  }

  /** Creates the elements of a message, for drawMessage(). */
  newMessage() {
    const g = draw("g", {class: "msg"}, this.layers.messages);
    return {g, trail: draw("line", {class: "trail", x1: 0, y1: 0}, g),
      rect: draw("rect", {y: -11, height: 22, rx: 11}, g),
      text: draw("text", {y: 4}, g), key: "", width: 0, spot: undefined};
  }

  /**
   * Shows a message that has flown the fraction `part` of its `way`. `kind` has its classes, such
   * as "yes" or "lost". `taken` collects the places of the messages that are drawn together.
   */
  drawMessage(message, {text, kind, way, part}, taken) {
    const width = Math.min(text.length, 30) * (this.layout.isSmall ? 6 : 6.7) + 18;
    const spot = freeSpot(way, part, width, taken);
    Object.assign(message, {spot, width});
    const name = `msg ${kind}${spot ? "" : " waits"}`;
    if (message.key !== name + text) {
      message.key = name + text;
      message.g.setAttribute("class", name);
      message.text.textContent = text.length > 30 ? `${text.slice(0, 29)}…` : text;
      message.rect.setAttribute("x", -width / 2);
      message.rect.setAttribute("width", width);
    }
    if (!spot) return;
    const begin = way.at(0);
    message.g.setAttribute("transform", `translate(${spot.x.toFixed(1)} ${spot.y.toFixed(1)})`);
    message.trail.setAttribute("x2", (begin.x - spot.x).toFixed(1));
    message.trail.setAttribute("y2", (begin.y - spot.y).toFixed(1));
  }

  #build(ids) {
    this.box.replaceChildren();
    for (const name of ["links", "beats", "nodes", "messages", "words"]) {
      this.layers[name] = draw("g", {}, this.box);
    }
    this.discs = {};
    this.links = [];
    for (const a of ids) {
      for (const b of ids) if (a < b) this.links.push(this.#newLink(a, b));
      this.discs[a] = this.#newDisc(a);
    }
  }

  #newLink(a, b) {
    const [p, q] = [this.layout.spots[a], this.layout.spots[b]];
    const line = draw("line",
      {class: "link", x1: p.x, y1: p.y, x2: q.x, y2: q.y}, this.layers.links);
    return {a, b, line};
  }

  #newDisc(id) {
    const {layout, layers} = this;
    const spot = layout.spots[id], {isSmall, radius} = layout, {x, y} = spot;
    const g = draw("g", {class: "node"}, layers.nodes);
    const words = draw("g", {class: "node"}, layers.words);
    const rim = radius + (isSmall ? 6 : 8), k = radius * 0.6;  // The rim is for the timer.
    const circle = (name, r) => draw("circle", {class: name, cx: x, cy: y, r}, g);
    circle("pick", rim + (isSmall ? 5 : 7));
    const window = draw("path", {class: "window"}, g);  // The range in which the timer may expire.
    const timer = draw("path", {class: "timer"}, g);
    const face = circle("disc", radius);
    circle("inner", radius);
    draw("path", {class: "bars",  // The pause sign.
      d: `M${x - k / 2} ${y - k}v${2 * k}M${x + k / 2} ${y - k}v${2 * k}`}, g);
    draw("path", {class: "cross", d: `M${x - k} ${y - k}l${2 * k} ${2 * k}` +
      `m0 ${-2 * k}l${-2 * k} ${2 * k}`}, g);
    const number = draw("text", {class: "id", x, y: y + radius * 0.23}, g, id);
    number.style.fontSize = `${radius * 0.66}px`;
    const side = layout.wordsSide(spot);
    const left = isSmall ? x : x + (rim + 14) * (side === "end" ? -1 : 1);
    const top = y - layout.wordsTop(spot);
    const lines = ["role", "sub", "sub"].map((name, i) => draw("text",
      {class: name, x: left, y: top + 18 * i, "text-anchor": side}, words));
    return {g, words, window, timer, face, lines, spot, left, rim};
  }
}

// Returns a position for a message, and adds it to `taken`. A message that would cover another
// one queues behind it on its way. If the way is full, the result is undefined, and the
// message stays hidden.
function freeSpot(way, part, width, taken) {
  const collides = ({x, y}) => taken.some((one) =>
    Math.abs(one.x - x) < (one.width + width) / 2 && Math.abs(one.y - y) < 23);
  let spot = way.at(part);
  for (let back = part; collides(spot); back -= 12 / way.length) {
    if (back <= 0) return undefined;
    spot = way.at(back);
  }
  taken.push({...spot, width});
  return spot;
}
