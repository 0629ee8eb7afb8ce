// The base class of the pages for an exercise and for a hunt: the editor with the learner's text,
// which kept.js stores; one run at a time; the verdict; and the link to the next step.
import {CompilerUnavailable, Stopped, build, stop} from "./checker.js";
import {carryLink} from "../live/carry.js";
import {$, makeMenu, tag} from "./dom.js";
import {makeEditor} from "./editor.js";
import {decode} from "./files.js";
import {hasCompiler, keepPass, keepText, keptCode, migrated,
  noteCompiler} from "../live/kept.js";
import {nextLink, onWay, placeOf} from "../live/path.js";
import {folded, offerHints} from "./prose.js";
import {copyOnClick} from "../live/share.js";
import {isSafe} from "../live/storage.js";
import {sayNoCompiler} from "./verdict.js";

export const loadJson = async (name) => (await fetch(`${name}.json`)).json();

// A step has its topic as `idea`, the terminal `command` that starts it, and the data of two links:
// to the `next` step, and to the next `level`.
const steps = await loadJson("steps"), next = $("next");
const isPhone = matchMedia("(pointer: coarse)").matches;

/** Shows a progress message. */
export function say(text) {
  for (const one of document.querySelectorAll(".state")) one.textContent = text;
}

/** Sets an element's text only if it differs, because a screen reader would repeat it. */
function update(id, text) {
  if ($(id).textContent !== text) $(id).textContent = text;
}

/** As build() of checker.js, with its progress on the page. */
export const compile = (request) => build(request, (bytes) => {
  if (!bytes) noteCompiler();  // 0 ends the download: the browser has now cached the compiler.
  $("size").hidden = hasCompiler();
  say(bytes ? `Loading the compiler: ${Math.round(bytes / 1e6)} of about 35 MB`
    : $("run").disabled ? "Compiling. The first time takes longest…" : "");
});

/**
 * A subclass implements:
 *   check(text)     runs the tests, and calls show()
 *   prepare()       compiles something, so that the first run is faster
 *   showIdle()      calls draw() with the stored result of an earlier visit, if any
 *   fileText()      returns the file for "Save file", as ./practice expects it in mine/
 *   takeFile(text)  loads such a file
 */
export class Workbench {
  /**
   * The code to which the verdict, the live cluster below it and a shared link refer; the editor
   * may have newer code. `fails` names a failed test. If the page demonstrates a typical mistake
   * instead of the learner's code, `rule` is the Raft rule that this mistake lacks.
   * @type {{text?: string, fails?: string, rule?: string} | null}
   */
  shown = null;
  #currentJob = Promise.resolve();
  #isPrepared = false;

  /**
   * `task` is the exercise or hunt, whose `start` is the editor's initial code. `sent` is code that
   * has come in the URL of a shared link.
   */
  constructor(task, sent = "") {
    this.task = task;
    this.step = steps.find(({id}) => id === task.id);
    // The text that this page has last read or stored. Another tab may have stored a newer one.
    this.latest = keptCode(task.id).text ?? task.start;
    // The editor shows somebody else's code. It is read-only until the learner adopts that code.
    this.showsSent = Boolean(sent) && sent !== keptCode(task.id).text;
    this.editor = makeEditor($("editor"), (text, origin) => {
      this.#write(text, origin);
      // The first edit starts the compiler's download, except on a phone, whose data may be
      // metered.
      if (!isPhone) this.prepareOnce();
    }, () => $("run").click(), (text) => this.takePaste(text));
    this.editor.open(sent || this.latest, {isReadOnly: this.showsSent});
    document.title = document.title.replace(/^[^–]*/, () => `${this.step.name} `);
    $("title").textContent = this.step.name;
    $("place").textContent = placeOf(this.step);
    $("size").hidden = hasCompiler();
    offerHints($("hints"), task.hints, "Hint");
    this.offer("The solution", task.solution);
    if (!hasCompiler() && !sent) this.#offerAlternatives();
    this.#listen();
    this.#syncWithStorage();
  }

  /** Offers to go on with the puzzles, or on a laptop. Only a narrow screen shows this. */
  #offerAlternatives() {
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
      const [file] = $("file").files, text = decode(await file.arrayBuffer());
      if (text === null) say(`${file.name} is not UTF-8. Save it as UTF-8, and open it again.`);
      else this.takeFile(migrated(text));
      $("file").value = "";  // The same file can be opened again.
    };
    $("anew").onclick = () => this.replace(task.start);  // "Start over"
    $("former").onchange = () => this.replace($("former").value);  // "Earlier versions"
    $("restore").onclick = () => this.replace(keptCode(task.id).passed);
    $("adopt").onclick = () => this.replace(this.editor.text());
    $("own").href = this.step.href;
    copyOnClick($("carry"), () => carryLink("../", this.step.id));
    makeMenu($("steps"), this.step.href, (href) => { location.href = href; });
    for (const type of ["storage", "focus", "pageshow"]) {
      addEventListener(type, () => this.#syncWithStorage());
    }
    addEventListener("beforeunload", (event) => { if (!isSafe()) event.preventDefault(); });
  }

  /** Adds code to the help, which the learner may unfold. */
  offer(summary, code) {
    const details = folded(summary);
    tag("pre", code, "", details);
    $("folds").prepend(details);
  }

  /** Returns true if the page has handled the pasted text, and the editor is to ignore it. */
  takePaste(_) {
    return false;
  }

  prepareOnce() {
    if (!this.#isPrepared) this.prepare().catch(() => {});  // A later run reports the error.
    this.#isPrepared = true;
  }

  /** Replaces the learner's text, which stays available under "Earlier versions". */
  replace(text) {
    const origin = this.latest === this.task.start ? this.latest : "";
    if (this.showsSent) this.editor.open(this.latest);
    this.showsSent = false;
    this.editor.show(text);
    this.#write(this.editor.text(), origin);
  }

  /**
   * Stores `text`, which is an edit of `origin`. If the stored code is not `origin`, it is kept as
   * an earlier version.
   */
  #write(text, origin) {
    keepText(this.task.id, this.latest = text, origin);
    // The URL may have the code of a link, which a reload must not bring back.
    if (location.hash) history.replaceState(null, "", this.step.href);
    this.#drawState();
  }

  /** Shows the text and the progress that another tab has stored. */
  #syncWithStorage() {
    const {text = this.latest} = keptCode(this.task.id);
    // Undo must not bring the older text back, because that would count as an edit of the newer.
    if (text !== this.latest && !this.showsSent) this.editor.open(text);
    this.latest = text;
    this.#drawSteps();
    this.#drawState();
  }

  #drawSteps() {
    const choice = $("steps");
    choice.replaceChildren();
    for (const {id, idea, name, href} of steps) {
      if (choice.lastChild?.label !== idea) tag("optgroup", "", "", choice).label = idea;
      choice.lastChild.append(new Option(`${keptCode(id).isDone ? "✓ " : ""}${name}`, href));
    }
    choice.value = this.step.href;
    if (!next.firstChild) this.#drawNextLink(/*isDone=*/false);
  }

  /** Draws the link to the next step: prominently in a good verdict, or else below the help. */
  #drawNextLink(isDone) {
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
    $("kept").className = isSafe() ? "safe" : "lost";
    update("kept", isSafe()
      ? "Only this browser keeps your code, and it may forget it. To continue with " +
        `${this.step.command}, save the file into mine/${this.task.folder}/ of the course.`
      : "This browser can't keep your code: its storage is full or blocked. Press “Save file” " +
        "before you close this page.");
    $("sent").hidden = !this.showsSent;
    for (const id of ["save", "load", "anew"]) $(id).hidden = this.showsSent;
    this.#drawVersions();
  }

  /** Offers the learner's other texts: the one that has passed, and the replaced ones. */
  #drawVersions() {
    const {passed, former} = keptCode(this.task.id);
    const isSolutionAside = Boolean(passed) && ![this.latest, this.task.start].includes(passed);
    const versions = [...isSolutionAside ? [new Option("The code that has passed", passed)] : [],
      ...former.map(({at, text}) =>
        new Option(`${new Date(at).toLocaleString()}, ${text.split("\n").length} lines`, text))];
    $("solved").hidden = this.showsSent || !isSolutionAside;
    $("former").hidden = this.showsSent || !versions.length;
    $("former").replaceChildren(new Option("Earlier versions", ""), ...versions);
  }

  /** Records that `text` has passed the tests. */
  recordPass(text) {
    keepPass(this.task.id, text);
    this.#drawSteps();
  }

  /**
   * Draws a verdict by calling write(box). `kind` is "good", "bad" or "". See the field `shown`.
   */
  draw(kind, write, shown = null) {
    const box = $("verdict");
    this.shown = shown;
    box.className = kind;
    box.replaceChildren();
    write(box);
    box.hidden = !box.firstChild;
    box.scrollTop = 0;
    this.#drawNextLink(kind === "good");
    this.#drawState();
  }

  /** Like draw(), but also announces the verdict, and scrolls it and the code into view. */
  show(kind, write, shown = null) {
    this.draw(kind, write, shown);
    $("heard").textContent = $("verdict").firstChild.textContent;  // for screen readers
    $("yours").scrollIntoView();  // the card with the editor
  }

  /** Clears the previous run's results, and checks the editor's text. */
  async #run() {
    this.draw("", () => {});
    this.editor.mark([]);  // removes the underlined compiler errors
    $("question").hidden = $("cluster").hidden = true;
    $("cluster").replaceChildren();
    $("yours").scrollIntoView();
    say("Compiling…");
    $("heard").textContent = "Compiling and running the tests";
    try {
      await this.check(this.editor.text());
    } finally {
      if ($("verdict").hidden) this.showIdle();
    }
  }

  /** Cancels the current job, and then runs act(), with the "Run" button disabled. */
  async busy(act) {
    if ($("run").disabled) stop();
    this.#currentJob = this.#currentJob.then(async () => {
      $("run").disabled = true;
      await act().catch((error) => this.#showError(error));
      $("run").disabled = false;
      say("");
    });
    await this.#currentJob;
  }

  #showError(error) {
    if (error instanceof Stopped) return;
    this.show("bad", (box) => error instanceof CompilerUnavailable ? sayNoCompiler(box, error)
      : tag("h2", `This page has failed. Reload it. The error: ${error.message}`, "", box));
  }
}
