// Turns the course's sentences, lists and hints into DOM elements. The site's build has rendered
// them as HTML. Never pass a learner's code or its output here: a shared link can carry them.
import {$, button, tag} from "./dom.js";

export const link = (words, href) => Object.assign(tag("a", words), {href, target: "_blank"});

/** Returns a new element `name` with this content. */
export const prose = (name, html, className = "", parent = undefined) =>
  Object.assign(tag(name, "", className, parent), {innerHTML: html});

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
