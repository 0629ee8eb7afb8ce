// Tests that a shared link reproduces the same moment of the web site's simulated cluster in
// another browser. A worker thread plays the other browser. no_browser.mjs says how to run it.
import assert from "node:assert/strict";
import test from "node:test";
import {Worker, isMainThread, parentPort} from "node:worker_threads";
import {load, runRandomHistory, pass} from "./no_browser.mjs";

const {go} = await load("clock.js");
const {momentInPicture, playMoment} = await load("moment.js");
const {recording} = await load("recording.js");
const {change, emptyState} = await load("state.js");
const {pack, unpack} = await load("packed.js");

// Returns each node's state after these events.
function stateAfter(events) {
  const state = emptyState();
  for (const event of events) change(state, event, event.time_us / 1000);
  return Object.values(state.nodes).map(({process, role, term, vote, log, commit}) =>
    ({process, role, term, vote, log, commit}));
}

// Opens a link. Returns the nodes' states, or null if the page can't reproduce the moment.
async function open(link) {
  await pass(20);
  const isSame = await playMoment(link), events = await pass(1000);
  return isSame ? stateAfter(events) : null;
}

async function testLinks() {
  const other = new Worker(new URL(import.meta.url));
  const openInOtherBrowser = (link) => new Promise((done) => {
    other.once("message", done);
    other.postMessage(link);
  });

  await test("a link shows the terms, leaders and logs of its moment", async () => {
    for (let seed = 1; seed <= 17; seed++) {
      await runRandomHistory(seed);
      const {moments, last} = recording;
      const history = moments.filter(({t}) => t >= last.began);
      // Pick a moment a third, two thirds or all of the way through the history.
      const moment = history[Math.floor(history.length * (seed % 3 + 1) / 3) - 1];
      go(moment.d);

      const link = await momentInPicture();

      assert.ok(link.length < 500);
      assert.deepEqual(await openInOtherBrowser(link), stateAfter(
        history.filter(({t}) => t <= moment.t).map(({event}) => event)), `seed ${seed}`);
    }
  });

  await test("a link that shows another history says so", async () => {
    const link = await momentInPicture();
    const ofOtherSeed = await pack((await unpack(link)).replace('"seed":', '"seed":1'));
    for (const wrong of ["", "x", "<b>", link.slice(0, link.length >> 1), ofOtherSeed]) {
      assert.equal(await openInOtherBrowser(wrong), null, wrong);
    }
    assert.ok(await openInOtherBrowser(link));
  });

  await test("a link that is posted without its trailing punctuation still works", async () => {
    for (let size = 0; size < 1000; size++) {
      const text = Array.from({length: size}, (_, i) => i ** 3 % size % 40).join("");
      assert.equal(await unpack((await pack(text)).replace(/[?!.,:*_~]+$/, "")), text);
    }
  });
  await other.terminate();
}

if (isMainThread) await testLinks();
else parentPort.on("message", async (link) => parentPort.postMessage(await open(link)));
