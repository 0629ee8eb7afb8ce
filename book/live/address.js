// Keeps the URL in step with the page: "?stage=6&scene=A split vote" while a scene (a scripted
// demonstration) plays, and otherwise a moment after "#": the actions that replay the cluster up to
// one point in time. So a visitor can share either, and the browser's Back button leaves a scene,
// not the page.
import {end, go, view} from "./clock.js";
import {$, button, requestSlowFrame, unknownNotice} from "./dom.js";
import {sleep} from "./launcher.js";
import {call, isLearners} from "./live_cluster.js";
import {momentInPicture, playMoment} from "./moment.js";
import {recording} from "./recording.js";
import {leaveScene, titleOfScene} from "./scenes.js";
import {cluster} from "./state.js";
import {card, welcome} from "./welcome.js";

/** Returns the scene's title in the URL, or "". */
export const sceneInAddress = () => new URLSearchParams(location.search).get("scene") || "";

/**
 * Puts a scene or a moment into the URL. The history state "ours" marks a URL that this page has
 * written, as opposed to a link that was opened.
 * @type {(how: "pushState" | "replaceState", scene: string, moment?: string) => void}
 */
function writeAddress(how, scene, moment = "") {
  const options = new URLSearchParams(location.search);
  options.set("stage", cluster.info.number);
  if (scene) options.set("scene", scene); else options.delete("scene");
  history[how]("ours", "", `${location.pathname}?${options}${moment && `#${moment}`}`);
}

/** Plays the first scene whose title begins with `title`, or else lists the scenes. */
export async function openScene(title) {
  leaveScene();
  $("scenes-button").click();
  const listed = () => [...document.querySelectorAll("#scene li button")];
  // The panel may still have the list of an earlier time, but it is hidden then.
  while ($("scene").hidden || !listed().length) await sleep(20);
  const scene = /** @type {any} */ (listed().find((one) => one.textContent.startsWith(title)));
  if (scene) scene.click();
  else $("scene").firstChild.after(unknownNotice("scene", title, "the list of this stage"));
}

/** Replays the moment in the URL, and pauses the cluster there. */
export async function openMoment() {
  const isOwn = history.state === "ours";
  const begin = () => {  // Shows the welcome card, or else hides the box for cards.
    if (cluster.info.can.elect || isLearners) welcome();
    else $("scene").hidden = true;
  };
  if (!await playMoment(location.hash.slice(1))) {
    writeAddress("replaceState", "");
    card("This link can't be replayed", "It is incomplete, or comes from another version of " +
      "the course. So this is a new cluster.", button("Continue", begin, "go"));
    return;
  }
  while (!recording.moments.length) await sleep(20);
  go(end());
  // A replayed cluster stays paused until a request has `isStill: false`.
  if (isLearners) {  // The link invites a friend to break this cluster, so it runs on.
    await call("PUT", "speed", {speed: 1, isStill: false});
    return begin();
  }
  const {text} = card(isOwn ? "Where you were" : "A moment that you were sent",
    "The cluster is paused. Look around, then resume it, or act on a node.",
    button("Resume from here", () => call("PUT", "speed", {speed: 1, isStill: false}), "go"));
  const waitForResume = () => {
    if ($("scene").hidden || !text.isConnected) return;  // The card is closed or replaced.
    // The speed is 0 while paused.
    if (view.heard.speed) begin(); else requestSlowFrame(waitForResume);
  };
  requestSlowFrame(waitForResume);
}

let momentKey = "";  // Identifies the moment that the URL has.

/** Updates the URL if the scene or the moment has changed, and schedules itself again. */
async function updateAddress() {
  const title = titleOfScene();
  if (title && !(sceneInAddress() && title.startsWith(sceneInAddress()))) {
    writeAddress("pushState", title);
  } else if (!title) {
    // The URL changes at each event with a flag on the timeline, such as an election, and when the
    // visitor pauses the picture. `at.d` is when the picture shows the event. "acts" lists the
    // actions on the cluster. The first is its creation, which alone needs no moment.
    const flagged = recording.notes.filter(({flag, at}) => flag && at.d <= view.at).pop();
    const now = `${flagged?.at.d} ${view.isLive || view.at}`;
    if (now !== momentKey && (await call("GET", "acts")).length > 1) {
      const moment = await momentInPicture();
      if (!titleOfScene()) writeAddress("replaceState", "", moment);
      momentKey = now;
    }
  }
  // Browsers refuse 100 history updates in 30 s. A hidden tab gets no frames, so it makes none.
  setTimeout(() => requestSlowFrame(updateAddress), 800);
}

async function copyLink({target}) {
  if (!titleOfScene()) writeAddress("replaceState", "", await momentInPicture());
  const isCopied = await navigator.clipboard?.writeText(location.href)
    .then(() => true, () => false);
  target.textContent = !location.hash && !titleOfScene() ? "No link after 30 min"
    : isCopied ? "Copied" : "See the address bar";
  await sleep(2000);
  target.textContent = "Copy link";
}

/** Adds the button "Copy link", and starts to update the URL. */
export function keepAddress() {
  const link = button("Copy link", copyLink);
  link.title = "A link to this moment, or to this scene";
  $("save").before(link);
  addEventListener("popstate", () => {
    momentKey = "";
    if (sceneInAddress()) openScene(sceneInAddress()); else leaveScene();
  });
  // Another link was opened in this tab.
  addEventListener("hashchange", () => history.state || location.reload());
  updateAddress();
}
