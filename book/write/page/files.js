// Converts between the code of exercises and the C++ files in which ./practice keeps the same code.

/**
 * Returns a file for mine/ with all code for one course file. The second argument is an exercise
 * of that file, and textOf(id) returns an exercise's code, if it has any.
 */
export function fileOfMine(exercises, {folder, file, around}, textOf) {
  const texts = exercises.filter((one) => one.folder === folder && one.file === file)
    .map(({id}) => textOf(id)).filter(Boolean);
  return `${around}${texts.join("\n\n")}\n\n}  // namespace raft\n`;
}

/** Returns a file's text without a byte order mark, or null unless it is UTF-8 without a NUL. */
export function decode(bytes) {
  try {
    const text = new TextDecoder("utf-8", {fatal: true}).decode(bytes);
    return text.includes("\0") ? null : text;
  } catch {
    return null;
  }
}

// Matches comments, literals, digit separators and preprocessor lines, whose braces don't count.
const NO_CODE = new RegExp([/\/\/.*/, /\/\*[^]*?\*\//, /R"(\w*)\([^]*?\)\1"/,
  /"(?:\\.|[^"\\\n])*"/, /\b'|'(?:\\.|[^'\\\n])*'/, /^[ \t]*#(?:\\\n|.)*/]
  .map(({source}) => source).join("|"), "gm");

/** Returns the text with spaces in place of all that NO_CODE matches, so offsets don't change. */
export const codeOf = (text) => text.replace(NO_CODE, (one) => one.replace(/./g, " "));

/** Returns a RegExp for a signature and its "{", with any parameter names and any layout. */
const headOf = (name) => new RegExp(name.match(/[\w:]+|\S/g)
  // Drops the parameters' names: words that follow a type and precede "," or ")".
  .filter((word, i, all) => !(/[,)]/.test(all[i + 1]) && /\w/.test(word) && !/[(,<]/.test(all[i - 1])))
  // Escapes the tokens, and allows any name before each "," and ")".
  .map((word) => word.replace(/[()*]/, "\\$&").replace(/^,|\\\)/, "[\\w\\s]*$&")).join("\\s*")
  // Accepts both "const T&" and "T const&".
  .replace(/const(\\s\*)([\w:]+)(?=\\s\*&)/g, "(?:$&|$2$1const)") + "\\s*{");

// Returns the end offset of the function that begins at `at`. Even with unbalanced braces, it ends
// before `next`.
function endOf(code, at, next) {
  let depth = 0;
  for (const {0: brace, index} of code.slice(at, next).matchAll(/[{}]/g)) {
    depth += brace === "{" ? 1 : -1;
    if (!depth) return at + index + 1;
  }
  return Math.max(at, code.lastIndexOf("\n}", next - 2) + 2);
}

/** The reverse of fileOfMine(): returns the texts in such a file, by exercise. */
export function textsIn(content, exercises, {folder, file}) {
  const text = content.replace(/\r\n?/g, "\n"), code = codeOf(text);
  const texts = {}, found = new Map();
  for (const one of exercises.filter((other) => other.folder === folder && other.file === file)) {
    for (const name of one.functions) {
      const at = code.search(headOf(name));
      if (at >= 0 && !found.has(at)) found.set(at, one.id);
    }
  }
  // Code before an exercise's function, such as a learner's helper, belongs to that exercise.
  let begin = code.match(/^[^]*?\bnamespace\s+raft\s*{/)?.[0].length || 0;
  const headers = text.slice(0, begin).match(/^\s*#\s*include\s*<.*/gm)?.join("\n").trim();
  const places = [...found.keys()].sort((a, b) => a - b);
  places.forEach((at, i) => {
    const end = endOf(code, at, places[i + 1] || code.length), id = found.get(at);
    const lines = text.slice(begin, end).split("\n");
    const indent = Math.min(...lines.filter((line) => line.trim()).map((line) => line.search(/\S/)));
    texts[id] = ((texts[id] || "") + lines.map((line) => line.slice(indent)).join("\n")).trim();
    begin = end;
  });
  if (headers && places.length) texts[found.get(places[0])] = `${headers}\n${texts[found.get(places[0])]}`;
  return texts;
}

/**
 * The console explains a message with an excerpt of the course's code, `courses`. If the learner's
 * `text` replaces that function, this returns an excerpt of `text` instead; otherwise `courses`.
 * An excerpt has its lines as `text`, the number of the `first` one, and the range to be `marked`.
 * `whose` is a caption that says whose code it is.
 */
export function codeInstead(text, {functions}, courses, whose) {
  const matchesExcerpt = (name) => headOf(name).test(courses.text?.join("\n") || "");
  const code = codeOf(text);
  const places = functions.filter(matchesExcerpt).map((name) => code.search(headOf(name)))
    .filter((at) => at >= 0);
  if (!places.length) return courses;
  const lineOf = (at) => text.slice(0, at).split("\n").length;
  return {whose, first: 1, text: text.split("\n"),
    marked: [lineOf(places[0]), lineOf(endOf(code, places[0], code.length))]};
}
