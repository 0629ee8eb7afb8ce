// An interactive diagram of a send buffer that fills while the reader is frozen. book.css hides the
// button for a short write until the question below the diagram has been answered.
import {$, button, tag} from "./dom.js";

// In each tick, the leader sends 1 KB, and a follower that is not frozen reads up to READ_KB.
const CAPACITY_KB = 8, LARGE_KB = 12, READ_KB = 2, TICK_MS = 600;

let bufferedKb = 0, isFrozen = false, pausedTicks = 0;

const picture = tag("div", "", "pipe", $("buffer"));
function drawNode(role, id) {
  const node = tag("div", "", `end ${role}`, picture);
  tag("b", id, "disc t0", node);  // A circle, in the color of term 0.
  return tag("small", role, "", node);
}
drawNode("leader", 1);
const middle = tag("div", "", "", picture), cells = tag("div", "", "cells", middle);
for (let i = 0; i < CAPACITY_KB; ++i) tag("i", "", "", cells);
const fillLabel = tag("small", "", "", middle), follower = drawNode("follower", 2);
const call = tag("code", "", "", tag("p", "", "call", $("buffer")));
const statusLine = tag("p", "", "told", $("buffer"));
statusLine.setAttribute("role", "status");

function tell(text) {
  if (statusLine.textContent !== text) statusLine.textContent = text;
}

/** Simulates send(2), and redraws. Returns how many KB the kernel has accepted. */
function send(size) {
  const taken = Math.min(size, CAPACITY_KB - bufferedKb);
  bufferedKb += taken;
  call.textContent = `send(${size} KB) → ${taken ? `${taken} KB` : "-1, EAGAIN"}`;
  call.className = taken === size ? "" : "refused";
  [...cells.children].forEach((cell, i) =>
    cell.classList.toggle("full", i >= CAPACITY_KB - bufferedKb));
  fillLabel.textContent = `send buffer: ${bufferedKb} of ${CAPACITY_KB} KB`;
  return taken;
}

function tick() {
  if (pausedTicks-- > 0) return;
  if (!isFrozen) bufferedKb = Math.max(0, bufferedKb - READ_KB);
  const isTaken = send(1) > 0;
  if (!isTaken) tell("The buffer is full, so the leader has to wait. That is backpressure.");
  else if (isFrozen) tell("The follower reads nothing. Yet send succeeds: the buffer has room.");
  else if (bufferedKb > 1) tell("The follower reads again, and that makes room.");
  else tell("The leader sends small messages, and the follower reads them as they come.");
}

function toggle() {
  isFrozen = !isFrozen;
  freeze.textContent = isFrozen ? "Let the follower read" : "Freeze the follower";
  follower.textContent = isFrozen ? "frozen" : "follower";
  follower.parentElement.classList.toggle("down", isFrozen);
  pausedTicks = 0;
  tick();
}

function sendLarge() {
  const taken = send(LARGE_KB);
  pausedTicks = 8;  // Gives the visitor time to read the message.
  tell(taken ? `A short write: the kernel takes ${taken} KB, and reports no error. The other ${
    LARGE_KB - taken} KB are still the leader's to send.` : "Not one byte fits, so send fails.");
}

const freeze = button("Freeze the follower", toggle, "go");
const large = button(`Send ${LARGE_KB} KB at once`, sendLarge, "large");
tag("p", "", "", $("buffer")).append(freeze, large);
tick();
// offsetParent is null while the diagram is hidden.
setInterval(() => $("buffer").offsetParent && tick(), TICK_MS);
