// Draws the timeline (the "strip") with its terms and turning points, and the list "What
// happened" (the "story"). A click on either one jumps to that moment.
import {end, followLive, jumpTo, realNow, view} from "./clock.js";
import {$, arrange, button, draw, tag} from "./dom.js";
import {countPast, recording} from "./recording.js";
import {clockText} from "./words.js";

const LISTED_MAX = 60;
const SHOWN_MS_MIN = 20000;

let from = 0, to = 1;  // The real times at the ends of the timeline.

/** @param {number} t */
export function drawStrip(t) {
  const box = $("time").firstElementChild;
  const width = box.clientWidth, height = box.clientHeight;
  if (!width) return;  // The timeline is hidden.
  const now = Math.max(realNow(), 1);
  to = Math.max(now, SHOWN_MS_MIN);
  from = recording.moments[0]?.t || 0;
  const x = (time) => (time - from) / (to - from) * width;
  const isHigh = height > 50;
  const area = {top: isHigh ? 26 : 6, high: isHigh ? 24 : height - 12, width};
  box.replaceChildren();
  drawTerms(box, area, x, now, isHigh);
  if (isHigh) drawFlags(box, area, x);
  draw("rect", {class: "knob", x: Math.min(width - 4, Math.max(0, x(t) - 2)),
    y: area.top - 5, width: 4, height: area.high + 10, rx: 2}, box);
  const slider = $("time");
  slider.setAttribute("aria-valuemax", Math.round(now / 1000));
  slider.setAttribute("aria-valuenow", Math.round(t / 1000));
  slider.setAttribute("aria-valuetext",
    `${clockText(t)}, ${view.isLive ? "live" : "recorded"}`);
}

function drawTerms(box, {top, high}, x, now, isHigh) {
  const {terms} = recording;
  terms.forEach((one, i) => {
    const left = Math.max(0, x(one.at.t));
    const right = x(i + 1 < terms.length ? terms[i + 1].at.t : now);
    if (right <= 0) return;
    const width = Math.max(0, right - left);
    draw("rect", {class: `t${one.term % 6}`, x: left, y: top, width,
      height: high}, box);
    if (one.leader) {
      draw("rect",
        {class: "lead", x: left, y: top + high - 4, width, height: 4}, box);
    }
    if (width > 48 && one.term && isHigh) {
      draw("text", {class: "name", x: left + 6, y: top + 14}, box,
        `term ${one.term}`);
    }
  });
}

// Draws a mark for each turning point, and its label if there is room. Elections get room
// first, and then the other notes, the latest first.
function drawFlags(box, {top, high, width}, x) {
  const flags = recording.notes.filter((note) => note.flag && x(note.at.t) >= 0)
    .reverse();
  const isElection = (note) => note.kind === "lead";
  const taken = [];
  for (const {flag, kind, at} of [...flags.filter(isElection),
    ...flags.filter((note) => !isElection(note))]) {
    const left = x(at.t), right = left + flag.length * 7.3 + 10;  // 7.3 px for each letter
    const fits = right < width + 10 &&
      taken.every((one) => right < one.left || left > one.right);
    const name = kind === "bad" ? "bad" : "";
    draw("path", {class: name, d: `M${left} ${fits ? 4 : 18}V${top + high}`},
      box);
    if (!fits) continue;
    draw("text", {class: `flag ${name}`, x: left + 5, y: 14}, box, flag);
    taken.push({left, right});
  }
}

let listed = "";  // Identifies the last drawing of the list, so that an equal one is skipped.
const items = new WeakMap();  // The item of each note in the list.

/** @param {number} t */
export function drawStory(t) {
  const latest = recording.notes.slice(-LISTED_MAX)
    .filter((note) => !view.isLive || note.at.d <= view.at);
  const isLater = (note) => !view.isLive && note.at.t > t;
  const key = [latest.length, latest[latest.length - 1]?.text, view.isLive,
    latest.findIndex(isLater)].join();
  if (key === listed) return;
  listed = key;
  const list = $("story").lastElementChild;
  arrange(list, latest.reverse().map((note) => {
    if (!items.has(note)) items.set(note, itemOf(note));
    const item = items.get(note);
    item.className = isLater(note) ? "later" : "";
    return item;
  }));
  if (!view.isLive) scrollTo(list.querySelector("li:not(.later)"));
}

// Scrolls the list so that this item is visible.
function scrollTo(item) {
  const box = $("story");
  const top = item ? item.offsetTop - box.offsetTop : 0;
  const isSeen = top >= box.scrollTop &&
    top < box.scrollTop + box.clientHeight - 40;
  if (!isSeen) box.scrollTop = top - 40;
}

function itemOf(note) {
  const item = tag("li");
  const again = button("", () => jumpTo(note.at.d - 600, /*pauses=*/false));
  tag("time", clockText(note.at.t), "", again);
  tag("span", note.text, "", again);
  again.title = "Replay";
  item.append(again);
  return item;
}

// Jumps to the last event before the pointer's position on the timeline.
function seek(event) {
  const box = $("time").getBoundingClientRect();
  const t = from + (event.clientX - box.left) / box.width * (to - from);
  const past = countPast(recording.moments, (moment) => moment.t <= t);
  if (past < recording.moments.length - 1) {
    jumpTo(recording.moments[Math.max(0, past - 1)].d + 0.5);
  } else if (view.isSaved) jumpTo(end()); else followLive();
}

export function listenToStrip() {
  const slider = $("time");
  let held = false;  // Whether the picture was paused before the drag.
  slider.addEventListener("pointerdown", (event) => {
    slider.setPointerCapture(event.pointerId);
    held = !view.isLive && view.isPaused;
    seek(event);
  });
  slider.addEventListener("pointermove", (event) => {
    if (event.buttons) seek(event);
  });
  slider.addEventListener("pointerup", () => {
    if (!view.isLive) view.isPaused = held;
  });
}
