// Draws the panel of the selected node: its role, and the controls that act on it.
import {picked, pick, setFaults} from "./actions.js";
import {KIND, call} from "./api.js";
import {view} from "./clock.js";
import {$, arrange, button, tag} from "./dom.js";
import {run} from "./launcher.js";
import {isCut, isCutOff, roleOf} from "./questions.js";
import {recording} from "./recording.js";
import {cluster, idsOf} from "./state.js";

let drawn = "";  // Identifies the last drawing, so that an equal one is skipped.

// The texts describe the moment that the picture shows, but the buttons always act on
// the present cluster.
export function drawCard() {
  const state = recording.last, node = state.nodes[picked()];
  if (!node) return;
  const ids = idsOf(state), {info} = cluster;
  const shown = ids.map((id) => view.state.nodes[id] || state.nodes[id]);
  const role = roleOf(shown[ids.indexOf(node.id)]);
  const cut = ids.map((id) => isCut(state, id, node.id));
  const isAnyCut = ids.some((a) => ids.some((b) => isCut(state, a, b)));
  const present = view.isLive ? "" : "You are viewing the past. These buttons " +
    `act on the present, where node ${node.id} is ${roleOf(node)}.`;
  const key = JSON.stringify([node.id, role, node.pid, node.faults, ids, cut,
    isAnyCut, node.process, present, shown.map(nameOf)]);
  if (key === drawn) return;
  drawn = key;
  $("present").textContent = present;
  $("who").textContent = `Node ${node.id}, ${role}`;
  $("acts").dataset.node = `Node ${node.id}${view.isLive ? "" : " now"}`;
  $("pid").textContent = KIND === "processes" ? `pid ${node.pid}` : "";
  $("stage-name").textContent = `${info.stage} · `;
  $("size").textContent = `${ids.length} ${KIND}`;
  drawChoice(shown, node.id);
  drawActs(node, isCutOff(state, node.id));
  drawFaults(node, ids, cut);
  $("heal").disabled = !isAnyCut;
}

const nameOf = (node) => `Node ${node.id}, ${roleOf(node)}, term ${node.term}`;

const buttons = new Map();

// Returns a node's button in the row "choice" (selects it) or "cables" (cuts its link).
// Each is created only once.
function buttonOf(id, row, onClick) {
  const key = `${row} ${id}`;
  if (!buttons.has(key)) buttons.set(key, button(id, onClick));
  return buttons.get(key);
}

// Draws the buttons that select a node, for keyboards and screen readers.
function drawChoice(nodes, chosen) {
  arrange($("choice"), nodes.map((node) => {
    const element = buttonOf(node.id, "choice", () => pick(node.id));
    element.setAttribute("aria-pressed", node.id === chosen);
    element.setAttribute("aria-label", nameOf(node));
    return element;
  }));
}

function drawActs(node, isOff) {
  const isAlive = /running|paused/.test(node.process);
  const isPaused = node.process === "paused";
  const set = (what, isPossible, text) => {
    const element = document.querySelector(`#acts [data-act=${what}]`);
    /** @type {any} */ (element).disabled = !isPossible;
    element.firstElementChild.textContent = text;
  };
  set("kill", isAlive, "Kill");
  set("restart", !isAlive, "Restart");
  set("pause", isAlive, isPaused ? "Resume" : "Pause");
  set("cut", cluster.info.can.faults, isOff ? "Heal" : "Cut off");
}

const cablesName = tag("span", "Cut from");  // Labels the row of buttons that cut links.

// Cuts the link from the chosen node to another one, or heals it.
function changeLink(other) {
  const id = picked();
  pick(id);  // It stays chosen, also when another node leads then.
  run(() => call("PUT", `links/${id}-${other}`,
    {cut: !isCut(recording.last, id, other)}));
}

function drawFaults(node, ids, cut) {
  const {can} = cluster.info;
  $("members").hidden = !can.join;
  $("faults").hidden = !can.faults;
  $("no-faults").hidden = can.faults;
  arrange($("cables"), [cablesName, ...ids.map((id, i) => {
    const element = buttonOf(id, "cables", () => changeLink(id));
    element.setAttribute("aria-pressed", cut[i]);
    element.setAttribute("aria-label",
      `Cut the link between ${node.id} and ${id}`);
    return element;
  }).filter((_, i) => ids[i] !== node.id)]);
  const {loss = 0, delay_ms: delay = 0} = node.faults;  // of its messages
  if (document.activeElement !== $("loss")) $("loss").value = loss * 100;
  if (document.activeElement !== $("delay")) $("delay").value = delay;
  showFaults();
}

function showFaults() {
  $("loss-now").textContent = `${$("loss").value} %`;
  $("delay-now").textContent = `${$("delay").value} ms`;
}

export function listenToFaults() {
  const changes = {loss: (value) => ({loss: value / 100}),
    delay: (value) => ({delay_ms: value})};
  for (const [id, change] of Object.entries(changes)) {
    $(id).addEventListener("input", showFaults);
    $(id).addEventListener("change", () =>
      run(() => setFaults(picked(), change(Number($(id).value)))));
  }
}
