// Plays scenes: scripted demonstrations in which the learner predicts what will happen,
// and the cluster then shows it. ../README.md describes their format.
import {KIND, call} from "./api.js";
import {end, followLive, jumpTo, record, realAt, view} from "./clock.js";
import {$, button, tag} from "./dom.js";
import {showCommand} from "./launcher.js";
import {leadersOf} from "./questions.js";
import {recording} from "./recording.js";
import {STEP_LIMITS, act, isShown, restoreTimeouts, waitFor} from "./scene_acts.js";
import {cluster} from "./state.js";

/**
 * The learner's answer, with the question and the right answer as they were shown.
 * @typedef {{question: string, answer: string, right: string}} Guess
 */

/**
 * A scene that is being played. `data` is its JSON. `old` and `other` are the nodes that it
 * last selected as "leader" and "follower". `began` and `reached` are the real times of the
 * step's first and last action. `waitedMs` is in the cluster's time, and grows only while the page
 * is visible. `looked` is the time of its last update.
 * @typedef {{data: any, step: number, phase: string, old?: number,
 *   other?: number, guess?: Guess, began: number, reached: number,
 *   waitedMs: number, looked: number, tries: number, isRetried: boolean, isOver: boolean}} Scene
 */

let scene = /** @type {Scene | null} */ (null);

// The latest scene, with the successful attempt of each step, for save.js.
let kept = {title: "", steps: []};

// How long the client's latest command took in the cluster.
const latestMs = () => recording.notes.map(({at}) => at.event.ms)
  .filter((ms) => ms !== undefined).pop();

// Replaces {leader}, {old}, {other} and {ms} in a scene's text.
const fill = (text, state = view.state, {old, other} = scene) =>
  text.replace(/\{(\w+)\}/g, (_, word) => String(
    {leader: leadersOf(state)[0]?.id, old, other, ms: latestMs()}[word] ?? "?"));

// Stops the scene's actions, and leaves its cluster to the learner.
function stop() {
  scene.isOver = true;
  restoreTimeouts();
}

function begin(data, phase = "") {
  if (scene) stop();
  scene = {data, step: -1, phase, began: 0, reached: 0, waitedMs: 0, looked: 0,
    tries: 0, isRetried: false, isOver: false};
}

// localStorage remembers the scenes that were played to their end, unless it is blocked.
function isPlayed({title}) {
  try {
    return localStorage.getItem(`scene ${title}`) !== null;
  } catch {
    return false;
  }
}

let offered = [];  // the scenes of this stage

function start(data) {
  begin(data);
  nextStep();
}

/** Where "Next" leads after a scene. `following` is the next one that was not played, if any. */
export const afterScene = {go: (following) => following ? start(following) : choose()};

// Marks a finished scene as played, and goes on to the next one.
function endScene({title}) {
  try {
    localStorage.setItem(`scene ${title}`, "played");
  } catch { /* The list just has no mark. */ }
  afterScene.go(offered.slice(offered.findIndex((one) => one.title === title) + 1).find((one) => !isPlayed(one)));
}

// Shows the list of this stage's scenes.
async function choose() {
  const {number, can} = cluster.info;
  const items = tag("ol");
  begin(null, "choose");
  if (!can.renew) {
    show("A scene replaces the cluster, but this one has persistent data or " +
      "fixed addresses. Start one without --data-dir and --cluster.");
    return;
  }
  const all = await call("GET", "scenes").catch((error) => {
    show(`No scenes: ${error.message}.`);
    return [];
  });
  if (!all.length) return;
  offered = all.filter(({stages}) => number >= stages[0] && number <= stages[1]);
  for (const data of offered) {
    const one = button(data.title, () => start(data));
    if (isPlayed(data)) one.append(" ✓");
    tag("small", data.about, "", one);
    tag("li", "", "", items).append(one);
  }
  show("Each begins with a new, empty cluster.", items);
}

/** Returns the title of the scene that is being played, or "". */
export const titleOfScene = () => scene?.data?.title || "";

export const leaveScene = () => scene && close();

function close() {
  stop();
  scene = null;
  $("scene").hidden = true;
  $("scenes-button").setAttribute("aria-expanded", "false");
  $("scenes-button").focus();
}

// Shows a text, as a string or as elements, and buttons in the scene's panel. The first button
// gets the focus, unless the learner is using another control.
function show(text, ...more) {
  const {data, step, phase} = scene;
  const box = $("scene"), heading = tag("h2"), exit = button("✕", close);
  const focused = document.activeElement;
  // A page embedded in a chapter ("small") must not take the focus from the chapter.
  const takesFocus = box.contains(focused) || focused === $("scenes-button") ||
    focused === document.body && !document.body.classList.contains("small");
  tag("span", data ? `${data.title}, ${step + 1} of ${data.steps.length}`
    : "Scenes: predict, then watch", "", heading);
  exit.setAttribute("aria-label", "Close the scene");
  if (!view.isSaved) heading.append(exit);
  box.replaceChildren(heading);
  const choice = tag("div");
  if (text) {
    // A screen reader says it with the first answer, which gets the focus.
    const question = tag("p", "", "", box);
    question.append(...[text].flat());
    question.id = "scene-text";
    if (!takesFocus || !more.length) question.setAttribute("role", "status");
    choice.setAttribute("role", "group");
    choice.setAttribute("aria-labelledby", "scene-text");
  }
  choice.append(...more);
  box.append(choice);
  const dots = tag("div", "", "dots", box);
  data?.steps.forEach((_, i) => tag("i", "", i <= step ? "on" : "", dots));
  // On a phone, the logs that a scene begins with come before the picture.
  box.classList.toggle("logs", /"terms":/.test(JSON.stringify(data?.steps)));
  Object.assign(box.dataset, {phase, step,
    right: data?.steps[step]?.right ?? 0});
  box.hidden = false;
  $("scenes-button").setAttribute("aria-expanded", "true");
  if (takesFocus) box.querySelector("div button, li button")?.focus();
}

function nextStep() {
  const step = scene.data.steps[++scene.step];
  if (!step) {
    if (view.isSaved) location.reload(); else endScene(scene.data);
    return;
  }
  scene.phase = "ask";
  scene.guess = undefined;
  scene.tries = 0;
  const text = fill([step.say, step.ask].filter(Boolean).join(" "));
  const question = fill(step.ask ?? ""), options = (step.answers || []).map((one) => fill(one));
  const answers = options.map((answer) => button(answer, () => {
    scene.guess = {question, answer, right: options[step.right]};
    play();
  }));
  show(text, ...answers.length ? answers : [button("Show me", play, "go")]);
}

const conditionsOf = (step) => [step.until || []].flat();

const now = () => recording.moments[recording.moments.length - 1]?.t || 0;

// Performs the actions of step `number` of the scene `mine`, and keeps the step for save.js.
async function perform(number, mine) {
  const step = mine.data.steps[number], text = JSON.stringify(step);
  const said = JSON.parse(fill(text, recording.last, mine));
  // "play" only resumes the picture: its events are already recorded.
  mine.began = step.do?.[0] === "play" ? realAt() : now() + 0.001;
  const isRealRetry = mine.isRetried && KIND === "processes";
  for (const line of isRealRetry && step.on_retry || step.do || []) {
    showCommand(await act(line, mine));
    if (mine.isOver) return;
    if (line !== "play" || view.isSaved) mine.reached = now();
  }
  const isNew = /^cluster/.test(step.do?.[0]);
  kept.steps[number] = {...said, then: step.then, do: ["play"], until: [], isNew,
    began: isNew ? recording.last.began - 0.001 : mine.began};
}

// Completes the kept step with its final text, and the real time at which it ended.
function finish(number, mine, state, ended) {
  const step = kept.steps[number];
  Object.assign(step, {then: fill(step.then, state, mine), ended});
}

/** Returns the finished steps of the latest scene, or null if the panel is closed. */
export const playedScene = () => scene && kept.steps[0]?.ended ? kept : null;

async function play() {
  const mine = scene, step = scene.data.steps[scene.step];
  // Until the first step plays, "Save" still saves the previous scene.
  if (!scene.step) kept = {...scene.data, steps: []};
  if (!step.do) {
    showResult();
    return;
  }
  mine.phase = "starts";
  show(mine.step && /^cluster/.test(step.do[0])
    ? "A new cluster begins. Watch the picture." : "Watch the picture.");
  if (step.do[0] === "play") view.isPaused = false; else followLive();
  try {
    await perform(mine.step, mine);
    startWaiting(mine);
  } catch (error) {
    await playAgain(mine, error);
  }
}

const startWaiting = (mine) => Object.assign(mine,
  {phase: "runs", waitedMs: 0, looked: performance.now()});

// Replays the scene from its last "cluster" action, because on a busy machine a spurious
// election or a timeout can spoil a step. `isWanted` means that the learner asked for it.
async function playAgain(mine, error, isWanted = false) {
  if (mine.isOver) return;
  const {steps} = mine.data;
  let first = mine.step;
  while (first > 0 && !/^cluster/.test(steps[first].do?.[0])) first--;
  mine.phase = "starts";
  if (!isWanted && ++mine.tries === STEP_LIMITS.tries) {
    mine.phase = "failed";
    mine.tries = 0;
    const again = button("Try again", () => playAgain(mine, error, true), "go");
    const awaited = conditionsOf(steps[mine.step]).join(", ");
    show(failureOfNode() || STEP_LIMITS.say(error.message, awaited),
      ...STEP_LIMITS.tries > 1 ? [again] : [], button("Continue", nextStep));
    return;
  }
  show(isWanted ? "Watch the picture." : "Something unplanned happened, as it can with real " +
    "processes, so the scene starts over. Watch the picture.");
  followLive();
  // The later steps must fit the cluster that `on_retry` starts, so this stays set.
  mine.isRetried = true;
  try {
    for (; first < mine.step; first++) {
      await perform(first, mine);
      for (const words of conditionsOf(steps[first])) await waitFor(words, mine);
      finish(first, mine, recording.last, now());
    }
    await perform(first, mine);
    startWaiting(mine);
  } catch (another) {
    await playAgain(mine, another);
  }
}

// Pauses at the latest turning point, which the picture may have passed by a few frames.
function holdAtTurn() {
  const turn = recording.notes.filter((note) =>
    note.flag && note.at.d <= view.at).pop();
  jumpTo(turn.at.d + 0.5);
}

/** Ends the step once the picture shows its conditions, or retries it if it has failed. */
export function checkScene(now) {
  if (scene?.phase !== "runs") return;
  const step = scene.data.steps[scene.step];
  scene.waitedMs += Math.min(now - scene.looked, 1000) * view.heard.speed;
  scene.looked = now;
  const isTrue = (words) => isShown(words, scene);
  if (scene.waitedMs < 300 || realAt() < scene.reached) return;
  if (conditionsOf(step).every(isTrue) || step.or && isTrue(step.or[0])) {
    if (step.hold) holdAtTurn();
    else if (view.isSaved) view.isPaused = true;
    else if (!view.isLive) followLive();
    showResult();
  } else if (isTrue(step.unless || "a failed command")) {
    playAgain(scene, new Error("something unplanned happened"));
  } else if (scene.waitedMs > (step.within_s || STEP_LIMITS.seconds) * 1000) {
    playAgain(scene, new Error("it takes too long"));
  }
}

// Returns a sentence if a node has ended by itself during the step, as after a failed CHECK.
function failureOfNode() {
  const dead = Object.values(recording.last.nodes).find(({process, changed}) =>
    process === "ended" && changed > scene.began);
  return dead && `Node ${dead.id} has stopped itself: it ${dead.how}`;
}

/** @param {Guess} guess */
const judgementOf = ({answer, right}) =>
  answer === right ? ", and that is right." : `, but the right answer is “${right}”.`;

// Shows the step's result, and whether the learner's prediction was right.
function showResult() {
  const {data, guess} = scene, step = data.steps[scene.step];
  scene.phase = "told";
  if (step.do) finish(scene.step, scene, view.state, realAt());
  if (!step.then) {
    nextStep();
    return;
  }
  // The step's own text for a failure ("or") is more specific than that of failureOfNode().
  const failure = step.or && isShown(step.or[0], scene) ? step.or[1] : failureOfNode();
  const text = [tag("span", fill(failure || step.then))];
  if (guess) {
    // A failure is not what the scene's question expects, so it has no right answer.
    text.unshift(tag("span", `${guess.question} `, "asked"),
      tag("span", `You said “${guess.answer}”${failure ? "." : judgementOf(guess)} `, "guess"));
  }
  const isLast = scene.step + 1 === data.steps.length;
  show(text, button(!isLast ? "Continue"
    : view.isSaved ? "Replay" : "Next", nextStep, "go"));
}

/** Plays a saved scene. The events that start its nodes are applied first. */
export function replay(data) {
  data.steps[0].events.splice(0, cluster.info.size + 1).forEach(record);
  jumpTo(end());
  start(data);
}

export function listenToScenes() {
  $("scenes-button").addEventListener("click", () => {
    if (scene) close(); else choose();
  });
}
