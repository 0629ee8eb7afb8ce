// The evening's closing page. An address that ends with "#done=two-votes:6,6.4:1" shows a
// friend's evening: each level with its moves. It changes nothing in this browser.
import {isDone, markEntries, movesOf} from "./progress.js";

const $ = (id) => document.getElementById(id);
const entries = [...document.querySelectorAll("#deeds .entry")];
const nameOf = ({step, level}) => level || step;
const ownScore = (step) => step.level ? movesOf(step.level) : Number(isDone(step));
const many = (count, word) => `${count} ${word}${count === 1 ? "" : "s"}`;

function sharedScore(shared) {
  const scores = new Map(shared.split(",").map((one) => one.split(":")));
  return (step) => /^\d{1,4}$/.test(scores.get(nameOf(step))) ? +scores.get(nameOf(step)) : 0;
}

function headline(who) {
  const done = (id) => [...$(id).querySelectorAll("li:has(.committed)")];
  const ways = done("broke").length, functions = done("repaired").length;
  const bugs = done("caught").reduce((sum, row) => sum + Number(row.dataset.bugs), 0);
  const deeds = [ways && `broke a cluster in ${many(ways, "way")}`,
    functions && `repaired ${many(functions, "function")}`,
    bugs && `caught ${many(bugs, "bug")}`].filter(Boolean);
  return deeds.length ? `${who} ${new Intl.ListFormat("en").format(deeds)}.`
    : "The cluster is still unbroken.";
}

function drawEvening() {
  const shared = new URLSearchParams(location.hash.slice(1)).get("done");
  const scoreOf = shared === null ? ownScore : sharedScore(shared);
  markEntries((step) => scoreOf(step) > 0);
  for (const {dataset: step, parentElement: row} of entries) {
    row.querySelector("small").textContent =
      !scoreOf(step) ? "still open" : step.level ? `in ${many(scoreOf(step), "move")}` : "";
    // A lesson would spoil a step that this visitor has not done.
    row.querySelector(".goal").hidden = shared === null && scoreOf(step) > 0;
    row.querySelector(".lesson").hidden = !row.querySelector(".goal").hidden;
  }
  $("headline").textContent = headline(shared === null ? "You" : "Your friend");
  $("own").hidden = $("sharing").hidden = shared !== null;
  $("invitation").hidden = shared === null;
}

$("share").addEventListener("click", async ({target}) => {
  const done = entries.map(({dataset}) => dataset).filter(ownScore)
    .map((step) => `${nameOf(step)}:${ownScore(step)}`);
  Object.assign($("link"), {hidden: false, value: new URL(`#done=${done}`, location.href)});
  $("link").select();
  try {
    await navigator.clipboard.writeText($("link").value);
    target.textContent = "The link is copied";
  } catch {
    target.textContent = "Copy this link";
  }
});
for (const type of ["pageshow", "hashchange"]) addEventListener(type, drawEvening);
