// The page's link to the launcher, which runs the nodes: polls for events, and runs actions.
import {ADVICE, call} from "./api.js";
import {followLive, go, end, record, realNow, view} from "./clock.js";
import {$} from "./dom.js";
import {isBusy} from "./questions.js";
import {recording} from "./recording.js";

/**
 * Two sentences on why the page gets no events from the cluster, or null if it gets them.
 * @type {string[] | null}
 */
export let trouble = null;

/** @returns {string[]} */
export const troubleOf = (error) => error.status === 401
  ? ["This page can't see the cluster.",
    "Open the address that ./play has printed: it changes at each start."]
  : ["The cluster doesn't respond.", error.advice || ADVICE];

/** Shows the shell command that is equivalent to an action, from the action's result. */
export function showCommand(result) {
  if (result?.command) $("command").textContent = `$ ${result.command}`;
}

/** Runs an action, shows its shell command or error, and on success goes to the live view. */
export async function run(act) {
  try {
    showCommand(await act());
    followLive();
  } catch (error) {
    $("command").textContent = error.message;
  }
}

/** @param {number} ms */
export const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

/** Polls for events, and records them. Returns only if the token is rejected. */
export async function pollEvents() {
  let after = 0;
  for (;;) {
    try {
      const news = await call("GET", `events?after=${after}`);
      after = news.next;
      // Only a cluster inside the page has a `speed` factor.
      view.heard = {now: news.now_us / 1000, at: performance.now(),
        speed: news.speed ?? 1};
      for (const event of news.events) record(event);
      if (view.catchesUp && !news.has_more) {
        view.catchesUp = false;
        go(Math.max(0, end() - 100));
      }
      trouble = null;
      // If the nodes are under load, polling less often leaves more CPU time to the nodes.
      if (isBusy(recording.last, realNow())) await sleep(200);
    } catch (error) {
      trouble = troubleOf(error);
      if (error.status === 401) return;
      await sleep(1000);
    }
  }
}
