// The page that imports progress from a link made in another browser: see learn/web/carry.js.
import {mergeIntoStorage, progressInLink} from "./carry.js";
import {STEPS} from "./steps.js";

const $ = (id) => document.getElementById(id);
const countOf = (all, isDone) => Object.values(all).filter(isDone).length;

async function offerImport() {
  const carried = await progressInLink(location.hash).catch(() => null);
  $("bring").hidden = !carried;  // The button that imports.
  if (!carried) {
    $("carried").textContent = "This link is incomplete. Copy all of it, to its very end.";
    return;
  }
  $("carried").textContent = "This link has the progress of another browser. Levels won: " +
    `${countOf(carried.levels, (game) => game?.best > 0)}. Exercises and hunts done: ${
      countOf(carried.written, (work) => work?.isDone)}. What you have done here stays.`;
  $("bring").onclick = () => {
    if (mergeIntoStorage(carried)) {
      location.href = Object.hasOwn(STEPS, carried.next) ? STEPS[carried.next] : $("map").href;
    } else {
      $("carried").textContent = "This browser can't keep it: its storage is full or blocked.";
    }
  };
}

addEventListener("hashchange", offerImport);
offerImport();
