// The path in the pages of text: their "Next" links, and the map of what is done.
import {isPassed, pass, stored} from "./path.js";

function parsed(key) {
  try {
    return JSON.parse(stored(key)) ?? {};
  } catch {
    return {};
  }
}

// What is judged is done when it is won, not when it is left. Levels and the editor keep that.
function isDone({id, dataset: {kind, name}, lastElementChild}) {
  if (kind === "level") return parsed("raft-levels")[name]?.best > 0;
  const isInEditor = ["exercise", "hunt"].includes(kind) && lastElementChild.tagName !== "DIV";
  return isInEditor ? Boolean(parsed(`write ${id}`).isDone) : isPassed(id);
}

function drawMap() {
  const rows = [...document.querySelectorAll(".map dd")], box = document.getElementById("continue");
  if (!box) return;
  const next = rows.find((row) => !isDone(row) && !isPassed(row.id));
  for (const row of rows) {
    row.className = isDone(row) ? "done" : row === next ? "here" : "";
    row.querySelector("a").ariaLabel = isDone(row) ? `Done: ${row.querySelector("a").textContent}` : null;
  }
  const done = `${rows.filter(isDone).length} of ${rows.length} steps are done.`;
  box.replaceChildren(next ? done : `${done} You have reached the end of the path.`);
  if (!next) return;
  const {href, textContent} = next.querySelector("a");
  box.append(Object.assign(document.createElement("a"), {className: "next", href, textContent: `Next: ${textContent}`}));
}

// A page has a "Next" after each of its stretches. That of the stretch in the address stands out.
function markStop() {
  const here = document.querySelector(":target"), stops = [...document.querySelectorAll(".stop")];
  const own = stops.find((stop) => !here || here === stop ||
    here.compareDocumentPosition(stop) & Node.DOCUMENT_POSITION_FOLLOWING);
  for (const stop of stops) stop.className = stop === own ? "stop own" : "stop other";
}

for (const link of document.querySelectorAll("a[data-from]")) {
  link.addEventListener("click", () => pass(/** @type {any} */ (link).dataset.from));
}
for (const type of ["pageshow", "hashchange", "storage"]) addEventListener(type, drawMap);
for (const type of ["pageshow", "hashchange"]) addEventListener(type, markStop);
