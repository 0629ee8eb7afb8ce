// An interactive diagram of a send buffer that fills while the reader is frozen. book.css hides the
// button for a short write until the question below the diagram has been answered.
import {$, button, tag} from "./dom.js";

const ROOM_KB = 8, LARGE_KB = 12, READ_KB = 2, TICK_MS = 600;

let waiting = 0, isFrozen = false, ticksToRest = 0;

const picture = tag("div", "", "pipe", $("buffer"));
function drawNode(role, id) {
  const node = tag("div", "", `end ${role}`, picture);
  tag("b", id, "disc t0", node);
  return tag("small", role, "", node);
}
drawNode("leader", 1);
const middle = tag("div", "", "", picture), cells = tag("div", "", "cells", middle);
for (let i = 0; i < ROOM_KB; ++i) tag("i", "", "", cells);
const filling = tag("small", "", "", middle), follower = drawNode("follower", 2);
const call = tag("code", "", "", tag("p", "", "call", $("buffer")));
const told = tag("p", "", "told", $("buffer"));
told.setAttribute("role", "status");

function tell(text) {
  if (told.textContent !== text) told.textContent = text;
}

/** Simulates send(2), and redraws. Returns how many KB the kernel has accepted. */
function send(size) {
  const taken = Math.min(size, ROOM_KB - waiting);
  waiting += taken;
  call.textContent = `send(${size} KB) → ${taken ? `${taken} KB` : "-1, EAGAIN"}`;
  call.className = taken === size ? "" : "refused";
  [...cells.children].forEach((cell, i) => cell.classList.toggle("full", i >= ROOM_KB - waiting));
  filling.textContent = `send buffer: ${waiting} of ${ROOM_KB} KB`;
  return taken;
}

function tick() {
  if (ticksToRest-- > 0) return;
  if (!isFrozen) waiting = Math.max(0, waiting - READ_KB);
  const isTaken = send(1) > 0;
  if (!isTaken) tell("The buffer is full, so the leader has to wait. That is backpressure.");
  else if (isFrozen) tell("The follower reads nothing. Yet send succeeds: the buffer has room.");
  else if (waiting > 1) tell("The follower reads again, and that makes room.");
  else tell("The leader sends small messages, and the follower reads them as they come.");
}

function toggle() {
  isFrozen = !isFrozen;
  freeze.textContent = isFrozen ? "Let the follower read" : "Freeze the follower";
  follower.textContent = isFrozen ? "frozen" : "follower";
  follower.parentElement.classList.toggle("down", isFrozen);
  ticksToRest = 0;
  tick();
}

function sendLarge() {
  const taken = send(LARGE_KB);
  ticksToRest = 8;  // Gives the visitor time to read the message.
  tell(taken ? `A short write: the kernel takes ${taken} KB, and reports no error. The other ${
    LARGE_KB - taken} KB are still the leader's to send.` : "Not one byte fits, so send fails.");
}

const freeze = button("Freeze the follower", toggle, "go");
const large = button(`Send ${LARGE_KB} KB at once`, sendLarge, "large");
tag("p", "", "", $("buffer")).append(freeze, large);
tick();
setInterval(() => $("buffer").offsetParent && tick(), TICK_MS);
