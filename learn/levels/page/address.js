// Encodes a game as a link, and saves the player's progress in localStorage. Every later
// release must read that progress.
//
// A link ends with a level's id, "#amnesia", or with a game: "#amnesia/t1.t3.d12-3k9f". Each move
// is the letter of its verb and the rest of its text (see game.js). The last four characters are a
// checksum. If a level's rules have changed, "v2" before the moves names their edition (version).
const LETTERS = {deliver: "d", drop: "x", copy: "c", write: "w", retry: "y", read: "r", timeout: "t",
  heartbeat: "h", snapshot: "s", store: "f", restart: "p", crash: "k", run: "g"};
const VERBS = Object.fromEntries(Object.entries(LETTERS).map(([verb, letter]) => [letter, verb]));

function checksumOf(text) {
  let sum = 0;
  for (const letter of text) sum = (sum * 37 + letter.charCodeAt(0)) % 1679609;  // a prime below 36 ** 4
  return sum.toString(36).padStart(4, "0");
}

/** Returns the link's fragment for a level and the texts of its moves. */
export function addressOf({id, edition = 1}, moves) {
  const words = moves.map((move) => move.replace(/^\w+/, (verb) => LETTERS[verb]).replaceAll(" ", ""));
  const game = `${id}/${edition > 1 ? `v${edition}.` : ""}${words.join(".")}`.toLowerCase();
  return moves.length ? `#${game}-${checksumOf(game)}` : `#${id}`;
}

// Decodes "d12" as "deliver 1 2". Returns undefined for an invalid word.
function moveOf(word) {
  const [, letter, ...rest] = word.match(/^([a-z])(\d?)([\dab]?)(\d*)$/) ?? [];
  return VERBS[letter] && [VERBS[letter], ...rest.filter(Boolean).map((part) => part.toUpperCase())].join(" ");
}

/**
 * Returns the `id`, `edition` and `moves` in a link; `moves` is null if they are damaged. It
 * tolerates what chat and mail programs do: percent-encoding, capitals, and trailing punctuation.
 */
export function gameIn(address) {
  const text = address.replace(/%([\da-f]{2})/gi, (_, code) => String.fromCharCode(parseInt(code, 16)))
    .toLowerCase().replace(/^#/, "").replace(/[\s.,;:!?)>"']{1,9}$/, "");
  const [id, ...rest] = text.split("/");
  if (!rest.join("")) return {id, moves: []};
  // The last five characters are "-" and the checksum.
  const game = text.slice(0, -5), [, edition = 1, words] = game.slice(id.length + 1).match(/^(?:v(\d)\.)?(.*)/s);
  const moves = words.split(".").map(moveOf);
  return {id, edition: Number(edition), moves: text === `${game}-${checksumOf(game)}` && moves.every(Boolean) ? moves : null};
}

const KEY = "raft-levels";
let progress = {};  // a copy in memory, in case localStorage is blocked

function allProgress() {
  try {
    const stored = JSON.parse(localStorage.getItem(KEY));
    if (stored?.constructor === Object) progress = {...progress, ...stored};
  } catch { /* The storage is blocked, or its JSON is damaged. */ }
  return progress;
}

/** Returns the fewest moves of a win (`best`, or 0), and this edition's last game (`moves`). */
export function progressOf({id, edition}) {
  const {best, moves, edition: played} = allProgress()[id] ?? {};
  return {best: Number.isInteger(best) && best > 0 ? best : 0, moves: Array.isArray(moves) && played === edition ? moves : []};
}

/** Returns the moves of the last win in this edition. Starting over does not erase them. */
export function lastWinOf({id, edition}) {
  try {
    const {moves, edition: played} = JSON.parse(localStorage.getItem(`win ${id}`));
    return Array.isArray(moves) && played === edition ? moves : [];
  } catch {
    return [];
  }
}

/** Returns the number of moves in a friend's challenge, "?beat=LEVEL:MOVES", or 0 without one. */
export function challengeIn(search, {id}) {
  const [, named, moves] = new URLSearchParams(search).get("beat")?.match(/^([\w-]+):(\d{1,3})$/) ?? [];
  return named === id ? Number(moves) : 0;
}

/** Saves the player's game. Returns false if the browser's storage is blocked. */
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
