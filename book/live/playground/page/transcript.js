// Draws a Report of learn/playground/report.h as a row: the command, and its effects.
import {tag} from "./dom.js";

/**
 * Returns the new `row`, and the elements of its `sentences` and its `answers`. An answer `is_late`
 * if it is to a past command.
 */
export function drawReport(box, report) {
  const {command, mistake, story, answers, help, details, is_forced: isForced} = report;
  const row = tag("div", "", "report", box), [typed, ...comment] = command.split("#");
  const left = tag("div", "", "typed", row), right = tag("div", "", "caused", row);
  tag("b", typed, "", left);
  if (isForced) tag("span", " (the mission's move)", "", left);
  if (comment.length) tag("span", `#${comment.join("#")}`, "", left);
  if (mistake) tag("p", mistake, "mistake", right);
  const sentences = story.map(({text}) => tag("p", text, "", right));
  const results = answers.map((answer) =>
    tag("p", `→ ${answer.text}${answer.is_late ? ` (${answer.command})` : ""}`,
      `answer ${answer.outcome}`, right));
  for (const {form, meaning} of help) {
    tag("p", "", "usage", right).append(tag("b", form), ` ${meaning}`);
  }
  if (details) for (const paragraph of details.split("\n")) tag("p", paragraph, "", right);
  if (!right.firstChild) right.remove();
  return {row, sentences, answers: results};
}
