// Shows the quiz as a step of the course, with its heading and its "Next" link. Any five answers
// finish the step.
import {$, tag} from "../live/dom.js";
import {isFinished, recordStep} from "../live/kept.js";
import {nextLink} from "../live/path.js";
// book/programs.py generates STEP.
import {STEP} from "./rules.js";

const ANSWERS = 5;
let answers = 0;

function draw() {
  const isDone = isFinished(STEP.next.from) || answers >= ANSWERS;
  // A click records the step as skipped, unless it is already finished.
  const link = nextLink(STEP.next, "skipped");
  link.classList.toggle("go", isDone);
  $("onward").replaceChildren(tag("p", `${isDone ? "✓ This step is done. Go on asking, if you like."
    : `Answer ${ANSWERS - answers} ${answers ? "more" : "questions"} to finish this step.`} ${
    STEP.next.note}`), link);
}

export function countAnswer() {
  if (++answers === ANSWERS) recordStep(STEP.next.from);
  draw();
}

$("step").append(tag("small", STEP.place), tag("h2", STEP.title));
draw();
