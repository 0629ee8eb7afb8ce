// A learner's function may never return. So a cluster that contains one runs in a Web Worker
// (worker.js), which the page terminates after a time limit. This file forwards the calls of
// live_cluster.js to that worker.
const TIME_LIMIT_MS = 10000;  // A poll for events that takes longer counts as an endless loop.

let worker = /** @type {Worker | null} */ (null), requests = 0;
let failure = /** @type {Error | null} */ (null);  // Why the thread has ended.
const pending = new Map();

function end(error) {
  worker.terminate();
  failure = error;
  for (const {fail, timer} of pending.values()) {
    clearTimeout(timer);
    fail(error);
  }
  pending.clear();
}

function begin(program) {
  worker = new Worker(`worker.js${location.search}${location.hash}`, {type: "module"});
  worker.postMessage({program});
  // The page shows an error's `advice` to the visitor.
  worker.onerror = ({message = "its thread could not be loaded"}) => end(Object.assign(
    new Error(message), {advice: `The page has failed: ${message}. Reload it.`}));
  worker.onmessage = ({data: {id, result, error}}) => {
    const {done, fail, timer} = pending.get(id);
    clearTimeout(timer);
    pending.delete(id);
    if (error) fail(new Error(error)); else done(result);
  };
}

/**
 * Runs call(...request) of live_cluster.js in the worker, and returns its result. `program` is the
 * cluster's compiled WebAssembly, and `request` is like one of HTTP: a method, a path and a body.
 */
export async function askThread(program, ...request) {
  const isPoll = request[1].startsWith("events");
  if (isPoll) await new Promise(requestAnimationFrame);  // A hidden tab waits here.
  if (!worker) begin(program);
  if (failure) throw failure;
  return new Promise((done, fail) => {
    const timer = isPoll && setTimeout(end, TIME_LIMIT_MS, new Error("an endless loop"));
    pending.set(++requests, {done, fail, timer});
    worker.postMessage({id: requests, request});
  });
}
