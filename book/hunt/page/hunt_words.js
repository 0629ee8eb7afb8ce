// What the learner reads of a hunt: the task, and a verdict of hunt_judge.js.
import {tag} from "./dom.js";
import {list, offerHints, prose} from "./prose.js";

// In a comment, a name shows that it is code: by a call, by an underscore, or as kConstant.
const CODE = /`[^`]+`|(\b\w+\([^()]*\)|\b[\w.]+_\w+(?:\.\w+)*(?:\([^()]*\))?|\bk[A-Z]\w+)/g;

/** A file's opening comment, without its title. An indented paragraph is a list. */
export function drawComment(box, comment) {
  const marked = comment.replace(/^\/\/ ?/gm, "")
    .replace(CODE, (all, name) => name ? `\`${name}\`` : all);
  for (const text of marked.split("\n\n").slice(1)) {
    if (!text.startsWith(" ")) prose("p", text, "", box);
    else list(/^ +-/.test(text) ? "ul" : "ol", text.split(/^ +(?:-|\d\.) /m).slice(1), box);
  }
}

/** Indented lines are a program's output, unless they are a link. */
function drawPart(box, {kind, text}) {
  const part = tag("div", "", `part ${kind}`, box);
  for (const block of text.match(/(?:^ {2}(?!https:).*\n?)+|.+\n?(?: {2}https:.*)?/gm)) {
    if (block.startsWith("  ")) tag("pre", block, "", part);
    else prose("p", block, "", part);
  }
  return part;
}

/** The total comes first, as a heading. */
export function drawVerdict(box, {bugs}, {parts}) {
  const fates = parts.filter(({kind}) => kind === "found" || kind === "hidden");
  for (const one of parts) {
    if (one.kind === "total") box.prepend(tag("h2", one.text));
    else if (one.kind !== "hidden") drawPart(box, one);
    else offerHints(drawPart(box, one), bugs[fates.indexOf(one)].hints, "Hint");
  }
}
