// The page that imports the work in a link from another browser: see learn/web/carry.js.
import {carriedIn} from "./carry.js";
import {$, tag} from "./dom.js";
import {conflictsWith, importWork} from "./kept.js";
import {STEPS} from "./steps.js";
import {isSafe} from "./storage.js";

const countOf = (all, isDone) => Object.values(all).filter(isDone).length;
const nameOf = (id) => id.startsWith("hunt-") ? id.replace("hunt-", "Hunt ") : `Exercise ${id}`;
const timeOf = (at) => at ? new Date(at).toLocaleString() : "an unknown time";

// Returns a checkbox for an element of conflictsWith(), in its label.
function choiceOf({id, hereAt, importedAt, isAdvised}) {
  const label = tag("label");
  Object.assign(tag("input", "", "", label), {type: "checkbox", value: id, checked: isAdvised});
  label.append(` ${nameOf(id)}`,
    tag("small", `The link's code is from ${timeOf(importedAt)}, and this browser's from ${
      timeOf(hereAt)}.`));
  return label;
}

async function offerImport() {
  const {work, next} = await carriedIn(location.hash).catch(() => ({}));
  const conflicts = work ? conflictsWith(work) : [];
  $("bring").hidden = !work;  // The button that imports.
  $("conflicts").hidden = !conflicts.length;
  $("choices").replaceChildren(...conflicts.map(choiceOf));
  if (!work) {
    $("carried").textContent = "This link is incomplete. Copy all of it, to its very end.";
    return;
  }
  $("carried").textContent = "This link has the progress of another browser. Levels won: " +
    `${countOf(work.levels, ({best}) => best)}. Exercises and hunts done: ${
      countOf(work.written, ({isDone}) => isDone)}. What you have done here stays.`;
  $("bring").onclick = () => {
    importWork(work, [...$("choices").querySelectorAll(":checked")].map(({value}) => value));
    if (isSafe()) location.href = Object.hasOwn(STEPS, next) ? STEPS[next] : $("map").href;
    else $("carried").textContent = "This browser can't keep it: its storage is full or blocked.";
  };
}

// The conflicts change when the visitor writes more, in another tab or before coming back here.
for (const type of ["hashchange", "storage", "pageshow"]) addEventListener(type, offerImport);
