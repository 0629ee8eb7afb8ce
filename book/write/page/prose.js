// Turns the course's sentences, lists and hints into DOM elements. Text is never parsed as HTML.
import {$, button, tag} from "./dom.js";

const PAPER = "https://raft.github.io/raft.pdf";
// Matches a URL, or the citation in a sentence such as "Read §5.2."
const LINK = /(https:\/\/\S*\w|(?<=Read )(?:§|Fig).*(?=\.$))/;

export const link = (words, href) => Object.assign(tag("a", words), {href, target: "_blank"});

/** Splits a text into strings and links. URLs and citations of the paper become links. */
const linked = (text) => text.split(LINK).map((words, i) =>
  i % 2 ? link(words, words.startsWith("https:") ? words : PAPER) : words);

/** Returns a new element `name` with a text in which code stands in backticks. */
export function prose(name, text, className = "", parent = undefined) {
  const element = tag(name, "", className, parent);
  element.append(...text.split(/`([^`]+)`/).flatMap((words, i) =>
    i % 2 ? tag("code", words) : linked(words)));
  return element;
}

/** Returns a list of sentences. `name` is "ul" or "ol". */
export function list(name, items, parent = undefined) {
  const element = tag(name, "", "", parent);
  for (const item of items) prose("li", item, "", element);
  return element;
}

/** Returns a closed <details> element. */
export function folded(summary, parent = undefined) {
  const details = tag("details", "", "", parent);
  tag("summary", summary, "", details);
  return details;
}

const seen = new Map();  // How many hints of a list the learner has asked for.

/**
 * Adds to `box` the hints that the learner has asked for, and a button for the next. A hint that is
 * an array lists the steps of a solution.
 */
export function offerHints(box, hints, label) {
  const count = () => seen.get(hints) || 0;
  const next = button(label, () => {
    seen.set(hints, count() + 1);
    // Screen readers announce the text of #heard.
    $("heard").textContent = show(hints[count() - 1]).textContent;
  });
  const show = (hint) => {
    const element = Array.isArray(hint) ? list("ol", hint) : prose("p", hint);
    element.className = "hint";
    next.textContent = Array.isArray(hints[count()]) ? "The steps of a solution" : "Another hint";
    next.hidden = count() === hints.length;
    return box.insertBefore(element, next);
  };
  box.append(next);
  hints.slice(0, count()).forEach(show);
}
