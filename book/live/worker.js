// The Web Worker of thread.js. It runs a cluster that contains a learner's function.
import {call} from "./live_cluster.js";

globalThis.requestAnimationFrame = undefined;  // thread.js already waits for the page's frames.

// The first message has the compiled `program`, which live_cluster.js takes from globalThis. Each
// later one has a request for the console's API, which call() handles.
globalThis.onmessage = async ({data: {program, id, request}}) => {
  if (program) Object.assign(globalThis, {program});
  const [method, path, body] = request || [];
  if (!path) return;
  try {
    postMessage({id, result: await call(method, path, body)});
  } catch (error) {
    postMessage({id, error: error.message});
  }
};
