// Draws a space-time diagram of a game: a line for each node, and time goes down. An arrow
// leads from the move that sent a message to the move that delivered it. A step is a row.
import {draw} from "./dom.js";
import {termClass} from "./logs.js";
import {callText, messageText} from "./words.js";

const WIDTH = 360, STEP = 32;  // STEP is a row's height.
const NOTES = {timeout: "timeout", heartbeat: "heartbeats", restart: "restart", crash: "crash", snapshot: "snapshot",
  store: "disk done", write: "write", retry: "retry", read: "read"};

/**
 * `run` has a state for each step, repeated if its move was not possible. The board shows `now`.
 * @param {import("./state.js").State[]} run
 */
export function drawDiagram(box, run, now) {
  const {nodes, level} = run[0], hasClients = run.at(-1).past.calls.length > 0;
  const columns = nodes.length + Number(hasClients), height = STEP * (run.length + 0.7);
  const xOf = (id = columns) => WIDTH * (id - 0.5) / columns, yOf = (step) => STEP * (step + 1);
  const stepOf = (count) => run.findIndex((s) => s.count === count);
  box.replaceChildren();
  const svg = draw("svg", {viewBox: `0 0 ${WIDTH} ${height}`, role: "img",
    "aria-label": "The moves as a space-time diagram. The text above tells each of them."}, box);
  draw("rect", {class: "now", x: 0, y: yOf(now) - STEP / 2, width: WIDTH, height: STEP}, svg);
  const lines = draw("g", {}, svg), arrows = draw("g", {}, svg), notes = draw("g", {}, svg);
  // `below` is in lines of text.
  const note = (id, step, text, below = 0) => draw("text",
    {x: Math.max(45, Math.min(WIDTH - 45, xOf(id))), y: yOf(step) - 8 + 13 * below}, notes, text);

  // Draws a message sent at step `born`. An undefined node stands for the clients' column.
  function arrow(from, born, to, step, isLost = false) {
    const [x1, y1, y2] = [xOf(from), yOf(born), yOf(step)],
      x2 = isLost ? x1 + Math.sign(xOf(to) - x1) * 0.55 * WIDTH / columns : xOf(to);
    draw("line", {x1, y1, x2, y2, class: isLost ? "lost" : ""}, arrows);
    if (isLost) return draw("text", {x: x2, y: y2 + 4, class: "lost"}, notes, `✕ ${to ? `to ${to}` : "lost"}`);
    const angle = Math.atan2(y2 - y1, x2 - x1) * 180 / Math.PI;
    return draw("path", {d: "M0 0L-8 -3.5V3.5Z", transform: `translate(${x2} ${y2}) rotate(${angle})`}, arrows);
  }

  for (let id = 1; id <= columns; ++id) {
    draw("text", {x: xOf(id), y: 14, class: "name"}, notes, id > nodes.length ? "clients" : `node ${id}`);
    draw("line", {x1: xOf(id), x2: xOf(id), y1: 20, y2: height, class: "life"}, lines);
  }
  run.forEach((s, step) => {
    for (const {id, role, term} of s.nodes) {
      if (role !== "leader") continue;
      draw("rect", {x: xOf(id) - 4, y: yOf(step), width: 8, height: STEP, class: `leads ${termClass(level, term)}`}, lines);
    }
    if (!step || s === run[step - 1]) return;
    const {verb, id, packet} = s.move;
    if (verb === "run") note(nodes.length / 2 + 0.5, step, "the cluster runs by itself");
    for (const node of packet ? [] : s.nodes) {
      if (node.x && node.x !== s.before.nodes[node.id - 1].x) note(node.id, step, `x = ${node.x}`, 1.4);
    }
    if (id) note(id, step, NOTES[verb]);
    if (["write", "retry", "read"].includes(verb)) arrow(undefined, step, id, step);
    if (packet && verb !== "copy") arrow(packet.message.from, stepOf(packet.born), packet.message.to, step, verb === "drop");
    if (verb === "deliver" && packet.message.to) note(packet.message.to, step, messageText(packet.message));
    if (verb === "copy") note(packet.message.to, step, "copied");
    s.past.calls.filter(({status}, i) => status !== "waits" && status !== s.before.past.calls[i]?.status)
      .forEach((call, i) => note(columns, step, `${call.client}: ${callText(call)}`, i));
  });
}
