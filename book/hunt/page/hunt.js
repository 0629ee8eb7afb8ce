// A page in which a learner writes the tests of a hunt: hunt.html?hunt=1. kept.js keeps
// the file, and whether the hunt is done.
import {$} from "./dom.js";
import {Stopped, judge, stop} from "./hunt_checker.js";
import {makeTestEditor, openingOf} from "./hunt_editor.js";
import {Judge} from "./hunt_judge.js";
import {drawComment, drawVerdict, offerHints} from "./hunt_words.js";
import {decode, kept} from "./kept.js";
import {leadOn} from "./task.js";
import {complaintsOf, sayAbsence} from "./verdict.js";

const [hunts, words] = await Promise.all(["hunts", "hunt/words"].map(
  async (name) => (await fetch(`${name}.json`)).json()));
const hunt = hunts.find(({label}) => label === new URLSearchParams(location.search).get("hunt")) || hunts[0];
const isPhone = matchMedia("(pointer: coarse)").matches;

let latest = kept.of(hunt.id).text ?? hunt.start;  // that this page has read or written
let tested = kept.of(hunt.id).passed;  // the text of the verdict
let isPrepared = false;

const say = (text) => { $("state").textContent = text; };

const verdictOn = (text) => judge({text, hunt, words}, (bytes) => say(bytes
  ? `Downloading the compiler: ${Math.round(bytes / 1e6)} of 37 MB`
  : $("run").disabled ? "Compiling. The first time takes longest…" : ""));

/** The page of the exercises opens the one that was changed last, so that one stays the last. */
function store(change) {
  const last = kept.last();
  change();
  if (last) kept.change(last, {});
  drawState();
}

function write(text, origin) {
  store(() => kept.write(hunt.id, latest = text, origin));
}

// The compiler comes while the learner writes, but not to those who only look, nor to a
// phone that may pay for it.
function keep(text, origin) {
  write(text, origin);
  if (isPhone || isPrepared) return;
  isPrepared = true;
  verdictOn("").catch(() => {});  // check() tries again, and says why it fails.
}

const editor = makeTestEditor($("editor"), hunt.start, latest, keep, () => $("run").click());

/** Puts another text in the place of the learner's, which can be had back. */
function replace(text) {
  const origin = latest === hunt.start ? latest : "";
  editor.show(text);
  write(text, origin);
}

/** Shows what another tab has written. */
function follow() {
  const {text = latest} = kept.of(hunt.id);
  if (text !== latest) editor.show(latest = text);
  drawState();
}

/** A screen reader would say the same text again. */
function update(id, text) {
  if ($(id).textContent !== text) $(id).textContent = text;
}

function drawState() {
  leadOn(hunt);
  $("hunt").replaceChildren(...hunts.map(({id, label, title}) => new Option(
    `${kept.of(id).isDone ? "✓ " : ""}Hunt ${label}: ${title}`, label, false, id === hunt.id)));
  update("ahead", tested === undefined || tested === latest ? "" : "You have edited your tests: run them again.");
  $("kept").className = kept.isSafe() ? "safe" : "lost";
  update("kept", kept.isSafe()
    ? "Your tests are kept in this browser only, which may forget them. To continue with " +
      `./practice hunt ${hunt.label}, save the file into mine/hunts/ of the course.`
    : "This browser can't keep your tests: its storage is full or blocked. Press “Save file” " +
      "before you close this page.");
  const {former = []} = kept.of(hunt.id);
  $("former").hidden = !former.length;
  $("former").replaceChildren(new Option("Earlier versions", ""), ...former.map(({text, at}) =>
    new Option(`${new Date(at).toLocaleString()}, ${text.split("\n").length} lines`, text)));
}

function drawTask() {
  document.title = $("title").textContent = `Hunt ${hunt.label}: ${hunt.title}`;
  // The first hunt begins with three steps. On a small screen, they are enough to read.
  $("first").hidden = hunt.label !== "1";
  const rules = Object.assign($("first").querySelector("details"), {open: matchMedia("(min-width: 50rem)").matches});
  drawComment($("first").hidden ? $("words") : rules, openingOf(hunt.start));
  offerHints($("hints"), hunt.hints, "A hint");
  $("header").querySelector("pre").textContent = words.header;
  $("solution").querySelector("pre").textContent = hunt.solution;
}

async function check() {
  const text = editor.text();
  isPrepared = $("run").disabled = true;
  say($("heard").textContent = "Compiling and running your tests…");
  try {
    const {errors = "", ...verdict} = await verdictOn(text);
    tested = text;
    if (text === editor.text()) editor.mark(complaintsOf(errors.replaceAll(hunt.file, "yours")));
    store(() => errors || kept.change(hunt.id, {isDone: verdict.isDone, passed: verdict.isDone ? text : undefined}));
    drawVerdict(hunt, verdict);
  } catch (error) {
    if (error instanceof Stopped) return;
    $("verdict").className = "card bad";
    $("parts").replaceChildren();
    sayAbsence($("parts"), error);
  } finally {
    $("run").disabled = false;
    say("");
  }
  $("heard").textContent = $("parts").firstChild.textContent;
  $("verdict").scrollIntoView({block: "nearest"});
}

async function openFile() {
  replace(decode(new Uint8Array(await $("file").files[0].arrayBuffer())).replace(/\r\n?/g, "\n"));
  $("file").value = "";  // The same file can be opened again.
}

$("add").addEventListener("click", editor.addTest);
$("run").addEventListener("click", check);
$("stop").addEventListener("click", stop);
$("save").addEventListener("click", () => Object.assign($("save"),
  {download: hunt.file, href: URL.createObjectURL(new Blob([editor.text()]))}));
$("load").addEventListener("click", () => $("file").click());
$("file").addEventListener("change", openFile);
$("anew").addEventListener("click", () => replace(hunt.start));
$("former").addEventListener("change", () => replace($("former").value));
$("hunt").addEventListener("change", () => { location.search = `hunt=${$("hunt").value}`; });
for (const type of ["storage", "pageshow"]) addEventListener(type, follow);
addEventListener("beforeunload", (event) => { if (!kept.isSafe()) event.preventDefault(); });

drawTask();
drawState();
drawVerdict(hunt, new Judge(hunt, words).beforeAnyRun(Boolean(kept.of(hunt.id).isDone)));
