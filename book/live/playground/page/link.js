// Writes a run of the playground, its lines of commands, as the fragment of a URL, and reads it
// back. People share these links, so another format needs another version than v1:
//
//   ?stage=6#v1/cluster+3/nominate+1/0gjc
//
// The last part is a checksum of the lines and of their `place`, such as "stage=6". Without it, a
// link that a chat has cut short would show another run, and nobody would notice.

const VERSION = "v1";
export const CHARACTERS_MAX = 4000;
export const COMMANDS_MAX = 200;

const LIMITS = `${COMMANDS_MAX} commands and ${CHARACTERS_MAX} characters`;
const DAMAGED = "This link is damaged: its commands are incomplete or changed.";

// The encoding of a form's field leaves no character at which a chat or Markdown ends a link.
const encode = (line) => `${new URLSearchParams({"": line})}`.slice(1);
const decode = (part) => new URLSearchParams(`=${part}`).get("");

function checksumOf(place, lines) {
  let sum = 0;
  for (const letter of [place, ...lines.map(encode)].join("/")) {
    sum = (sum * 131 + letter.charCodeAt(0)) % 1679609;  // a prime below 36 ** 4
  }
  return sum.toString(36).padStart(4, "0");
}

const countCommands = (lines) => lines.flatMap((line) => line.split("#")[0].split(";")).length;

/** Returns the fragment, with its "#". Throws an Error for the visitor if the run is too long. */
export function fragmentOf(place, lines) {
  const text = [VERSION, ...lines.map(encode), checksumOf(place, lines)].join("/");
  if (text.length > CHARACTERS_MAX || countCommands(lines) > COMMANDS_MAX) {
    throw new Error(`This run is too long for a link, which holds up to ${LIMITS}.`);
  }
  return `#${text}`;
}

/**
 * Returns the lines in a fragment; none if it is empty. Throws an Error for the visitor if it is no
 * result of fragmentOf(). It tolerates the punctuation of a sentence that ends with the link.
 */
export function linesIn(place, fragment) {
  const tooLong = new Error(`This link is too long: a link holds up to ${LIMITS}.`);
  const punctuationMax = 9;
  if (fragment.length > 1 + CHARACTERS_MAX + punctuationMax) throw tooLong;
  const text = fragment.replace(/^#/, "").replace(/(?:[.,;:!?)\]'/]|%20|%22|%3E){1,9}$/, "");
  if (!text) return [];
  const [version, ...parts] = text.split("/"), checksum = parts.pop();
  if (version !== VERSION && /^v\d+$/.test(version)) {
    throw new Error("This link is from a later release of the course, or it is damaged.");
  }
  const lines = parts.map(decode);
  if (version !== VERSION || checksum !== checksumOf(place, lines)) throw new Error(DAMAGED);
  if (text.length > CHARACTERS_MAX || countCommands(lines) > COMMANDS_MAX) throw tooLong;
  return lines;
}

/** Returns the URL that opens a run on the playground's page. Throws as fragmentOf() does. */
export const urlOf = (place, lines) =>
  new URL(`./?${place}${fragmentOf(place, lines)}`, import.meta.url).href;
