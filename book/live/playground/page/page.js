// The playground's page: a simulated cluster, free (?stage=6) or with a goal (?mission=lost-write).
import {$, button, tag} from "./dom.js";
import {finishedIn, hasCompiler, programWith, stopCompiling} from "./functions.js";
import {Screen} from "./screen.js";
import {Session} from "./session.js";

const loadJson = async (name) => (await fetch(`${name}.json`)).json();
const {stages, missions} = await loadJson("places");
const options = new URLSearchParams(location.search);
const chosen = missions.find(({name}) => name === options.get("mission"));
const stageOf = (wanted) => stages.find(({number}) => number === Number(wanted));
const stage = stageOf(chosen?.stage ?? options.get("stage")) ?? stageOf(6);
// By id, the code of each exercise that the visitor has solved.
const finished = finishedIn(Object.keys(stage.exercises));
let program = /** @type {string | WebAssembly.Module} */ (`stage${stage.number}.wasm`);
let session = null;

function drawMenu() {
  const group = (label, all) =>
    Object.assign(tag("optgroup", "", "", $("places")), {label}).append(...all);
  group("Missions", missions.map(({name, title}) => new Option(title, `?mission=${name}`)));
  group("Without a goal", stages.map(({number, title}) => new Option(title, `?stage=${number}`)));
  $("places").value = chosen ? `?mission=${chosen.name}` : `?stage=${stage.number}`;
  $("places").onchange = () => { location.search = $("places").value; };
}

// Describes the playground without a goal. Like a Mission, the result has begin().
function freePlay() {
  $("place").textContent = "Playground";
  $("title").textContent = stage.title;
  tag("p", "These nodes run the stage's real code. Their network, disks and clocks are " +
    "simulated, so the same commands always have the same result.", "", $("words"));
  tag("p", stage.hasElections ? "No election begins until you say so. Try: nominate\u00a01"
    : "Node 1 always leads. Try: put color red", "", $("words"));
  return {begin: (screen) => screen.play(["cluster 3"])};
}

async function missionOf({name}) {
  const [{Mission}, mission] =
    await Promise.all([import("./mission.js"), loadJson(`mission-${name}`)]);
  return new Mission(mission, stage, start);
}

async function start() {
  // The compilation calls start() when it ends.
  if ($("screen").querySelector(".compiling")) return;
  session?.close();
  const screen = new Screen(tag("div"), session = new Session(program));
  $("screen").replaceChildren(screen.box);
  try {
    await game.begin(screen);
    const input = await screen.takeOver();  // adds the prompt
    if (!matchMedia("(pointer: coarse)").matches) input.focus({preventScroll: true});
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

drawMenu();
const game = chosen ? await missionOf(chosen) : freePlay();
document.title = document.title.replace(/^[^–]*/, () => `${$("title").textContent} `);
if (finished.size && hasCompiler()) {
  await startWithOwnFunctions();
} else {  // Download the compiler only on request.
  $("code").append("The nodes run the course's functions. ", ...finished.size
    ? [button("Start over with mine (loads a compiler of 35 MB)", startWithOwnFunctions)] : []);
  await start();
}
