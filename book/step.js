// Runs in each page of text. If the URL names a step of the course, it shows only that step. It
// also makes the questions interactive, and records progress. on_path.py writes the markup: a
// ".stretch" begins a step, and a ".stop", which holds the "Next" link, ends it.
import {isFinished} from "./kept.js";
import {chooseWay, follow, onWay, stayAt} from "./path.js";
import {markEntries} from "./progress.js";

// The chosen option of each question. The browser's history keeps them, so they survive a reload,
// but a later visit asks again.
const answers = history.state?.answers ?? {};
const keepAnswers = () => history.replaceState({answers}, "");

// Marks the end of the step that the URL points into, so that book.css can hide the other steps.
// Returns the element that the URL names, if any.
function showStep() {
  const here = document.getElementById(location.hash.slice(1));
  const stops = [...document.querySelectorAll(".stop")];
  const own = stops.find((stop) => !here || here === stop ||
    here.compareDocumentPosition(stop) & Node.DOCUMENT_POSITION_FOLLOWING);
  for (const stop of stops) stop.className = stop === own ? "stop own" : "stop other";
  document.body.classList.toggle("step", Boolean(here?.matches(".stretch")));
  if (document.querySelector(".stretch")) markEntries();
  return here;
}

// Turns a question's options into buttons. `run` is the <details> after the options, with a
// recorded run and a reason for each option. A click reveals both, and calls onAnswer(). `name`
// identifies the question in `answers`.
function makeInteractive(run, name, onAnswer) {
  const options = run.previousElementSibling, reasons = [...run.lastElementChild.children];
  const answer = reasons.findIndex((reason) => reason.textContent.startsWith("Yes"));
  const verdict = run.querySelector("summary");
  const reveal = (chosen) => {
    buttons.forEach((one, at) => {
      one.disabled = true;
      one.after(...reasons[at].children);
    });
    buttons[chosen].className = "wrong";
    buttons[answer].className = "right";
    Object.assign(run, {hidden: false, open: true});
    verdict.textContent = (chosen === answer ? "As you predicted." : "A surprise!") +
      (run.querySelector("[data-run]") ? " The stage's code, in the playground, does this:"
        : " This is what a real run printed:");
  };
  const buttons = [...options.children].map((option, chosen) => {
    const button = document.createElement("button");
    button.append(...option.firstElementChild.childNodes);
    option.replaceChildren(button);
    button.addEventListener("click", () => {
      reveal(chosen);
      answers[name] = chosen;
      keepAnswers();
      verdict.focus({preventScroll: true, focusVisible: false});
      // Shows the verdict, and above it the right option. If only one fits, that is the option.
      verdict.scrollIntoView({block: "nearest"});
      buttons[answer].parentElement.scrollIntoView({block: "nearest"});
      onAnswer();
    });
    return button;
  });
  options.classList.add("options");
  run.lastElementChild.remove();
  run.hidden = true;
  if (buttons[answers[name]]) reveal(answers[name]);
}

// Returns the elements between `first` and `last`, in document order.
function between(first, last) {
  const found = [];
  for (let one = first; one !== last;) {
    while (!one.nextElementSibling) one = one.parentElement;
    one = one.nextElementSibling;
    while (one !== last && one.contains(last)) one = one.firstElementChild;
    if (one !== last) found.push(one);
  }
  return found;
}

// Hides the text from the first unanswered question to `stop`, because it would reveal the answer.
function hideAfterOpenQuestion(runs, stop, isDone) {
  const open = !isDone && runs.find((run) => run.hidden);
  for (const run of runs) for (const one of between(run, stop)) one.classList.remove("veiled");
  for (const one of open ? between(open, stop) : []) one.classList.add("veiled");
  stop.toggleAttribute("data-is-open", Boolean(open));
}

// Calls onSeen() once, as soon as the element is in the window.
function whenSeen(element, onSeen) {
  new IntersectionObserver((entries, observer) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    observer.disconnect();
    onSeen();
  }).observe(element);
}

// A step is done when all its questions are answered, rightly or not, and the visitor has come
// through the lesson after them to the "Next" link. That link also works while they are unanswered.
// Its data-from names the step, and a ".skip" link leaves the step unfinished.
let runs = [];
for (const one of document.querySelectorAll("ol + details, a[data-from]")) {
  if (one.tagName === "DETAILS") {
    if (one.querySelector("summary").textContent === "Run it") runs.push(one);
    continue;
  }
  const own = runs, step = one.dataset.from, next = JSON.parse(one.dataset.link);
  // The link may have to lead to an open step of the evening, or from there back to a chapter.
  const updateLink = () => {
    const {href, title} = onWay(next);
    one.setAttribute("href", href);
    if (one.textContent.startsWith("Next: ")) one.textContent = `Next: ${title}`;
  };
  for (const type of ["pageshow", "hashchange"]) addEventListener(type, updateLink);
  const isOpen = () => one.matches(".skip") || own.some((run) => run.hidden);
  const recordProgress = () => {
    follow(onWay(next), isOpen() ? "skipped" : "passed");
    // The short tour "More Raft" has no reading steps. So a visitor who leaves one is taking the
    // whole course, and "Next" links follow that from now on.
    chooseWay("whole");
    markEntries();
  };
  const updateHiddenText = () => {
    const stop = one.closest(".stop");
    if (stop) hideAfterOpenQuestion(own, stop, isFinished(step));
  };
  for (const run of own) {
    makeInteractive(run, `${step} ${own.indexOf(run)}`, () => {
      updateHiddenText();
      stayAt(next);
      chooseWay("whole");
      if (!isOpen()) whenSeen(one, recordProgress);
    });
  }
  // After a reload, the questions may be answered already.
  if (own.length && !isOpen() && !isFinished(step)) whenSeen(one, recordProgress);
  updateLink();
  updateHiddenText();
  one.addEventListener("click", recordProgress);
  runs = [];
}
addEventListener("hashchange", () => {
  keepAnswers();
  document.getElementById("menu").open = false;
  showStep()?.scrollIntoView();  // Hiding other steps has moved the target.
});
showStep();
