// A step of the path in a page of text: its questions, and its "Next".
import {pass} from "./path.js";
import {isRead, markEntries} from "./progress.js";

// A page has a "Next" after each of its stretches. That of the stretch in the address stands out.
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

// After a choice, a question shows each option's reason below it, and then the recorded run.
function ask(run, onAnswer) {
  const options = run.previousElementSibling, reasons = [...run.lastElementChild.children];
  const answer = reasons.findIndex((reason) => reason.textContent.startsWith("Yes"));
  const buttons = [...options.children].map((option, chosen) => {
    const button = document.createElement("button");
    button.append(...option.firstElementChild.childNodes);
    option.replaceChildren(button);
    button.addEventListener("click", () => {
      buttons.forEach((one, at) => {
        one.disabled = true;
        one.after(...reasons[at].children);
      });
      button.className = "wrong";
      buttons[answer].className = "right";
      Object.assign(run, {hidden: false, open: true});
      const verdict = run.querySelector("summary");
      verdict.textContent = (chosen === answer ? "As you predicted." : "A surprise!") +
        " This is what a real run printed:";
      verdict.focus({preventScroll: true, focusVisible: false});
      buttons[answer].parentElement.scrollIntoView({block: "nearest"});
      onAnswer();
    });
    return button;
  });
  options.classList.add("options");
  run.lastElementChild.remove();
  run.hidden = true;
}

// A step with questions is done when they are answered, rightly or not. They stand before its
// "Next", which leads on in any case.
let runs = [];
for (const one of document.querySelectorAll("ol + details, a[data-from]")) {
  if (one.tagName === "DETAILS") {
    if (one.querySelector("summary").textContent === "Run it") runs.push(one);
    continue;
  }
  const own = runs, step = one.dataset.from;
  const isOpen = () => one.matches(".skip") || own.some((run) => run.hidden);
  const note = () => {
    pass(step, isOpen() && !isRead(step) ? "skipped" : "passed");
    markEntries();
  };
  for (const run of own) ask(run, () => isOpen() || note());
  one.addEventListener("click", note);
  runs = [];
}
addEventListener("hashchange", () => {
  document.getElementById("menu").open = false;
  showStep()?.scrollIntoView();  // What is hidden has changed, and has moved it.
});
showStep();
