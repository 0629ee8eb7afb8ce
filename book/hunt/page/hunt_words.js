// Draws the texts of a hunt's page: the task, and a verdict of hunt_judge.js.
import {tag} from "./dom.js";
import {list, offerHints, prose} from "./prose.js";

// Recognizes code in a comment: text in backticks, a call, a name with an underscore, or kConstant.
const CODE = /`[^`]+`|(\b\w+\([^()]*\)|\b[\w.]+_\w+(?:\.\w+)*(?:\([^()]*\))?|\bk[A-Z]\w+)/g;

/** Draws a file's opening comment, without its title. An indented paragraph becomes a list. */
export function drawComment(box, comment) {
  const marked = comment.replace(/^\/\/ ?/gm, "")
    .replace(CODE, (all, name) => name ? `\`${name}\`` : all);
  for (const text of marked.split("\n\n").slice(1)) {
    if (!text.startsWith(" ")) prose("p", text, "", box);
    else list(/^ +-/.test(text) ? "ul" : "ol", text.split(/^ +(?:-|\d\.) /m).slice(1), box);
  }
}

/**
 * Draws one part of a verdict, and returns it. Indented lines are output, unless they are a URL.
 */
function drawPart(box, {kind, text}) {
  const part = tag("div", "", `part ${kind}`, box);
  for (const block of text.match(/(?:^ {2}(?!https:).*\n?)+|.+\n?(?: {2}https:.*)?/gm)) {
    if (block.startsWith("  ")) tag("pre", block, "", part);
    else prose("p", block, "", part);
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
