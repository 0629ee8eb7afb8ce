// Draws a verdict of hunt_judge.js. It quotes the learner's tests, so it is never parsed as HTML.
import {tag} from "./dom.js";
import {link, offerHints} from "./prose.js";

const PAPER = "https://raft.github.io/raft.pdf";
// Matches a URL, or the citation in a sentence such as "Read §5.2."
const LINK = /(https:\/\/\S*\w|(?<=Read )(?:§|Fig).*(?=\.$))/;

/** Splits a text into strings and links. URLs and citations of the paper become links. */
const linked = (text) => text.split(LINK).map((words, i) =>
  i % 2 ? link(words, words.startsWith("https:") ? words : PAPER) : words);

/** Splits a sentence of the judge, who puts the tests' names into backticks. */
const marked = (sentence) => sentence.split(/`([^`]+)`/).flatMap((words, i) =>
  i % 2 ? tag("code", words) : linked(words));

/**
 * Draws one part of a verdict, and returns it. Indented lines are output, unless they are a URL.
 */
function drawPart(box, {kind, text}) {
  const part = tag("div", "", `part ${kind}`, box);
  for (const block of text.match(/(?:^ {2}(?!https:).*\n?)+|.+\n?(?: {2}https:.*)?/gm)) {
    if (block.startsWith("  ")) tag("pre", block, "", part);
    else tag("p", "", "", part).append(...marked(block));
  }
  return part;
}

/**
 * Draws a verdict's `parts`, its paragraphs, with the total as the heading. Each of the hunt's
 * `bugs` has one part, in the same order. Its kind is "found" if a test has caught the bug, and
 * else "hidden"; then it offers hints.
 */
export function drawVerdict(box, {bugs}, {parts}) {
  const bugParts = parts.filter(({kind}) => kind === "found" || kind === "hidden");
  for (const one of parts) {
    if (one.kind === "total") box.prepend(tag("h2", one.text));
    else if (one.kind !== "hidden") drawPart(box, one);
    else offerHints(drawPart(box, one), bugs[bugParts.indexOf(one)].hints, "Hint");
  }
}
