// The site's search. search.py writes INDEX: the `sections` of all pages, and for each of the
// glossary's `terms` the URL of its explanation. This is no module, so it also runs from a file.

const SHOWN_MAX = 30;
const WORDS_MAX = 12;
const EXCERPT = {before: 60, length: 200};  // in characters

// A number with dots, such as 5.4.2, is one word.
const wordsOf = (text) => text.toLowerCase().match(/\d+(?:\.\d+)+|[\p{L}\p{N}]+/gu) ?? [];

// Returns a pattern for text that begins like `letters`, however it is divided: "prevote" also
// finds "Pre-vote", and "readindex" finds "read_index". "22" finds "22.04", but not "220".
function patternOf(letters) {
  const parts = letters.match(/[\d.]+|./gu).map((part) => part.replaceAll(".", "\\."));
  const before = /^\d/.test(letters) ? "(?<!\\d\\.)" : "";
  const after = /\d$/.test(letters) ? "(?!\\d)" : "";
  return new RegExp(`(?<![\\p{L}\\p{N}])${before}${parts.join("[-_.\\s]?")}${after}`, "giu");
}

// Drops an ending, so that "elections" also finds "election".
const stemOf = (word) => word.replace(/(?<=\p{L}{4})(s|ed|ing)$/u, "");

// The endings by which the noun, the adjective and the verb of a term differ. The first kind needs
// a longer root, or "late" would be a form of "latency".
const ENDINGS =
  /((?<=.{5})[ae]n[ct]|(?<=.{3})(ability|able|ism|istic|ness|ment|ion|ing|ed|t[iy]|[eisy]))+$/;

// Returns the letters that all forms of a word share: "dur" for "durable" and "durability", and
// "commit" for "committed". A root is too short to search the text for.
const rootOf = (word) => word.replace(ENDINGS, "").replace(/(\p{L})\1$/u, "$1");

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

// Returns 0 if the section lacks a word. A heading with the whole phrase comes first, and a page of
// the course comes before a page of the manual.
function scoreOf({heading, text, isOnPath}, {phrase, words}) {
  const all = `${heading} ${text}`;
  if (!count(phrase, all) && !words.every((word) => count(word, all))) return 0;
  const place = heading.search(phrase);
  const isAllOfHeading = place === 0 && wordsOf(heading).length === words.length;
  return (isAllOfHeading ? 180 : place === 0 ? 150 : place > 0 ? 100 : 0) + (isOnPath ? 10 : 0) +
    10 * words.filter((word) => count(word, heading)).length +
    4 * Math.min(count(phrase, text), 5) + 1;
}

// Returns the results that have a score, the best first.
const ranked = (results) => results.filter(({score}) => score).sort((a, b) => b.score - a.score);

// Returns the sections that have the typed words. Each result has a `section`, and the `match` in
// its text, if any.
function resultsOfWords(typed) {
  const words = wordsOf(typed).slice(0, WORDS_MAX);
  if (!words.length) return [];
  const term = termOf(words) ?? onlyTermWith(words);
  const forms = term ? [words, wordsOf(term)] : [words];
  const phrases = forms.map((form) => patternOf(stemOf(form.join(""))).source);
  const query = {phrase: new RegExp(phrases.join("|"), "giu"),
    words: words.map(stemOf).map(patternOf)};
  const all = INDEX.sections.map((section) => ({section, score: scoreOf(section, query)}));
  const explanation = all.find(({section}) => section.href === INDEX.terms[term]);
  const results = ranked(all.filter((one) => one !== explanation));
  if (explanation) {
    // Words that are only a part of a term may mean something else, so a better match goes first.
    const isSecond = !termOf(words) && results[0]?.score > explanation.score;
    results.splice(Number(isSecond), 0, explanation);
  }
  return results.map(({section}) => ({section,
    match: [query.phrase, ...query.words].flatMap((one) => [...section.text.matchAll(one)])[0]}));
}

// A *place* is a section or a figure of the paper or the dissertation. People type "§5.4.2",
// "sec. 5", "fig8" or "Figure 8(c)". A number with dots needs no such word.
const TYPED_PLACE = new RegExp(String.raw`(?<kind>§|\b(?:fig(?:ure)?s?|sec(?:t|tions?)?)\.?)?` +
  String.raw`[\s_-]*(?<number>\d+(?:\.\d+)*)(?: ?\(?[a-e]\b)?`, "i");
const DISSERTATION = /\b(diss(ertation)?|thesis)\b/i;
const FILLERS = /\b(of|in|from|the|extended|raft|paper|ongaro)(['’]s)?\b/gi;

// The pages cite one place or a list, as in "§5.2 and §5.6" or "Figures 12 and 13".
const CITATION = new RegExp(String.raw`(?<before>diss\. |dissertation, )?` +
  String.raw`(?<list>§[\d.]*\d((, | and )§[\d.]*\d)*|Fig(\.|ures?) \d+((, | and )\d+)*)` +
  String.raw`(?<after> of \S+ dissertation)?`, "g");

// Returns the place that the typed text names, with the `rest` of its words; null if it names none.
function placeIn(typed) {
  const found = typed.match(TYPED_PLACE);
  if (!found) return null;
  const {kind = "", number} = found.groups;
  const rest = wordsOf(typed.replace(found[0], " ").replace(DISSERTATION, "").replace(FILLERS, ""));
  // "5.2 Leader election" is a place, but "exercise 5.2" and "7" are none.
  if (!kind && (rest.length && found.index > 0 || !number.includes("."))) return null;
  return {number, rest, isBare: !kind, isFigure: /^f/i.test(kind),
    isInDissertation: DISSERTATION.test(typed)};
}

// Returns the text's citations of the place, or of a subsection of it.
function citationsOf({number, isFigure, isInDissertation}, text) {
  return [...text.matchAll(CITATION)].filter(({groups: {before, list, after}}) =>
    list.startsWith("Fig") === isFigure && Boolean(before || after) === isInDissertation &&
    wordsOf(list).some((one) => `${one}.`.startsWith(`${number}.`)));
}

// Like resultsOfWords(), for the sections that cite a place. Those come first that are named after
// it, explain its terms, or send the reader there. Their excerpt may begin with the citation.
function resultsOfPlace(place) {
  const rest = place.rest.map(stemOf).map(patternOf);
  return ranked(INDEX.sections.map((section) => {
    const {heading, text, isOnPath, placesOfTerms = []} = section;
    const inText = citationsOf(place, text), [inHeading] = citationsOf(place, heading);
    const ofTerms = placesOfTerms.filter((one) => citationsOf(place, one).length);
    if (!inText.length && !inHeading && !ofTerms.length) return {score: 0};
    const [inReading] = citationsOf(place, text.match(/Read the paper.*/)?.[0] ?? "");
    const score = 10 * rest.filter((word) => count(word, `${heading} ${text}`)).length +
      (inHeading?.index === 0 ? 100 : inHeading ? 50 : 0) + (inReading ? 40 : 0) +
      25 * ofTerms.length + (isOnPath ? 10 : 0) + Math.min(inText.length, 5);
    const shown = inText.length || inHeading ? text : `(${ofTerms[0]}) ${text}`;
    return {section: {...section, text: shown}, score, match: citationsOf(place, shown)[0]};
  }));
}

function resultsOf(typed) {
  const place = placeIn(typed);
  if (!place) return resultsOfWords(typed);
  const cited = resultsOfPlace(place);
  // A reader may not know that a place is the dissertation's, and a bare number may be an exercise.
  const others = place.isBare ? resultsOfWords(typed)
    : resultsOfPlace({...place, isInDissertation: true});
  const known = new Set(cited.map(({section}) => section.href));
  return [...cited, ...others.filter(({section}) => !known.has(section.href))];
}

function excerptOf({text}, found) {
  const at = found?.index ?? 0, end = at + (found?.[0].length ?? 0);
  const from = at > EXCERPT.before ? text.lastIndexOf(" ", at - EXCERPT.before) + 1 : 0;
  const to = `${text} `.indexOf(" ", Math.min(Math.max(end, from + EXCERPT.length), text.length));
  const mark = Object.assign(document.createElement("mark"), {textContent: text.slice(at, end)});
  const excerpt = document.createElement("p");
  excerpt.append(from ? "… " : "", text.slice(from, at), mark, text.slice(end, to),
    to < text.length ? " …" : "");
  return excerpt;
}

function itemOf({section, match}) {
  const {href, page, heading} = section, item = document.createElement("li");
  item.append(Object.assign(document.createElement("a"), {href, textContent: heading}), " ",
    Object.assign(document.createElement("small"), {textContent: page === heading ? "" : page}),
    excerptOf(section, match));
  return item;
}

function search(typed) {
  if (!wordsOf(typed).length) return;
  const found = resultsOf(withoutQuestion(typed.slice(0, 200)));
  document.getElementById("search-results").append(...found.slice(0, SHOWN_MAX).map(itemOf));
  document.getElementById("found").textContent = !found.length
    ? "No section has all these words. Try fewer."
    : found.length > SHOWN_MAX ? `The best ${SHOWN_MAX} of ${found.length} sections:`
      : `${found.length} section${found.length > 1 ? "s" : ""}:`;
}

const field = document.getElementById("query");
field.value = new URLSearchParams(location.search).get("q") ?? "";
if (!field.value) field.focus();
search(field.value);
