// Shows the console's cluster in its picture (ring.js): the nodes, their links, and around each
// node an arc that shows its election timer. `t` is the real time that is shown.
import {$} from "./dom.js";
import {statusLineOf} from "./headline.js";
import {layout} from "./layout.js";
import {isCut, isNodeBusy, roleOf} from "./questions.js";
import {Ring} from "./ring.js";
import {cluster, idsOf} from "./state.js";

/** @typedef {import("./state.js").State} State */

export const ring = new Ring($("picture"), layout);

const MARGIN = 4;  // In pixels.

let onPick = /** @type {(id: number) => void} */ (() => {});

/** Calls `listener` when the learner clicks on a node. */
export const listenToPicks = (listener) => { onPick = listener; };

// Draws the nodes and links. Returns true if it has rebuilt them for a new layout.
/** @type {(state: State, t: number, picked: number) => boolean} */
export function drawPicture(state, t, picked) {
  const ids = idsOf(state);
  const isNew = ring.place(ids, state.size);
  if (isNew) {
    for (const id of ids) {
      const {g, words} = ring.discs[id];
      for (const one of [g, words]) one.addEventListener("click", () => onPick(id));
    }
    $("legend").classList.toggle("tight", layout.isTight);
  }
  for (const id of ids) drawNode(state, state.nodes[id], t, picked === id);
  drawLinks(state, t);
  return isNew;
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

// Returns the node's last result, if its state machine is a user's own program.
const saidBy = ({answer}) => answer && (answer.error || `“${answer.value}”`);

// Shortens a node's label until it fits into the picture. On a phone, a label gets half
// of the width, and is moved inwards if necessary.
function fit(line, {spot, left}) {
  const {width, isSmall} = layout, letters = [...line.textContent].slice(0, 40);
  const room = (isSmall ? width / 2
    : layout.wordsSide(spot) === "end" ? left : width - left) - 2 * MARGIN;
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
  if (said) return ring.discs[node.id].spot.isHigh ? [said, ""] : [roleAndTerm, said, ""];
  const hasTerms = cluster.info.has.log;
  const note = layout.isSmall ? "" : statusLineOf(state, node, t);
  if (!layout.isTight) return [role, hasTerms ? `term ${node.term}` : "", note];
  return [hasTerms && role !== "pre-candidate" ? roleAndTerm : role, note, ""];
}

function drawNode(state, node, t, isPicked) {
  const one = ring.discs[node.id];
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
    const name = `${kind}${hasTimer ? " timed" : ""}` +
      (isPicked ? " picked" : "") + (said ? " answered" : "");
    ring.drawNode(node.id, name, node.term, lines);
    one.window.setAttribute("d", arc(one.spot, one.rim, low / high, 1));
    if (said) for (const line of one.lines) fit(line, one);
  }
  if (hasTimer) drawTimer(one, /*silence=*/t - node.heard, low, high);
}

// Fills the ring by `silence`, the ms since the election timer was reset. `low` and `high`
// bound the election timeout. The ring stays empty while heartbeats arrive in time.
function drawTimer(one, silence, low, high) {
  const part = silence < 1.6 * cluster.info.heartbeat_ms ? 0
    : Math.min(1, silence / high);
  const path = part ? arc(one.spot, one.rim, 0, part) : "";
  if (path === one.path) return;
  one.path = path;
  one.timer.setAttribute("d", path);
  one.timer.setAttribute("class", silence > low ? "timer late" : "timer");
}

function drawLinks(state, t) {
  for (const one of ring.links) {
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
