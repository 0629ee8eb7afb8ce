// The address says what the page shows: "?stage=6&scene=A split vote" while a scene is
// played, and else the moment, behind "#". So each can be sent to a friend, and the
// browser's Back leaves a scene, not the page.
import {end, go, view} from "./clock.js";
import {$, button, rest} from "./dom.js";
import {sleep} from "./launcher.js";
import {call, isLearners} from "./live_cluster.js";
import {momentInPicture, playMoment} from "./moment.js";
import {recording} from "./recording.js";
import {leaveScene, titleOfScene} from "./scenes.js";
import {cluster} from "./state.js";
import {card, welcome} from "./welcome.js";

/** Links of earlier releases have other words in some titles. */
export const sceneInAddress = () => (new URLSearchParams(location.search).get("scene") || "")
  .replace("A copy", "A replica").replace("whose answer", "whose response")
  .replace("replica forgets", "replica misses a write").replace("replica is repaired", "replica restarts")
  .replace("A snapshot for a follower", "A follower falls far behind").replace(/^Figure 8:.*/, "Figure 8");

/** @type {(how: "pushState" | "replaceState", scene: string, moment?: string) => void} */
function write(how, scene, moment = "") {
  const options = new URLSearchParams(location.search);
  options.set("stage", cluster.info.number);
  if (scene) options.set("scene", scene); else options.delete("scene");
  history[how]("ours", "", `${location.pathname}?${options}${moment && `#${moment}`}`);
}

/** Plays the first scene whose title begins so. */
export async function openScene(title) {
  leaveScene();
  $("scenes-button").click();
  for (;;) {
    const scene = [...document.querySelectorAll("#scene li button")]
      .find((one) => one.textContent.startsWith(title));
    if (scene) return /** @type {any} */ (scene).click();
    await sleep(20);
  }
}

/** Shows the moment of the address, at which time stands still. */
export async function openMoment() {
  const isOwn = history.state === "ours";
  const begin = () => cluster.info.can.elect || isLearners ? welcome() : $("scene").hidden = true;
  if (!await playMoment(location.hash.slice(1))) {
    write("replaceState", "");
    card("This link can't be replayed", "It is incomplete, or comes from another version of " +
      "the course. So this is a new cluster.", button("Continue", begin, "go"));
    return;
  }
  while (!recording.moments.length) await sleep(20);
  go(end());
  if (isLearners) {  // It was sent to be broken.
    await call("PUT", "speed", {speed: 1, isStill: false});
    return begin();
  }
  const {text} = card(isOwn ? "Where you were" : "A moment that you were sent",
    "The cluster is paused. Look around, then resume it, or act on a node.",
    button("Resume from here", () => call("PUT", "speed", {speed: 1, isStill: false}), "go"));
  const look = () => {
    if ($("scene").hidden || !text.isConnected) return;  // Closed, or there are scenes.
    if (view.heard.speed) begin(); else rest(look);
  };
  rest(look);
}

let kept = "";  // The moment that is in the address.

async function keep() {
  const title = titleOfScene();
  if (title && !(sceneInAddress() && title.startsWith(sceneInAddress()))) {
    write("pushState", title);
  } else if (!title) {
    // The latest turning point, or where the learner holds the picture. A link to a
    // cluster to which nothing was done is a link to the page.
    const turn = recording.notes.filter(({flag, at}) => flag && at.d <= view.at).pop();
    const now = `${turn?.at.d} ${view.isLive || view.at}`;
    if (now !== kept && (await call("GET", "acts")).length > 1) {
      const moment = await momentInPicture();
      if (!titleOfScene()) write("replaceState", "", moment);
      kept = now;
    }
  }
  // Browsers refuse a hundred in half a minute. Out of sight, there is no frame.
  setTimeout(() => rest(keep), 800);
}

async function copy({target}) {
  if (!titleOfScene()) write("replaceState", "", await momentInPicture());
  const isCopied = await navigator.clipboard?.writeText(location.href)
    .then(() => true, () => false);
  target.textContent = !location.hash && !titleOfScene() ? "No link after 30 min"
    : isCopied ? "Copied" : "See the address bar";
  await sleep(2000);
  target.textContent = "Copy link";
}

export function keepAddress() {
  const link = button("Copy link", copy);
  link.title = "A link to this moment, or to this scene";
  $("save").before(link);
  addEventListener("popstate", () => {
    kept = "";
    if (sceneInAddress()) openScene(sceneInAddress()); else leaveScene();
  });
  // Another link was opened in this tab.
  addEventListener("hashchange", () => history.state || location.reload());
  keep();
}
