// Draws a report of the playground's engine as a row of two columns: the command, and its effects.
import {tag} from "./dom.js";

/** Appends the report's row to `box`, and returns the row. */
export function drawReport(box, {command, mistake, story, answers, help, is_forced: isForced}) {
  const row = tag("div", "", "report", box), [typed, ...comment] = command.split("#");
  const left = tag("div", "", "typed", row), right = tag("div", "", "caused", row);
  tag("b", typed, "", left);
  if (isForced) tag("span", " (the mission's move)", "", left);
  if (comment.length) tag("span", `#${comment.join("#")}`, "", left);
  if (mistake) tag("p", mistake, "mistake", right);
  for (const {text} of story) tag("p", text, "", right);
  for (const answer of answers) {
    tag("p", `→ ${answer.text}${answer.is_late ? ` (${answer.command})` : ""}`,
      `answer ${answer.outcome}`, right);
  }
  for (const {form, meaning} of help) {
    tag("p", "", "usage", right).append(tag("b", form), ` ${meaning}`);
  }
  if (!right.firstChild) right.remove();
  return row;
}
