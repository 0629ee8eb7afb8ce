// Encodes a game as a link.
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

/** Returns the number of moves in a friend's challenge, "?beat=LEVEL:MOVES", or 0 without one. */
export function challengeIn(search, {id}) {
  const [, named, moves] = new URLSearchParams(search).get("beat")?.match(/^([\w-]+):(\d{1,3})$/) ?? [];
  return named === id ? Number(moves) : 0;
}
