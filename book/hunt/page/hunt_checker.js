// The page's side of hunter.js: one request at a time, and a way to stop it.

/** The learner has stopped the request. */
export class Stopped extends Error {}

let hunter = /** @type {any} */ (null), last = /** @type {Promise<any>} */ (Promise.resolve());
let round = 0;  // Another one begins with each stop().
let fail = (error) => {};

/** The verdict on {text, hunt, words}. `hear` gets the bytes that have come, and 0 when all have. */
export function judge(request, hear) {
  const asked = round;
  last = last.catch(() => {}).then(() => new Promise((resolve, reject) => {
    if (asked !== round) return reject(new Stopped());
    fail = (error) => {
      hunter?.terminate();
      hunter = null;
      reject(error);
    };
    hunter ||= new Worker("hunter.js", {type: "module"});
    hunter.onmessage = ({data}) => {
      if ("loaded" in data) hear(data.loaded);
      else if (data.verdict) resolve(data.verdict);
      else fail(new Error(data.broken));
    };
    hunter.onerror = ({message}) => fail(new Error(message));
    hunter.postMessage(request);
  }));
  return last;
}

/** Ends the thread, and all requests. */
export function stop() {
  round++;
  fail(new Stopped());
}
