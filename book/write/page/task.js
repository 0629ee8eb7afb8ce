// Draws the texts of an exercise: its task, its checks, and the question after it is solved.
import {$, button, tag} from "./dom.js";
import {link, list, prose} from "./prose.js";
import {showChange} from "./verdict.js";

// Splits a C++ declaration into the text before its name, the name, and the rest.
const DECLARED = /^((?:enum (?:class )?|(?:<.*>|[^(={])*[ &*](?=\w+(?:$|[([]| =))))(\w+)(.*)/;

/**
 * Draws the types (`given`) and helpers (`notes`) that the learner may use, and links to the
 * `places` where the course declares the exercise's functions.
 */
function drawGiven(box, {given, notes, places}) {
  if (given.length) tag("h3", "You have", "", box);
  const types = tag("dl", "", "", box);
  for (const [type, members] of given) {
    tag("dt", type, "", types);
    const lines = tag("dd", "", "", types);
    for (const member of members.split("; ")) {
      const [, before = member, name = "", after = ""] = member.match(DECLARED) || [];
      tag("div", "", "", lines).append(before, tag("b", name), after);
    }
  }
  for (const note of notes) prose("p", note, "", box);
  tag("small", "", "", tag("p", "", "", box)).append(...places.map(([file, line]) =>
    link(file.split("/").pop(), `../${file}.html#L-${line}`)));
}

/**
 * Draws the task. A socket exercise's `paper` is a manual page. #place is the line above the page's
 * title, and #words the box for the task's text.
 */
export function describe(exercise) {
  const {paper, detour, task, rules} = exercise, box = new DocumentFragment();
  $("place").append(" · ", detour ? `Linux's manual: ${paper} · ` : `The Raft paper, ${paper}`,
    detour && link("The lesson on it", `../${detour.replace(/md$/, "html")}`));
  prose("p", task, "", $("words")).id = "goal";
  list("ul", rules, $("words"));
  drawGiven(box, exercise);
  tag("h3", "What will be checked", "", box);
  tag("ul", "", "", box).id = "claims";
  $("help").prepend(box);
}

/**
 * Lists the exercise's checks, and marks the tests that have `passed` and the one that `failed`.
 */
export function drawClaims({claims, tests}, passed = [], failed = "") {
  $("claims").replaceChildren(...Object.entries(claims).map(([test, claim]) => {
    const hasPassed = passed.includes(test);
    const item = prose("li", claim, test === failed ? "failed" : hasPassed ? "passed" : "");
    if (!tests.includes(test)) tag("small", " Only a terminal runs this.", "", item);
    return item;
  }));
}

/**
 * Asks which symptom a change causes, as ./practice does. After the answer, prove(box) adds the
 * result of a run with that change.
 */
export function ask({change, symptoms, right, rule, staysTrue}, prove) {
  const box = $("question");
  box.replaceChildren(tag("h2", "One question"), tag("p", "Somebody changes the course's function:"));
  showChange(box, change);
  tag("p", "What can happen now?", "", box);
  const options = symptoms.map((symptom, i) => {
    const option = button("", () => {
      for (const one of options) one.disabled = true;
      option.className = "wrong";
      options[right - 1].className = "right";
      const said = prose("p", `${i + 1 === right ? "Yes." : `No, it is ${right}.`} The rule: ${rule}.`);
      $("heard").textContent = box.appendChild(said).textContent;
      if (i + 1 !== right) {
        prose("p", `It is not ${i + 1}, because this stays true: ${staysTrue[symptom]}`, "", box);
      }
      prove(tag("div", "", "", box));
    });
    prose("span", `${i + 1}. ${symptom}`, "", option);
    return box.appendChild(option);
  });
  box.hidden = false;
  box.scrollIntoView({block: "nearest"});
}
