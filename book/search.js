// The site's search. search.py writes INDEX: the `sections` of all pages, and for each of the
// glossary's `terms` the URL of its explanation. This is no module, so it also runs from a file.

const SHOWN_MAX = 30;
const WORDS_MAX = 12;
const EXCERPT = {before: 60, length: 200};  // in characters

const wordsOf = (text) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

// Returns a pattern for text that begins like `letters`, however it is divided: "prevote" also
// finds "Pre-vote", and "readindex" finds "read_index". A number must match as a whole.
const patternOf = (letters) => new RegExp(`(?<![\\p{L}\\p{N}])${
  [...letters].join("[-_.\\s]?")}${/\d$/.test(letters) ? "(?!\\d)" : ""}`, "giu");

// Drops an ending, so that "elections" also finds "election".
const stemOf = (word) => word.replace(/(?<=\p{L}{4})(s|ed|ing)$/u, "");

// The endings by which the noun, the adjective and the verb of a term differ. The first kind needs
// a longer root, or "late" would be a form of "latency".
const ENDINGS =
  /((?<=.{5})[ae]n[ct]|(?<=.{3})(ability|able|ism|istic|ness|ment|ion|ing|ed|t[iy]|[eisy]))+$/;

// Returns the letters that all forms of a word share: "dur" for "durable" and "durability", and
// "commit" for "committed". A root is too short to search the text for.
const rootOf = (word) => word.replace(ENDINGS, "").replace(/(.)\1$/, "$1");

// Returns the glossary's term of which these words are a form, if any. As in patternOf(), they may
// be divided differently.
function termOf(words) {
  const isSame = (others) => rootOf(others.join("")) === rootOf(words.join("")) ||
    others.map(rootOf).join() === words.map(rootOf).join();
  return Object.keys(INDEX.terms).find((term) => isSame(wordsOf(term)));
}

// Returns the glossary's term that has all these words, if only one has: "stale read" for "stale".
function onlyTermWith(words) {
  const terms = Object.keys(INDEX.terms).filter(
    (term) => words.every((word) => wordsOf(term).map(rootOf).includes(rootOf(word))));
  return terms.length === 1 ? terms[0] : undefined;
}

const withoutQuestion = (typed) =>
  typed.replace(/^\s*what(['’]s| is| are) +((an?|the) +)?(?=\w)/i, "");

const count = (pattern, text) => text.match(pattern)?.length ?? 0;

// Returns 0 if the section lacks a word. The glossary's choice comes first, then a heading with the
// whole phrase, and a page of the course comes before a page of the manual.
function scoreOf({href, heading, text, isOnPath}, {phrase, words, explanation}) {
  if (href === explanation) return 1000;
  const all = `${heading} ${text}`;
  if (!count(phrase, all) && !words.every((word) => count(word, all))) return 0;
  const place = heading.search(phrase);
  return (place === 0 ? 150 : place > 0 ? 100 : 0) + (isOnPath ? 10 : 0) +
    10 * words.filter((word) => count(word, heading)).length +
    4 * Math.min(count(phrase, text), 5) + 1;
}

function excerptOf({text}, {phrase, words}) {
  const [found] = [phrase, ...words].flatMap((one) => [...text.matchAll(one)].slice(0, 1));
  const at = found?.index ?? 0, end = at + (found?.[0].length ?? 0);
  const from = at > EXCERPT.before ? text.lastIndexOf(" ", at - EXCERPT.before) + 1 : 0;
  const to = `${text} `.indexOf(" ", Math.min(Math.max(end, from + EXCERPT.length), text.length));
  const mark = Object.assign(document.createElement("mark"), {textContent: text.slice(at, end)});
  const excerpt = document.createElement("p");
  excerpt.append(from ? "… " : "", text.slice(from, at), mark, text.slice(end, to),
    to < text.length ? " …" : "");
  return excerpt;
}

function itemOf(section, query) {
  const {href, page, heading} = section, item = document.createElement("li");
  item.append(Object.assign(document.createElement("a"), {href, textContent: heading}), " ",
    Object.assign(document.createElement("small"), {textContent: page === heading ? "" : page}),
    excerptOf(section, query));
  return item;
}

function search(typed) {
  const words = wordsOf(withoutQuestion(typed.slice(0, 200))).slice(0, WORDS_MAX);
  if (!words.length) return;
  const term = termOf(words) ?? onlyTermWith(words);
  const forms = term ? [words, wordsOf(term)] : [words];
  const phrases = forms.map((form) => patternOf(stemOf(form.join(""))).source);
  const query = {phrase: new RegExp(phrases.join("|"), "giu"),
    words: words.map(stemOf).map(patternOf), explanation: INDEX.terms[term]};
  const found = INDEX.sections.map((section) => ({section, score: scoreOf(section, query)}))
    .filter(({score}) => score).sort((a, b) => b.score - a.score);
  // Words that are only a part of a term may mean something else, so their best match goes first.
  const isGuess = term && !termOf(words);
  if (isGuess && found.length > 1) [found[0], found[1]] = [found[1], found[0]];
  document.getElementById("search-results").append(
    ...found.slice(0, SHOWN_MAX).map(({section}) => itemOf(section, query)));
  document.getElementById("found").textContent = !found.length
    ? "No section has all these words. Try fewer."
    : found.length > SHOWN_MAX ? `The best ${SHOWN_MAX} of ${found.length} sections:`
      : `${found.length} section${found.length > 1 ? "s" : ""}:`;
}

const field = document.getElementById("query");
field.value = new URLSearchParams(location.search).get("q") ?? "";
if (!field.value) field.focus();
search(field.value);
