// Drives the box "Continue in a terminal" of cards.py: it shows the commands to copy, and downloads
// the visitor's progress as a file for `./practice import`.
import {everything} from "./progress.js";

const FILE = "raft-progress.json";
const door = document.querySelector(".door"), lines = door.querySelector("pre");
const clone = lines.textContent.replace(/.*$/, "");

// Returns the id of the step at which ./practice continues; "" means the first unfinished step.
const next = () => door.dataset.next || document.querySelector(".terminal:target")?.id || "";

function drawDoor() {
  const hasProgress = Object.values(everything()).some((one) => Object.keys(one).length);
  door.querySelector(".bring").hidden = !hasProgress;
  lines.textContent =
    `${clone}./practice ${hasProgress ? `import ~/Downloads/${FILE}` : next()}`.trim();
}

door.querySelector(".save").addEventListener("click", () => {
  const text = JSON.stringify({...everything(), next: next()}, null, 1);
  const href = URL.createObjectURL(new Blob([text], {type: "application/json"}));
  Object.assign(document.createElement("a"), {href, download: FILE}).click();
});
door.querySelector(".copy").addEventListener("click", async ({target}) => {
  getSelection().selectAllChildren(lines);
  try {
    await navigator.clipboard.writeText(lines.textContent);
    target.textContent = "Copied";
  } catch {
    target.textContent = "Selected: press Ctrl-C";
  }
});
for (const type of ["pageshow", "hashchange"]) addEventListener(type, drawDoor);
