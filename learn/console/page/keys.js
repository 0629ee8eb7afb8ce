// Binds keys and buttons to the actions of actions.js.
import {acts, client, pick} from "./actions.js";
import {view} from "./clock.js";
import {$} from "./dom.js";
import {showHelp} from "./help.js";

// Each key's action, by its name in `acts`. HELP says what they do.
const KEYS = {
  x: "kill", z: "pause", i: "cut", h: "heal", r: "restart", w: "put", g: "get", b: "load",
  e: "why",
  j: "on", ArrowRight: "on", ArrowDown: "on",
  k: "back", ArrowLeft: "back", ArrowUp: "back",
  n: "next", p: "before", " ": "hold", l: "live", Escape: "live",
  Home: "first", End: "live",
};

// These actions need a running cluster, so a saved recording ignores their keys.
const FOR_A_CLUSTER = /^(kill|pause|cut|heal|restart|put|get|load|live)$/;

const HELP = {
  "1 – 9": "select a node",
  "x": "kill it: kill -9",
  "z": "pause it, or resume it",
  "i": "cut it off (a network partition), or heal it",
  "r": "restart it",
  "h": "heal all links",
  "w  g  b": "put, get, put a load on the cluster",
  "e": "explain this message, or what happened, with the code",
  "space": "freeze the picture; the cluster keeps running",
  "← →  j k": "previous or next message",
  "p  n": "previous or next turning point",
  "home": "the beginning of the recording",
  "l": "back to the live view",
};

const showKeys = () => showHelp("Keys", Object.entries(HELP));

// Whether the element that has the focus needs the key itself.
function isTaken(key, focused) {
  if (focused.matches("select, textarea")) return true;  // Letters select options there.
  if (focused.matches("input:not([type=radio])")) {
    return focused.type !== "range" || /^(Arrow|Home|End|Page)/.test(key);
  }
  if (!focused.matches("button, input")) return false;
  return [" ", "Enter"].includes(key) ||
    focused.matches("input") && key.startsWith("Arrow");
}

// Returns the key's name. For a digit, which may need Shift, and for a non-ASCII letter, the
// physical key counts.
const keyOf = ({key, code}) => key.length > 1 || key === "?" ? key
  : /^Digit/.test(code) || key > "~" ? code.replace(/^(Key|Digit)/, "").toLowerCase()
  : key.toLowerCase();

function onKey(event) {
  const {target} = event;
  const key = keyOf(event);
  if (event.ctrlKey || event.metaKey || event.altKey || $("help").open) return;
  if (isTaken(key, target)) return;
  if (document.body.classList.contains("small")) {
    // The page is in a chapter's iframe, so keys should scroll the chapter. Browsers pass
    // on all scrolling keys except the space bar.
    const pages = event.shiftKey ? -0.9 : 0.9;
    if (key === " ") parent.scrollBy(0, pages * parent.innerHeight);
    return;
  }
  if (key === "?") showKeys();
  else if (/^[1-9]$/.test(key)) pick(Number(key));
  const what = Object.hasOwn(KEYS, key) && KEYS[key];
  if (!what || view.isSaved && FOR_A_CLUSTER.test(what)) return;
  event.preventDefault();
  acts[what]();
}

export function listenToLearner() {
  for (const one of document.querySelectorAll("#player button")) {
    /** @type {HTMLElement} */ (one).title = one.getAttribute("aria-label");
  }
  document.addEventListener("keydown", onKey);
  document.addEventListener("click", (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const element = /** @type {HTMLElement} */ (target.closest("[data-act]"));
    if (element) acts[element.dataset.act]();
  });
  $("client").addEventListener("submit", (event) => {
    event.preventDefault();
    client($("line").value);
  });
  $("keys-button").addEventListener("click", showKeys);
}
