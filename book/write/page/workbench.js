// What an exercise and a hunt share: the editor with the learner's text, which kept.js keeps;
// one run at a time; the verdict below the text; and the way to the next step.
import {Absent, Stopped, build, stop} from "./checker.js";
import {carryLink} from "../live/carry.js";
import {$, tag} from "./dom.js";
import {makeEditor} from "./editor.js";
import {decode, kept} from "./kept.js";
import {nextLink, onWay, placeOf} from "../live/path.js";
import {folded, offerHints} from "./prose.js";
import {copyOnClick} from "../live/share.js";
import {sayAbsence} from "./verdict.js";

export const table = async (name) => (await fetch(`${name}.json`)).json();

const steps = await table("steps"), next = $("next");
const isPhone = matchMedia("(pointer: coarse)").matches;

/** The progress of what runs. */
export function say(text) {
  for (const one of document.querySelectorAll(".state")) one.textContent = text;
}

/** A screen reader would say the same text again. */
function update(id, text) {
  if ($(id).textContent !== text) $(id).textContent = text;
}

/** As build() of checker.js, with its progress on the page. */
export const compile = (request) => build(request, (bytes) => {
  if (!bytes) kept.noteCompiler();
  $("size").hidden = kept.hasCompiler();
  say(bytes ? `Loading the compiler: ${Math.round(bytes / 1e6)} of about 35 MB`
    : $("run").disabled ? "Compiling. The first time takes longest…" : "");
});

/**
 * A page extends this class with:
 *   check(text)     runs the tests, and calls show()
 *   prepare()       has something compiled, so that the first run is faster
 *   rest()          calls draw() with what is known before a run, if anything
 *   fileText()      the file for mine/
 *   takeFile(text)  the reverse
 */
export class Workbench {
  /**
   * The text that the verdict, the cluster and a link speak of. The editor may be ahead of it.
   * @type {{text?: string, fails?: string, rule?: string} | null}
   */
  shown = null;
  #doing = Promise.resolve();
  #isPrepared = false;

  /** `task` is the exercise or hunt. `sent` is a text that has come with the address. */
  constructor(task, sent = "") {
    this.task = task;
    this.step = steps.find(({id}) => id === task.id);
    // What this page has last read or written. Another tab may have gone on since.
    this.latest = kept.of(task.id).text ?? task.start;
    this.editor = makeEditor($("editor"), sent || this.latest, (text, origin) => {
      this.#write(text, origin);
      // The compiler comes while the learner writes, but not to those who only look, nor to a
      // phone that may pay for it.
      if (!isPhone) this.prepareOnce();
    }, () => $("run").click(), (text) => this.takePaste(text));
    document.title = document.title.replace(/^[^–]*/, () => `${this.step.name} `);
    $("title").textContent = this.step.name;
    $("place").textContent = placeOf(this.step);
    $("size").hidden = kept.hasCompiler();
    offerHints($("hints"), task.hints, "Hint");
    this.offer("The solution", task.solution);
    if (!kept.hasCompiler() && !sent) this.#offerWaysOut();
    this.#listen();
    this.#follow();
  }

  /** Only a narrow screen shows them. */
  #offerWaysOut() {
    const playOn = Object.assign(nextLink(this.step.level), {textContent: "Play on"});
    playOn.classList.replace("next", "go");
    $("laptop").before(playOn);
    copyOnClick($("laptop"), () => carryLink("../", this.step.id));
    $("narrow").hidden = false;
  }

  #listen() {
    const {task} = this;
    $("run").onclick = () => this.busy(() => this.#run());
    $("stop").onclick = stop;
    $("save").onclick = () => Object.assign($("save"),
      {download: task.file, href: URL.createObjectURL(new Blob([this.fileText()]))});
    $("load").onclick = () => $("file").click();
    $("file").onchange = async () => {
      this.takeFile(decode(new Uint8Array(await $("file").files[0].arrayBuffer())));
      $("file").value = "";  // The same file can be opened again.
    };
    $("anew").onclick = () => this.replace(task.start);
    $("former").onchange = () => this.replace($("former").value);
    $("steps").onchange = () => { location.href = $("steps").value; };
    for (const type of ["storage", "focus", "pageshow"]) {
      addEventListener(type, () => this.#follow());
    }
    addEventListener("beforeunload", (event) => { if (!kept.isSafe()) event.preventDefault(); });
  }

  /** Adds code to the help, which the learner may unfold. */
  offer(summary, code) {
    const details = folded(summary);
    tag("pre", code, "", details);
    $("folds").prepend(details);
  }

  /** True if the page has taken what is pasted, and the editor is to ignore it. */
  takePaste(_) {
    return false;
  }

  prepareOnce() {
    if (!this.#isPrepared) this.prepare().catch(() => {});  // A run says why it fails.
    this.#isPrepared = true;
  }

  /** Puts another text in the place of the learner's, which can be had back. */
  replace(text) {
    const origin = this.latest === this.task.start ? this.latest : "";
    this.editor.show(text);
    this.#write(this.editor.text(), origin);
  }

  #write(text, origin) {
    kept.write(this.task.id, this.latest = text, origin);
    // What came with a link is the learner's own text from now on.
    if (location.hash) history.replaceState(null, "", this.step.href);
    this.#drawState();
  }

  /** Shows what another tab has written, or done. */
  #follow() {
    const {text = this.latest} = kept.of(this.task.id);
    if (text !== this.latest && !location.hash) this.editor.show(this.latest = text);
    this.#drawSteps();
    this.#drawState();
  }

  #drawSteps() {
    const choice = $("steps");
    choice.replaceChildren();
    for (const {id, idea, name, href} of steps) {
      if (choice.lastChild?.label !== idea) tag("optgroup", "", "", choice).label = idea;
      choice.lastChild.append(new Option(`${kept.of(id).isDone ? "✓ " : ""}${name}`, href));
    }
    choice.value = this.step.href;
    if (!next.firstChild) this.#leadOn(false);
  }

  /** The next step stands out in a good verdict. Else it is the last thing on offer. */
  #leadOn(isDone) {
    const {note} = onWay(this.step.next), onward = nextLink(this.step.next);
    onward.classList.toggle("go", isDone);
    next.replaceChildren(...note ? [tag("b", note)] : [], onward);
    next.className = isDone ? "more done" : "";
    if (isDone) $("verdict").firstChild.after(next);
    else $("help").append(next);
  }

  #drawState() {
    const {text = this.editor.text(), rule} = this.shown ?? {};
    update("ahead", rule || text === this.editor.text() ? ""
      : "You have edited your code since this result: run the tests again.");
    $("kept").className = kept.isSafe() ? "safe" : "lost";
    update("kept", kept.isSafe()
      ? "Only this browser keeps your code, and it may forget it. To continue with " +
        `${this.step.command}, save the file into mine/${this.task.folder}/ of the course.`
      : "This browser can't keep your code: its storage is full or blocked. Press “Save file” " +
        "before you close this page.");
    const {former = []} = kept.of(this.task.id);
    $("former").hidden = !former.length;
    $("former").replaceChildren(new Option("Earlier versions", ""), ...former.map((one) =>
      new Option(`${new Date(one.at).toLocaleString()}, ${one.text.split("\n").length} lines`,
        one.text)));
  }

  /** Notes the result of a run. */
  record(text, isDone) {
    kept.change(this.task.id, {isDone, passed: isDone ? text : undefined});
    this.#drawSteps();
  }

  /** A verdict, "good", "bad" or neither, that `write` puts into its box. See `shown`. */
  draw(kind, write, shown = null) {
    const box = $("verdict");
    this.shown = shown;
    box.className = kind;
    box.replaceChildren();
    write(box);
    box.hidden = !box.firstChild;
    box.scrollTop = 0;
    this.#leadOn(kind === "good");
    this.#drawState();
  }

  /** The same for a new one, which comes onto the screen together with the code. */
  show(kind, write, shown = null) {
    this.draw(kind, write, shown);
    $("heard").textContent = $("verdict").firstChild.textContent;
    $("yours").scrollIntoView();
  }

  /** Nothing of the run before is seen during this one. */
  async #run() {
    this.draw("", () => {});
    this.editor.mark([]);
    $("question").hidden = $("cluster").hidden = true;
    $("cluster").replaceChildren();
    $("yours").scrollIntoView();
    say("Compiling…");
    $("heard").textContent = "Compiling and running the tests";
    try {
      await this.check(this.editor.text());
    } finally {
      if ($("verdict").hidden) this.rest();
    }
  }

  /** Only one thing is done at a time, the latest. */
  async busy(act) {
    if ($("run").disabled) stop();
    this.#doing = this.#doing.then(async () => {
      $("run").disabled = true;
      await act().catch((error) => this.#excuse(error));
      $("run").disabled = false;
      say("");
    });
    await this.#doing;
  }

  #excuse(error) {
    if (error instanceof Stopped) return;
    this.show("bad", (box) => error instanceof Absent ? sayAbsence(box, error)
      : tag("h2", `This page has failed. Reload it. The error: ${error.message}`, "", box));
  }
}
