// A visitor's progress in a link, for another browser. Later releases read such links.
//
// Behind its "#" stands, packed:
// {next: a step, levels: {...}, wins: {...}, steps: {...}, written: {...}}.
import {pack, unpack} from "./packed.js";
import {pass, store, stored} from "./path.js";

const LEVELS = "raft-levels";
const objectOr = (value) => value?.constructor === Object ? value : {};

/** The object that the browser keeps under a key; an empty one if there is none. */
export function parsed(key) {
  try {
    return objectOr(JSON.parse(stored(key)));
  } catch {
    return {};
  }
}

/** The rest of each key that begins so. After "#" stands a friend's link. */
export function namesAfter(prefix) {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length)).filter((name) => name && !name.includes("#"));
  } catch {
    return [];
  }
}

/** `top` leads to the site's root. The other browser continues at the step `next`. */
export async function carryLink(top, next) {
  const each = (prefix, read) => Object.fromEntries(
    namesAfter(prefix).map((name) => [name, read(prefix + name)]));
  const written = each("write ", (key) => ({...parsed(key), former: undefined}));
  const progress = {next, levels: parsed(LEVELS), wins: each("win ", parsed),
    steps: each("path ", stored), written};
  return new URL(`${top}continue.html#${await pack(JSON.stringify(progress))}`, location.href).href;
}

/** What a link carries. Fails if it is damaged. */
export async function carriedBy(hash) {
  const {next, levels, wins, steps, written} = JSON.parse(await unpack(hash.slice(1)));
  return {next, levels: objectOr(levels), wins: objectOr(wins), steps: objectOr(steps),
    written: objectOr(written)};
}

const textOr = (value) => typeof value === "string" ? value : undefined;

/** Adds it to this browser's progress, of which nothing is lost. False if it can't be kept. */
export function bring({levels, wins, steps, written}) {
  const own = parsed(LEVELS), movesOf = (game) => game?.best || Infinity;
  for (const [id, game] of Object.entries(levels)) {
    if (!Object.hasOwn(own, id) || movesOf(game) < movesOf(own[id])) own[id] = objectOr(game);
  }
  for (const [id, win] of Object.entries(wins)) {
    if (stored(`win ${id}`) === null) store(`win ${id}`, JSON.stringify(win));
  }
  for (const [step, how] of Object.entries(steps)) pass(step, how === "passed" ? how : "skipped");
  const areKept = Object.entries(written).map(([id, work]) => {
    const here = parsed(`write ${id}`), text = textOr(work?.text) ?? here.text;
    // The editor offers the text that gives way as an earlier version.
    const [stays, gives] = here.isDone ? [here.text ?? text, text] : [text, here.text];
    const former = [...gives && gives !== stays ? [{text: gives, at: Date.now()}] : [],
      ...here.former ?? []];
    const {isDone, passed} = here.isDone ? here : objectOr(work);
    return store(`write ${id}`,
      JSON.stringify({text: stays, isDone: isDone === true, passed: textOr(passed), former}));
  });
  return store(LEVELS, JSON.stringify(own)) && areKept.every(Boolean);
}
