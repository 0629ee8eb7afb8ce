// Exports a visitor's progress on the web site as a link, and imports it in another browser. Later
// releases must still read these links.
//
// The part after the link's "#" is a JSON object, compressed by packed.js, with these fields:
//   next     the step of the course at which to continue
//   levels   each level's last game, and as `best` the fewest moves of a win
//   wins     the moves of each level's last win
//   steps    "passed" or "skipped" for each step: see path.js
//   written  the code that the visitor has written for each exercise or hunt: the present `text`,
//            whether it `isDone`, and the text that has `passed`; but not its `former` versions
import {pack, unpack} from "./packed.js";
import {asObject, parsed, recordStep, store, stored} from "./path.js";

const LEVELS_KEY = "raft-levels";

/**
 * Returns the keys of localStorage that begin with `prefix`, without that prefix. Skips keys with a
 * "#", which hold work that was opened from somebody else's link.
 */
export function namesAfter(prefix) {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length)).filter((name) => name && !name.includes("#"));
  } catch {
    return [];
  }
}

/**
 * Returns a link with this browser's progress. `top` is the relative URL of the site's root. The
 * other browser continues at the step `next`.
 */
export async function carryLink(top, next) {
  const readAll = (prefix, read) => Object.fromEntries(
    namesAfter(prefix).map((name) => [name, read(prefix + name)]));
  const written = readAll("write ", (key) => ({...parsed(key), former: undefined}));
  const progress = {next, levels: parsed(LEVELS_KEY), wins: readAll("win ", parsed),
    steps: readAll("path ", stored), written};
  return new URL(`${top}continue.html#${await pack(JSON.stringify(progress))}`, location.href).href;
}

/** Returns the progress in a link's hash. Rejects if the link is damaged. */
export async function progressInLink(hash) {
  const {next, levels, wins, steps, written} = JSON.parse(await unpack(hash.slice(1)));
  return {next, levels: asObject(levels), wins: asObject(wins), steps: asObject(steps),
    written: asObject(written)};
}

const asText = (value) => typeof value === "string" ? value : undefined;

/**
 * Merges imported progress into this browser's. Of a level's two games, the one with the better
 * win stays. Returns false if the browser can't store the result.
 */
export function mergeIntoStorage({levels, wins, steps, written}) {
  const localLevels = parsed(LEVELS_KEY), bestMoves = (game) => game?.best || Infinity;
  for (const [id, game] of Object.entries(levels)) {
    if (!Object.hasOwn(localLevels, id) || bestMoves(game) < bestMoves(localLevels[id])) {
      localLevels[id] = asObject(game);
    }
  }
  for (const [id, win] of Object.entries(wins)) {
    if (stored(`win ${id}`) === null) store(`win ${id}`, JSON.stringify(win));
  }
  for (const [step, how] of Object.entries(steps)) {
    recordStep(step, how === "passed" ? how : "skipped");
  }
  const areStored = Object.entries(written).map(([id, work]) => {
    const local = parsed(`write ${id}`), text = asText(work?.text) ?? local.text;
    // The imported text wins, unless the exercise is already done here. The editor offers the other
    // text as an earlier version.
    const keptText = local.isDone ? local.text ?? text : text;
    const replacedText = local.isDone ? text : local.text;
    const former = [...local.former ?? []];
    if (replacedText && replacedText !== keptText) {
      former.unshift({text: replacedText, at: Date.now()});
    }
    const {isDone, passed} = local.isDone ? local : asObject(work);
    return store(`write ${id}`,
      JSON.stringify({text: keptText, isDone: isDone === true, passed: asText(passed), former}));
  });
  return store(LEVELS_KEY, JSON.stringify(localLevels)) && areStored.every(Boolean);
}
