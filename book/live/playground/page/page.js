// The playground's page: a simulated cluster, free (?stage=6) or with a goal (?mission=lost-write).
// The URL's fragment holds the run: see link.js.
import {Address} from "./address.js";
import {$, button, makeMenu, tag, unknownNotice} from "./dom.js";
import {finishedIn, programWith, stopCompiling} from "./functions.js";
import {hasCompiler} from "./kept.js";
import {urlOf} from "./link.js";
import {Screen} from "./screen.js";
import {Session} from "./session.js";
import {copyOnClick} from "./share.js";

const loadJson = async (name) => (await fetch(`${name}.json`)).json();
const {stages, missions} = await loadJson("places");
const options = new URLSearchParams(location.search);
const chosen = missions.find(({name}) => name === options.get("mission"));
const stageOf = (wanted) => stages.find(({number}) => number === Number(wanted));
const stage = stageOf(chosen?.stage ?? options.get("stage")) ?? stageOf(6);
// By id, the code of each exercise that the visitor has solved.
const finished = finishedIn(Object.keys(stage.exercises));
const address = new Address(chosen ? `mission=${chosen.name}` : `stage=${stage.number}`);
let program = /** @type {string | WebAssembly.Module} */ (`stage${stage.number}.wasm`);
let session = null;

function drawMenu() {
  const group = (label, all) =>
    Object.assign(tag("optgroup", "", "", $("places")), {label}).append(...all);
  group("Missions", missions.map(({name, title}) => new Option(title, `?mission=${name}`)));
  group("Without a goal", stages.map(({number, title}) => new Option(title, `?stage=${number}`)));
  makeMenu($("places"), `?${address.place}`, (href) => { location.href = href; });
}

// Describes the playground without a goal. Like a Mission, the result has begin(), and the
// `firstLines` of a new run.
function freePlay() {
  $("place").textContent = "Playground";
  $("title").textContent = stage.title;
  tag("p", "These nodes run the stage's real code. Their network, disks and clocks are " +
    "simulated, so the same commands always have the same result.", "", $("words"));
  tag("p", `Click a node or a link, or type a command. ${stage.hasElections
    ? "No election begins until you say so. Try: nominate 1"
    : "Node 1 always leads. Try: put color red"}`, "", $("words"));
  tag("p", "", "", $("hints")).append(button("Start over", startOver));
  return {begin: (screen) => screen.play([]), firstLines: ["cluster 3"]};
}

async function missionOf({name}) {
  const [{Mission}, mission] =
    await Promise.all([import("./mission.js"), loadJson(`mission-${name}`)]);
  return new Mission(mission, stage, address, startOver);
}

function startOver() {
  address.forget();
  return start();
}

// Says what has become of the link with which the page was opened.
function drawNotice() {
  const {problem, isNew} = address;
  $("notice").hidden = !problem && !isNew;
  $("notice").className = problem ? "problem" : "";
  $("notice").textContent = problem ? `${problem} Here is a new cluster instead.`
    : "This run came with a link. “Step” goes through it, and “Skip” to its end. Then you can " +
      `take over${chosen ? ", but a win counts as yours only after “Start over”" : ""}.`;
}

// Runs the address's lines, lets the visitor take over, and keeps the address up to date.
async function resume(screen) {
  const {lines, isNew} = address, first = screen.player.frames.length;
  await screen.resume(lines.length ? lines : game.firstLines);
  if (!screen.box.isConnected) return;  // The visitor has started over meanwhile.
  if (lines.length) address.keep(screen.lines);
  address.isNew = false;
  drawCopyButton(screen);
  screen.listeners.push(() => {
    address.keep(screen.lines);
    $("notice").hidden = true;
    drawCopyButton(screen);
  });
  const input = await screen.takeOver();  // adds the prompt
  if (isNew) screen.player.stepTo(Math.max(first - 1, 0));
  if (matchMedia("(pointer: coarse)").matches) return;  // A phone's keyboard would cover the page.
  (isNew ? screen.player.step : input).focus({preventScroll: true});
}

function drawCopyButton(screen) {
  try {
    const url = urlOf(address.place, screen.lines), copy = tag("button", "Copy a link to this run");
    copyOnClick(copy, () => url);
    $("sharing").replaceChildren(copy);
  } catch ({message}) {
    $("sharing").replaceChildren(message);
  }
}

async function start() {
  // The compilation calls start() when it ends.
  if ($("screen").querySelector(".compiling")) return;
  session?.close();
  const screen = new Screen(tag("div"), session = new Session(program));
  $("screen").replaceChildren(screen.box);
  drawNotice();
  try {
    await game.begin(screen);
    await resume(screen);
  } catch ({message}) {
    screen.box.textContent = `${message} Reload this page.`;
  }
}

async function startWithOwnFunctions() {
  const state = tag("p", "Compiling your functions…", "compiling");
  $("screen").replaceChildren(state, button("Don't wait: use the course's", stopCompiling));
  $("code").textContent = "";
  try {
    program = await programWith(finished, (text) => { state.textContent = text; });
    $("code").textContent = `The nodes run your functions of ${
      [...finished.keys()].map((id) => `“${stage.exercises[id]}”`).join(", ")}.`;
  } catch ({message}) {
    $("code").textContent = `The nodes run the course's functions${
      message ? `, because yours could not be built: ${message}` : "."}`;
  }
  state.remove();
  await start();
}

// Says if the address names a mission or a stage that the playground does not have.
function drawUnknown() {
  const kind = options.get("mission") ? "mission" : "stage", name = options.get(kind);
  if (!name || chosen || kind === "stage" && stageOf(name)) return;
  $("words").before(unknownNotice(kind, name, `the playground of stage ${stage.number}`));
}

drawMenu();
drawUnknown();
onhashchange = () => location.reload();  // The visitor has opened another link in this tab.
const game = chosen ? await missionOf(chosen) : freePlay();
document.title = document.title.replace(/^[^–]*/, () => `${$("title").textContent} `);
if (finished.size && hasCompiler()) {
  await startWithOwnFunctions();
} else {  // Download the compiler only on request.
  $("code").append("The nodes run the course's functions. ", ...finished.size
    ? [button("Run it with mine (loads a compiler of 35 MB)", startWithOwnFunctions)] : []);
  await start();
}
