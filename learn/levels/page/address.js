// A game in a link, and the player's progress in the browser. Later releases read both.
//
// A link ends with "#amnesia", or with a game: "#amnesia/t1.t3.d12-3k9f". Each move is the
// letter of its verb and the rest of its text. The last four characters are a checksum. If a
// level's rules have changed, "v2" before the moves names their edition.
const LETTERS = {deliver: "d", drop: "x", copy: "c", write: "w", retry: "y", read: "r", timeout: "t",
  heartbeat: "h", snapshot: "s", store: "f", restart: "p", crash: "k", run: "g"};
const VERBS = Object.fromEntries(Object.entries(LETTERS).map(([verb, letter]) => [letter, verb]));

function checksumOf(text) {
  let sum = 0;
  for (const letter of text) sum = (sum * 37 + letter.charCodeAt(0)) % 1679609;  // a prime below 36 ** 4
  return sum.toString(36).padStart(4, "0");
}

export function addressOf({id, edition = 1}, moves) {
  const words = moves.map((move) => move.replace(/^\w+/, (verb) => LETTERS[verb]).replaceAll(" ", ""));
  const game = `${id}/${edition > 1 ? `v${edition}.` : ""}${words.join(".")}`.toLowerCase();
  return moves.length ? `#${game}-${checksumOf(game)}` : `#${id}`;
}

function moveOf(word) {
  const [, letter, ...rest] = word.match(/^([a-z])(\d?)([\dab]?)(\d*)$/) ?? [];
  return VERBS[letter] && [VERBS[letter], ...rest.filter(Boolean).map((part) => part.toUpperCase())].join(" ");
}

/**
 * The level's id, its edition and the moves in a link; `moves` is null if they are damaged. It forgives what
 * a chat or a mail does to a link: percent signs, capitals, and punctuation at its end.
 */
export function gameIn(address) {
  const text = address.replace(/%([\da-f]{2})/gi, (_, code) => String.fromCharCode(parseInt(code, 16)))
    .toLowerCase().replace(/^#/, "").replace(/[\s.,;:!?)>"']{1,9}$/, "");
  const [id, ...rest] = text.split("/");
  if (!rest.join("")) return {id, moves: []};
  const game = text.slice(0, -5), [, edition = 1, words] = game.slice(id.length + 1).match(/^(?:v(\d)\.)?(.*)/s);
  const moves = words.split(".").map(moveOf);
  return {id, edition: Number(edition), moves: text === `${game}-${checksumOf(game)}` && moves.every(Boolean) ? moves : null};
}

const KEY = "raft-levels";
let progress = {};  // as it was last read or written, in case the browser keeps nothing

function allProgress() {
  try {
    const stored = JSON.parse(localStorage.getItem(KEY));
    if (stored?.constructor === Object) progress = {...progress, ...stored};
  } catch { /* It is blocked, or damaged. */ }
  return progress;
}

/** The player's fewest moves that have won a level (0: none have), and the last game of its edition. */
export function progressOf({id, edition}) {
  const {best, moves, edition: played} = allProgress()[id] ?? {};
  return {best: Number.isInteger(best) && best > 0 ? best : 0, moves: Array.isArray(moves) && played === edition ? moves : []};
}

/** The moves of the player's last win in this edition. They stay when the player starts over. */
export function lastWinOf({id, edition}) {
  try {
    const {moves, edition: played} = JSON.parse(localStorage.getItem(`win ${id}`));
    return Array.isArray(moves) && played === edition ? moves : [];
  } catch {
    return [];
  }
}

/** In how many moves a friend has won this level, if the address has a challenge of learn/web/share.js; else 0. */
export function challengeIn(search, {id}) {
  const [, named, moves] = new URLSearchParams(search).get("beat")?.match(/^([\w-]+):(\d{1,3})$/) ?? [];
  return named === id ? Number(moves) : 0;
}

/** Keeps a game of the player's own. False if the browser can't. */
export function keep(level, moves, isWon) {
  const old = progressOf(level).best, best = isWon ? Math.min(old || Infinity, moves.length) : old;
  progress[level.id] = {best, moves, edition: level.edition};
  try {
    localStorage.setItem(KEY, JSON.stringify(progress));
    if (isWon) localStorage.setItem(`win ${level.id}`, JSON.stringify({moves, edition: level.edition}));
    return true;
  } catch {
    return false;
  }
}
