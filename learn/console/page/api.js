// Sends requests to the launcher, the process that runs the nodes. On the course's web site,
// the cluster runs in the page itself, and book/live/live_cluster.js replaces this file.

/** The page's word for the nodes, as in "5 processes". @type {string} */
export const KIND = "processes";
/** The advice that the page shows if the cluster doesn't respond. */
export const ADVICE = "Is ./play still running?";
/** Whether the nodes run a learner's function. @type {boolean} */
export const isLearners = false;
/**
 * The election timeout that a scene calls "lenient". It usually lets a client's process start
 * and reach a leader that is cut off, before the other nodes elect a new one.
 * @type {string}
 */
export const LENIENT_TIMEOUT = "1200:2400";

// Returns the access token: the part of the address after "#", which browsers never send.
// Moves it from the address bar into sessionStorage, if that is available.
function takeToken() {
  if (location.protocol === "file:") return "";
  const sent = location.hash.slice(1);
  try {
    if (!sent) return sessionStorage.getItem("token") || "";
    sessionStorage.setItem("token", sent);
    history.replaceState(null, "", location.pathname);
  } catch {
    // The browser blocks storage, so the token stays in the address.
  }
  return sent;
}

const token = takeToken();
// The address of a restarted launcher differs only in its token, so opening it loads nothing.
addEventListener("hashchange", () => location.reload());

// Sends a request, and resolves to its JSON response. Throws the launcher's error message.
/** @type {(method: string, path: string, body?: any) => Promise<any>} */
export async function call(method, path, body) {
  const response = await fetch(`/api/${path}`, {method,
    headers: {"X-Console-Token": token}, body: body && JSON.stringify(body)})
    .catch(() => { throw new Error("the launcher doesn't respond"); });
  const result = await response.json();
  if (response.ok) return result;
  throw Object.assign(new Error(result.error), {status: response.status});
}
