// What the learner reads: the task, the hints, and a verdict of hunt_judge.js.
import {$, button, tag} from "./dom.js";

const PAPER = "https://raft.github.io/raft.pdf";
const LINK = /(https:\/\/\S*\w|(?<=Read )(?:§|Fig).*(?=\.$))/;

/** With links for addresses, and for places in the paper. */
function paragraph(text) {
  const element = tag("p");
  element.append(...text.split(LINK).map((words, i) => i % 2 === 0 ? words
    : Object.assign(tag("a", words), {href: words.startsWith("https:") ? words : PAPER, target: "_blank"})));
  return element;
}

/** A file's opening comment, without its title. An indented paragraph is a list. */
export function drawComment(box, comment) {
  for (const text of comment.replace(/^\/\/ ?/gm, "").split("\n\n").slice(1)) {
    if (text.startsWith(" ")) {
      const items = text.split(/^ +(?:-|\d\.) /m).slice(1);
      tag(/^ +-/.test(text) ? "ul" : "ol", "", "", box).append(...items.map((item) => tag("li", item)));
    } else {
      box.append(paragraph(text.replaceAll("`", "")));
    }
  }
}

const seen = new Map();  // How many hints of a list the learner has asked for.

/** Adds to `box` the hints that were asked for, and a button for the next one. */
export function offerHints(box, hints, label) {
  const count = () => seen.get(hints) || 0;
  const next = button(label, () => {
    seen.set(hints, count() + 1);
    $("heard").textContent = hints[count() - 1];
    show(hints[count() - 1]);
  });
  const show = (hint) => {
    next.before(tag("p", hint, "hint"));
    next.textContent = "Another hint";
    next.hidden = count() === hints.length;
  };
  box.append(next);
  hints.slice(0, count()).forEach(show);
}

/** Indented lines are a program's output, unless they are a link. */
function drawPart({kind, text}) {
  const part = tag("div", "", `part ${kind}`);
  for (const block of text.match(/(?:^ {2}(?!https:).*\n?)+|.+\n?(?: {2}https:.*)?/gm)) {
    part.append(block.startsWith("  ") ? tag("pre", block) : paragraph(block));
  }
  return part;
}

/** The total comes first, as a heading. */
export function drawVerdict({bugs}, {parts, isDone}) {
  const fates = parts.filter(({kind}) => kind === "found" || kind === "hidden");
  $("verdict").className = isDone ? "card good" : "card";
  $("parts").replaceChildren();
  for (const one of parts) {
    if (one.kind === "total") {
      $("parts").prepend(tag("h2", one.text));
      continue;
    }
    const part = $("parts").appendChild(drawPart(one));
    if (one.kind === "hidden") offerHints(part, bugs[fates.indexOf(one)].hints, "Hint");
  }
}
