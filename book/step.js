// A step of the path in a page of text: its questions, and its "Next".
import {chooseWay, isFinished, pass} from "./path.js";
import {markEntries} from "./progress.js";
import {STEPS} from "./steps.js";

// A link of an earlier release may name a step that has another name now, or another page.
function followOldLink() {
  const name = location.hash.replace(/^#(after-)?/, "");
  if (document.getElementById(location.hash.slice(1)) || !Object.hasOwn(STEPS, name)) return;
  location.replace(new URL(`../${STEPS[name]}`, import.meta.url));
}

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
        (run.querySelector("[data-run]") ? " The stage's code, in the playground, does this:"
          : " This is what a real run printed:");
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

// The elements between two others, in the order of the page.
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

// What follows an open question would give its answer away. `stop` holds the step's "Next".
function veil(runs, stop, isDone) {
  const open = !isDone && runs.find((run) => run.hidden);
  for (const run of runs) for (const one of between(run, stop)) one.classList.remove("veiled");
  for (const one of open ? between(open, stop) : []) one.classList.add("veiled");
  stop.toggleAttribute("data-is-open", Boolean(open));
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
    pass(step, isOpen() ? "skipped" : "passed");
    chooseWay("whole");
    markEntries();
  };
  const drawVeil = () => one.closest(".stop") && veil(own, one.closest(".stop"), isFinished(step));
  for (const run of own) {
    ask(run, () => {
      drawVeil();
      if (!isOpen()) note();
    });
  }
  drawVeil();
  one.addEventListener("click", note);
  runs = [];
}
addEventListener("hashchange", () => {
  followOldLink();
  document.getElementById("menu").open = false;
  showStep()?.scrollIntoView();  // What is hidden has changed, and has moved it.
});
followOldLink();
showStep();
