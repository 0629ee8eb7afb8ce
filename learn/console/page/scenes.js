// Plays scenes: a scene asks, the learner guesses, and real processes answer.
// README.md of the console says how a scene is written.
import {call} from "./api.js";
import {end, followLive, learn, look, realAt, view} from "./clock.js";
import {$, button, tag} from "./dom.js";
import {showCommand} from "./launcher.js";
import {leadersOf} from "./questions.js";
import {recording} from "./recording.js";
import {PATIENCE, act, isShown, waitFor} from "./scene_acts.js";
import {cluster} from "./state.js";

/**
 * A scene that is being played. `old` is the leader that it spoke of last, and
 * `other` a follower. `began` and `reached` are times of the recording, in ms:
 * those of the step's first and last act. `waitedMs` counts only while the page
 * is seen.
 * @typedef {{data: any, step: number, phase: string, old?: number,
 *   other?: number, guess?: number, began: number, reached: number,
 *   waitedMs: number, looked: number, tries: number, isOver: boolean}} Scene
 */

let scene = /** @type {Scene | null} */ (null);

// The latest scene as it came at last, for a page that is saved.
let kept = {title: "", steps: []};

// How long the client's latest command took in the cluster.
const latestMs = () => recording.notes.map(({at}) => at.event.ms)
  .filter((ms) => ms !== undefined).pop();

const fill = (text, state = view.state, {old, other} = scene) =>
  text.replace(/\{(\w+)\}/g, (_, word) => String(
    {leader: leadersOf(state)[0]?.id, old, other, ms: latestMs()}[word] ?? "?"));

function begin(data, phase = "") {
  if (scene) scene.isOver = true;
  scene = {data, step: -1, phase, began: 0, reached: 0, waitedMs: 0, looked: 0,
    tries: 0, isOver: false};
}

// The browser remembers the scenes that were played to their end, if it may.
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

function leadOn({title}) {
  try {
    localStorage.setItem(`scene ${title}`, "played");
  } catch { /* The list just has no mark. */ }
  afterScene.go(offered.slice(offered.findIndex((one) => one.title === title) + 1).find((one) => !isPlayed(one)));
}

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
  show("Each begins with a new, empty cluster.",
    items);
}

/** The scene that is being played, if one is. */
export const titleOfScene = () => scene?.data?.title || "";

export const leaveScene = () => scene && close();

function close() {
  scene.isOver = true;
  scene = null;
  $("scene").hidden = true;
  $("scenes-button").setAttribute("aria-expanded", "false");
  $("scenes-button").focus();
}

// Shows a text and what can be chosen. The focus goes there, unless the learner
// has it in another place.
function show(text, ...more) {
  const {data, step, phase} = scene;
  const box = $("scene"), heading = tag("h2"), exit = button("✕", close);
  const focused = document.activeElement;
  // In a chapter, its reader may have gone on.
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
    const question = tag("p", text, "", box);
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
    if (view.isSaved) location.reload(); else leadOn(scene.data);
    return;
  }
  scene.phase = "ask";
  scene.guess = undefined;
  scene.tries = 0;
  const text = fill([step.say, step.ask].filter(Boolean).join(" "));
  const answers = (step.answers || []).map((answer, i) =>
    button(fill(answer), () => {
      scene.guess = i;
      play();
    }));
  show(text, ...answers.length ? answers : [button("Show me", play, "go")]);
}

const conditionsOf = (step) => [step.until || []].flat();

const now = () => recording.moments[recording.moments.length - 1]?.t || 0;

async function perform(number, mine) {
  const step = mine.data.steps[number], text = JSON.stringify(step);
  const said = JSON.parse(fill(text, recording.last, mine));
  // What "play" shows has happened already.
  mine.began = step.do?.[0] === "play" ? realAt() : now() + 0.001;
  for (const line of step.do || []) {
    showCommand(await act(line, mine));
    if (mine.isOver) return;
    if (line !== "play" || view.isSaved) mine.reached = now();
  }
  const isNew = /^cluster/.test(step.do?.[0]);
  kept.steps[number] = {...said, then: step.then, do: ["play"], until: [], isNew,
    began: isNew ? recording.last.began - 0.001 : mine.began};
}

function finish(number, mine, state, ended) {
  const step = kept.steps[number];
  Object.assign(step, {then: fill(step.then, state, mine), ended});
}

/** The latest scene, as far as it was played; null if scenes are closed. */
export const playedScene = () => scene && kept.steps[0]?.ended ? kept : null;

async function play() {
  const mine = scene, step = scene.data.steps[scene.step];
  // Until here, "Save" has the scene before, whose "Next" has led to this one.
  if (!scene.step) kept = {...scene.data, steps: []};
  if (!step.do) {
    tell();
    return;
  }
  mine.phase = "starts";
  show(mine.step && /^cluster/.test(step.do[0])
    ? "A new cluster begins. Watch the picture." : "Watch the picture.");
  if (step.do[0] === "play") view.holds = false; else followLive();
  try {
    await perform(mine.step, mine);
    runs(mine);
  } catch (error) {
    await playAgain(mine, error);
  }
}

const runs = (mine) => Object.assign(mine,
  {phase: "runs", waitedMs: 0, looked: performance.now()});

// A machine that is busy may elect a leader that nobody has asked for, or lets
// a client wait too long. Then the scene is set up once more, from its last new
// cluster on.
async function playAgain(mine, error, isWanted = false) {
  if (mine.isOver) return;
  const {steps} = mine.data;
  let first = mine.step;
  while (first > 0 && !/^cluster/.test(steps[first].do?.[0])) first--;
  mine.phase = "starts";
  if (!isWanted && ++mine.tries === PATIENCE.tries) {
    mine.phase = "failed";
    mine.tries = 0;
    const again = button("Try again", () => playAgain(mine, error, true), "go");
    show(failureOfNode() || PATIENCE.say(error.message, conditionsOf(steps[mine.step]).join(", ")),
      ...PATIENCE.tries > 1 ? [again] : [], button("Continue", nextStep));
    return;
  }
  show(isWanted ? "Watch the picture." : "Something unplanned happened, as it can with real " +
    "processes, so the scene starts over. Watch the picture.");
  followLive();
  try {
    for (; first < mine.step; first++) {
      await perform(first, mine);
      for (const words of conditionsOf(steps[first])) await waitFor(words, mine);
      finish(first, mine, recording.last, now());
    }
    await perform(first, mine);
    runs(mine);
  } catch (another) {
    await playAgain(mine, another);
  }
}

// The picture may be some frames after the turning point that it waited for.
function holdAtTurn() {
  const turn = recording.notes.filter((note) =>
    note.flag && note.at.d <= view.at).pop();
  look(turn.at.d + 0.5);
}

/** Goes on when the picture shows what the step waits for. */
export function checkScene(now) {
  if (scene?.phase !== "runs") return;
  const step = scene.data.steps[scene.step];
  scene.waitedMs += Math.min(now - scene.looked, 1000);
  scene.looked = now;
  const isTrue = (words) => isShown(words, scene);
  if (scene.waitedMs < 300 || realAt() < scene.reached) return;
  if (conditionsOf(step).every(isTrue) || step.or && isTrue(step.or[0])) {
    if (step.hold) holdAtTurn();
    else if (view.isSaved) view.holds = true;
    else if (!view.isLive) followLive();
    tell();
  } else if (isTrue(step.unless || "a failed command")) {
    playAgain(scene, new Error("something unplanned happened"));
  } else if (scene.waitedMs > (step.within_s || PATIENCE.seconds) * 1000) {
    playAgain(scene, new Error("it takes too long"));
  }
}

// Of a node that nobody has killed here: a CHECK may have ended its program.
function failureOfNode() {
  const dead = Object.values(recording.last.nodes).find(({process, changed}) =>
    process === "ended" && changed > scene.began);
  return dead && `Node ${dead.id} has stopped itself: it ${dead.how}`;
}

function tell() {
  const {data, guess} = scene, step = data.steps[scene.step];
  scene.phase = "told";
  if (step.do) finish(scene.step, scene, view.state, realAt());
  if (!step.then) {
    nextStep();
    return;
  }
  // What the scene itself says of a broken rule says more.
  const failure = step.or && isShown(step.or[0], scene) ? step.or[1] : failureOfNode();
  const judgement = step.right === undefined || guess === undefined || failure ? ""
    : guess === step.right ? "Right. " : "No. ";
  const isLast = scene.step + 1 === data.steps.length;
  show(judgement + fill(failure || step.then), button(!isLast ? "Continue"
    : view.isSaved ? "Replay" : "Next", nextStep, "go"));
}

/** Plays a scene that was saved. Its nodes are there from the beginning. */
export function replay(data) {
  data.steps[0].events.splice(0, cluster.info.size + 1).forEach(learn);
  look(end());
  start(data);
}

export function listenToScenes() {
  $("scenes-button").addEventListener("click", () => {
    if (scene) close(); else choose();
  });
}
