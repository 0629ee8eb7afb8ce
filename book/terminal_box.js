// Drives the box "Continue in a terminal" of cards.py: it shows the commands to copy, and downloads
// the visitor's progress as a file for `./practice import`.
import {allProgress} from "./progress.js";

const FILE = "raft-progress.json";
// ".door" selects the box. drawBox() rewrites its last command; `clone` has those before it.
const box = document.querySelector(".door"), commands = box.querySelector("pre");
const clone = commands.textContent.replace(/.*$/, "");

// Returns the id of the step at which ./practice continues; "" means the first unfinished step.
// That is the box's own step, or else the terminal-only step that the URL's fragment names.
const nextStep = () => box.dataset.next || document.querySelector(".terminal:target")?.id || "";

function drawBox() {
  const hasProgress = Object.values(allProgress()).some((one) => Object.keys(one).length);
  box.querySelector(".bring").hidden = !hasProgress;  // The button "Save my progress".
  commands.textContent =
    `${clone}./practice ${hasProgress ? `import ~/Downloads/${FILE}` : nextStep()}`.trim();
}

box.querySelector(".save").addEventListener("click", () => {
  const text = JSON.stringify({...allProgress(), next: nextStep()}, null, 1);
  const href = URL.createObjectURL(new Blob([text], {type: "application/json"}));
  Object.assign(document.createElement("a"), {href, download: FILE}).click();
});
box.querySelector(".copy").addEventListener("click", async ({target}) => {
  getSelection().selectAllChildren(commands);
  try {
    await navigator.clipboard.writeText(commands.textContent);
    target.textContent = "Copied";
  } catch {
    target.textContent = "Selected: press Ctrl-C";
  }
});
for (const type of ["pageshow", "hashchange"]) addEventListener(type, drawBox);
