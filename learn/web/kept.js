// Decides what a browser keeps of a visitor's work. Every page and every import goes through these
// functions, which follow three rules:
//
//   1. A step that is done stays done, with the code or the moves that have done it.
//   2. Code that is replaced, other than by an edit of it, stays as a former version.
//   3. An import adds to the work here. It replaces only what is known to be older, and code only
//      if the visitor agrees.
//
// Later releases must still read these keys of localStorage. A time is in ms since 1970, and 0 if
// it is unknown.
//
//   "write ID"     the Code of an exercise or a hunt, as JSON
//   "write "       the id of the exercise that was changed last
//   "raft-levels"  the Game of each level by its id, as JSON
//   "win ID"       the `moves` and the `edition` of a level's best win, as JSON
//   "path ID"      "passed" or "skipped", for a step that the visitor has left, such as a mission
//   "scene TITLE"  "played": the console's scenes.js writes it, because it also runs without a site
//   "stop", "way"  the visitor's place on the path (see path.js), and as "moved" its time
//   "compiler"     "loaded", if this browser has cached the editor's compiler
import {asObject, namesAfter, parsed, remove, store, stored} from "./storage.js";

const asText = (value) => typeof value === "string" ? value : undefined;
const asList = (value) => Array.isArray(value) ? value : [];
const asNumber = (value) => Number.isInteger(value) && value > 0 ? value : 0;

/** Returns whether both times are known, and the first is the later one. */
const isLater = (time, other) => other > 0 && time > other;

// Exercises and hunts

/**
 * `text` is the editor's code, and `at` the time of its last change. `passed` is the latest code
 * that has passed the tests. `former` has the replaced versions, the latest first. One that
 * `isOutdone` has passed, and a later solution has taken its place.
 * @typedef {{text?: string, at: number, isDone: boolean, passed?: string,
 *   former: {text: string, at: number, isOutdone?: boolean}[]}} Code
 */

const FORMER_MAX = 20;

const NAME_OF_TL = /\btl\s*::\s*(?:make_)?(expected|unexpected|unexpect|in_place)\b/g;

/** Migrates stored code from tl::expected to std::expected, as learn/practice/migrating.py does. */
export const migrated = (text) =>
  text?.replace(NAME_OF_TL, "std::$1").replace(/[<"]tl\/expected\.hpp[>"]/g, "<expected>");

/** Completes a record from the storage or from a link. @returns {Code} */
function asCode(record) {
  const {text, at, isDone, passed = text, former} = asObject(record);
  return {text: migrated(asText(text)), at: asNumber(at), isDone: isDone === true,
    passed: isDone === true ? migrated(asText(passed)) : undefined,
    former: asList(former).filter((one) => asText(one?.text))
      .map((one) => ({text: migrated(one.text), at: asNumber(one.at),
        ...(one.isOutdone ? {isOutdone: true} : {})}))};
}

export const keptCode = (id) => asCode(parsed(`write ${id}`));

/**
 * Stores `record`. The texts in `replaced` become former versions, unless it still has them. If
 * there are too many versions, the outdone ones go first, and then the last ones of its `former`.
 * @type {(id: string, record: Code, replaced: (string | undefined)[]) => void}
 */
function storeCode(id, record, replaced) {
  const code = asCode(record);  // Pasted code may not be migrated yet.
  const lost = replaced.filter((text) => text?.trim() && ![code.text, code.passed].includes(text));
  /** @type {Code["former"]} */
  const versions = [...lost.map((text) => ({text, at: Date.now()})), ...code.former];
  const former = versions
    .filter(({text}, place) => versions.findIndex((one) => one.text === text) === place)
    .sort((a, b) => Number(a.isOutdone ?? false) - Number(b.isOutdone ?? false))
    .slice(0, FORMER_MAX).sort((a, b) => b.at - a.at);
  store(`write ${id}`, JSON.stringify({...code, former}));
}

/**
 * Keeps the editor's `text`, which is an edit of `origin`. If the stored text is another one, as
 * when another tab has written it, it becomes a former version.
 */
export function keepText(id, text, origin = "") {
  const old = keptCode(id);
  storeCode(id, {...old, text, at: Date.now()}, old.text === migrated(origin) ? [] : [old.text]);
  if (!id.startsWith("hunt-")) store("write ", id);
}

/** Records that `text` has passed the tests. A failure is not recorded, so it undoes nothing. */
export function keepPass(id, text) {
  const old = keptCode(id);
  const isOutdone = old.passed?.trim() && ![old.text, migrated(text)].includes(old.passed);
  const outdone = isOutdone ? [{text: old.passed, at: Date.now(), isOutdone: true}] : [];
  storeCode(id, {...old, isDone: true, passed: text, former: [...outdone, ...old.former]}, []);
}

/** Keeps `text` as a former version, and leaves the editor's code alone. */
export const keepAside = (id, text) => storeCode(id, keptCode(id), [text]);

/** Returns the id of the exercise that was changed last, if any. */
export const lastExercise = () => stored("write ")?.split("#")[0];

/** Returns the ids that have code. An id with a "#" has somebody else's, from a link. */
export const idsWithCode = () => namesAfter("write ").filter((id) => id && !id.includes("#"));

/** `replaces` says whether the imported text takes the place of another one in the editor. */
function importCode(id, imported, replaces) {
  const here = keptCode(id);
  const {text, at} = imported.text?.trim() && (replaces || !here.text?.trim()) ? imported : here;
  const code = {text, at, isDone: here.isDone || imported.isDone,
    passed: here.passed ?? imported.passed, former: [...here.former, ...imported.former]};
  storeCode(id, code, [here.text, imported.text, imported.passed]);
}

/** Notes that the browser has cached the compiler. It evicts the note with the cache. */
export const noteCompiler = () => store("compiler", "loaded");
export const hasCompiler = () => Boolean(stored("compiler"));

// Levels

/**
 * `best` is the fewest moves of a win, or 0. `moves` is the last game, which was played at the time
 * `at`, under this `edition` of the level's rules.
 * @typedef {{best: number, moves: string[], edition?: number, at: number}} Game
 */

/** Completes a record from the storage or from a link. @returns {Game} */
function asGame(record) {
  const {best, moves, edition, at} = asObject(record);
  return {best: asNumber(best), moves: asList(moves), edition, at: asNumber(at)};
}

const gameOf = (id) => asGame(parsed("raft-levels")[id]);

/** Stores `game`, with the better one of the stored win and a win in `moves` moves, if not 0. */
function storeGame(id, game, moves) {
  const wins = [gameOf(id).best, moves].filter(Boolean), best = wins.length && Math.min(...wins);
  const games = {...parsed("raft-levels"), [id]: asGame({...game, best})};
  store("raft-levels", JSON.stringify(games));
}

/** Stores a win, unless the stored one is of a later edition, or of the same and no longer. */
function storeWin(id, {moves, edition}) {
  const old = asGame(parsed(`win ${id}`)), editionsAhead = (edition ?? 1) - (old.edition ?? 1);
  const isBetter = editionsAhead ? editionsAhead > 0 : moves.length < old.moves.length;
  if (isBetter || !old.moves.length) store(`win ${id}`, JSON.stringify({moves, edition}));
}

/** Returns the fewest moves with which the visitor has won a level; 0 if it is not won. */
export const movesOf = (id) => gameOf(id).best;

export const levelsWon = () => Object.keys(parsed("raft-levels")).filter(movesOf);

/** Returns the fewest moves of a win (`best`, or 0), and this edition's last game (`moves`). */
export function progressOf({id, edition}) {
  const game = gameOf(id);
  return {best: game.best, moves: game.edition === edition ? game.moves : []};
}

/** Returns the moves of the best win in this edition, or none. */
export function winOf({id, edition}) {
  const win = asGame(parsed(`win ${id}`));
  return win.edition === edition ? win.moves : [];
}

/** Keeps the player's own game. */
export function keepGame(level, moves, isWon) {
  const {id, edition} = level;
  // A game that is only opened again has not become newer.
  const at = `${moves}` === `${progressOf(level).moves}` ? gameOf(id).at : Date.now();
  storeGame(id, {moves, edition, at}, isWon ? moves.length : 0);
  if (isWon) storeWin(id, {moves, edition});
}

function importGame(id, imported) {
  const here = gameOf(id);
  const isTaken = !here.moves.length || imported.moves.length && isLater(imported.at, here.at);
  storeGame(id, isTaken ? imported : here, imported.best);
}

// The other steps, and the place on the path

/** Returns whether the visitor has gone past the step, either finishing or skipping it. */
export const isPassed = (step) => stored(`path ${step}`) !== null;

/** Returns whether the visitor has finished a step that is no level, and has no editor. */
export const isFinished = (step) => stored(`path ${step}`) === "passed";

export const stepsFinished = () => namesAfter("path ").filter(isFinished);

/** Records that the visitor has left a step. `how` is "skipped" if the step is not finished. */
export function recordStep(step, how = "passed") {
  if (!isFinished(step)) store(`path ${step}`, how);
}

/** Forgets that the visitor has skipped the step, if they have. */
export function forgetSkip(step) {
  if (!isFinished(step)) remove(`path ${step}`);
}

/** Returns the visitor's `stop` and `way`, each null if there is none, and when they `moved`. */
export const keptPlace = () =>
  ({stop: stored("stop"), way: stored("way"), moved: asNumber(Number(stored("moved")))});

/** @type {(key: "stop" | "way", value: string) => void} */
export function keepPlace(key, value) {
  store(key, value);
  store("moved", `${Date.now()}`);
}

function importPlace(imported) {
  const here = keptPlace(), isNewer = isLater(imported.moved, here.moved);
  for (const key of ["stop", "way", "moved"]) {
    if (imported[key] && (isNewer || !here[key])) store(key, `${imported[key]}`);
  }
}

/** Returns whether the visitor has worked on any step, wherever they have entered the course. */
export const hasBegun = () =>
  ["stop", "path ", "win ", "write "].some((prefix) => namesAfter(prefix).length > 0);

// All work, for another browser

const byName = (names, valueOf) => Object.fromEntries(names.map((name) => [name, valueOf(name)]));
const each = (all, convert) => byName(Object.keys(asObject(all)), (name) => convert(all[name]));

/** Returns all work in this browser. Links hold this object, so never rename its fields. */
export const allWork = () => asWork({
  written: byName(idsWithCode(), keptCode), last: lastExercise(), levels: parsed("raft-levels"),
  wins: byName(namesAfter("win "), (id) => parsed(`win ${id}`)),
  steps: byName(namesAfter("path "), (step) => stored(`path ${step}`)),
  scenes: namesAfter("scene "), ...keptPlace()});

/** Completes a result of allWork() that has come with a link, which may be of an older release. */
export const asWork = ({written, last, levels, wins, steps, scenes, stop, way, moved}) => ({
  written: each(written, asCode), last: asText(last), levels: each(levels, asGame),
  wins: each(wins, asGame), steps: each(steps, (how) => how === "passed" ? how : "skipped"),
  scenes: asList(scenes), stop: asText(stop), way: asText(way), moved: asNumber(moved)});

/**
 * Returns each exercise or hunt for which `work` has other code than the editor here, with the
 * times of both texts. `isAdvised` says that the imported text is the later one, and that no
 * solution would leave the editor for it.
 */
export function conflictsWith({written}) {
  return Object.entries(written).flatMap(([id, imported]) => {
    const here = keptCode(id);
    if (!here.text?.trim() || !imported.text?.trim() || here.text === imported.text) return [];
    return [{id, hereAt: here.at, importedAt: imported.at,
      isAdvised: !here.isDone && isLater(imported.at, here.at)}];
  });
}

/**
 * Adds a result of asWork() to this browser's work. `replaced` has the ids of conflictsWith() for
 * which the visitor has chosen the imported text.
 */
export function importWork(work, replaced) {
  for (const [id, code] of Object.entries(work.written)) {
    importCode(id, code, replaced.includes(id));
  }
  if (work.last && !lastExercise()) store("write ", work.last);
  for (const [id, game] of Object.entries(work.levels)) importGame(id, game);
  for (const [id, win] of Object.entries(work.wins)) storeWin(id, win);
  for (const [step, how] of Object.entries(work.steps)) recordStep(step, how);
  for (const title of work.scenes) store(`scene ${title}`, "played");
  importPlace(work);
}
