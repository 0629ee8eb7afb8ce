// Draws the picture of the cluster in SVG: the nodes, their links, and around each node
// a ring that shows its election timer. `t` is the time shown, in ms. lay() computes the `layout`,
// which isSmall on a phone, isTight if labels must be short, and isPlain if they show only roles.
// "Words" are labels, and "beats" heartbeats. A busy node is so loaded that it skips trace events.
import {$, draw} from "./dom.js";
import {statusLineOf} from "./headline.js";
import {lay, layout, wordsSide, wordsTop} from "./layout.js";
import {isCut, isNodeBusy, roleOf} from "./questions.js";
import {cluster, idsOf} from "./state.js";

/** @typedef {import("./state.js").State} State */

// The SVG groups, by name. build() lists them from bottom to top.
export const layers = /** @type {Object<string, Element>} */ ({});

const MARGIN = 4;  // In pixels.

let discs = {}, links = {};
let onPick = /** @type {(id: number) => void} */ (() => {});

/** Calls `listener` when the learner clicks on a node. */
export const listenToPicks = (listener) => { onPick = listener; };

// Draws the nodes and links. Returns true if it has rebuilt them for a new layout.
/** @type {(state: State, t: number, picked: number) => boolean} */
export function drawPicture(state, t, picked) {
  const ids = idsOf(state);
  const isNew = lay(ids, state.size, $("picture"));
  if (isNew) {
    build(ids);
    $("legend").classList.toggle("tight", layout.isTight);
  }
  for (const id of ids) drawNode(state, state.nodes[id], t, picked === id);
  drawLinks(state, t);
  return isNew;
}

function build(ids) {
  const box = $("picture");
  box.replaceChildren();
  for (const name of ["links", "beats", "nodes", "messages", "words"]) {
    layers[name] = draw("g", {}, box);
  }
  discs = {};
  links = {};
  for (const a of ids) {
    for (const b of ids) if (a < b) links[`${a}-${b}`] = link(a, b);
    discs[a] = disc(a);
  }
}

function link(a, b) {
  const [p, q] = [layout.spots[a], layout.spots[b]];
  const line = draw("line",
    {class: "link", x1: p.x, y1: p.y, x2: q.x, y2: q.y}, layers.links);
  return {a, b, line, kind: ""};
}

// Returns an SVG path for an arc. `from` and `to` are fractions of a turn, clockwise from the top.
function arc({x, y}, radius, from, to) {
  const point = (part) => {
    const angle = (Math.min(part, 0.998) - 0.25) * 2 * Math.PI;
    return `${(x + radius * Math.cos(angle)).toFixed(1)} ` +
      (y + radius * Math.sin(angle)).toFixed(1);
  };
  return `M${point(from)}A${radius} ${radius} 0 ${to - from > 0.5 ? 1 : 0} 1 ` +
    point(to);
}

// Creates the SVG elements of a node.
function disc(id) {
  const spot = layout.spots[id], {isSmall, radius} = layout, {x, y} = spot;
  const g = draw("g", {class: "node"}, layers.nodes);
  const words = draw("g", {class: "node"}, layers.words);
  const ring = radius + (isSmall ? 6 : 8), k = radius * 0.6;
  const circle = (name, r) => draw("circle", {class: name, cx: x, cy: y, r}, g);
  circle("pick", ring + (isSmall ? 5 : 7));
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
  const side = wordsSide(spot);
  const left = isSmall ? x : x + (ring + 14) * (side === "end" ? -1 : 1);
  const top = y - wordsTop(spot);
  const lines = ["role", "sub", "sub"].map((name, i) => draw("text",
    {class: name, x: left, y: top + 18 * i, "text-anchor": side}, words));
  for (const one of [g, words]) one.addEventListener("click", () => onPick(id));
  return {g, words, window, timer, face, lines, spot, left, ring, key: "", path: ""};
}

// Returns the node's last result, if its state machine is a user's own program.
const saidBy = ({answer}) => answer && (answer.error || `“${answer.value}”`);

// Shortens a node's label until it fits into the picture. On a phone, a label gets half
// of the width, and is moved inwards if necessary.
function fit(line, {spot, left}) {
  const {width, isSmall} = layout, letters = [...line.textContent].slice(0, 40);
  const room = (isSmall ? width / 2 : wordsSide(spot) === "end" ? left : width - left) - 2 * MARGIN;
  while (letters.length && line.getComputedTextLength() > room) {
    letters.pop();
    line.textContent = `${letters.join("")}…`;
  }
  const half = line.getComputedTextLength() / 2 + MARGIN;
  if (isSmall) line.setAttribute("x", Math.max(half, Math.min(left, width - half)));
}

const isDown = (node) => !node || !/running|paused/.test(node.process);

// Returns the lines of text beside a node. `said` is the result of saidBy(), if any.
function labelsOf(state, node, t, said) {
  const role = roleOf(node), roleAndTerm = `${role} · t${node.term}`;
  if (layout.isPlain) return [role, "", ""];
  if (said && !layout.isSmall) return [roleAndTerm, said, node.answer.state];
  if (said) return discs[node.id].spot.isHigh ? [said, ""] : [roleAndTerm, said, ""];
  const hasTerms = cluster.info.has.log;
  const note = layout.isSmall ? "" : statusLineOf(state, node, t);
  if (!layout.isTight) return [role, hasTerms ? `term ${node.term}` : "", note];
  return [hasTerms && role !== "pre-candidate" ? roleAndTerm : role, note, ""];
}

function drawNode(state, node, t, isPicked) {
  const one = discs[node.id];
  if (!one) return;
  const isRunning = node.process === "running";
  const hasTimer =
    cluster.info.can.elect && isRunning && node.role !== "leader";
  const kind = isDown(node) ? "killed" : isRunning
    ? node.role.replace("pre-", "") : "paused";
  const said = isRunning && saidBy(node);
  const lines = labelsOf(state, node, t, said);
  const [low, high] = node.timeout;
  const key = [kind, hasTimer, node.term, isPicked, low, ...lines].join();
  if (key !== one.key) {
    one.key = key;
    const name = `node ${kind}${hasTimer ? " timed" : ""}` +
      (isPicked ? " picked" : "") + (said ? " answered" : "");
    one.g.setAttribute("class", name);
    one.words.setAttribute("class", name);
    one.face.setAttribute("class", `disc t${node.term % 6}`);
    one.window.setAttribute("d", arc(one.spot, one.ring, low / high, 1));
    one.lines.forEach((line, i) => {
      line.textContent = lines[i];
      line.setAttribute("x", one.left);
      if (said) fit(line, one);
    });
  }
  if (hasTimer) drawTimer(one, /*silence=*/t - node.heard, low, high);
}

// Fills the ring by `silence`, the ms since the election timer was reset. `low` and `high`
// bound the election timeout. The ring stays empty while heartbeats arrive in time.
function drawTimer(one, silence, low, high) {
  const part = silence < 1.6 * cluster.info.heartbeat_ms ? 0
    : Math.min(1, silence / high);
  const path = part ? arc(one.spot, one.ring, 0, part) : "";
  if (path === one.path) return;
  one.path = path;
  one.timer.setAttribute("d", path);
  one.timer.setAttribute("class", silence > low ? "timer late" : "timer");
}

function drawLinks(state, t) {
  for (const one of Object.values(links)) {
    const ends = [state.nodes[one.a], state.nodes[one.b]];
    const isThick = ends.every((node) => isNodeBusy(node, t)) &&
      ends.some((node) => node.role === "leader");
    const kind = isCut(state, one.a, one.b) ? "cut"
      : ends.some(isDown) ? "gone" : isThick ? "busy" : "";
    if (kind === one.kind) continue;
    one.kind = kind;
    one.line.setAttribute("class", `link ${kind}`);
  }
}
