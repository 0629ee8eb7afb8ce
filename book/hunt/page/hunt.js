// The page of a hunt, in which a learner writes tests that find hidden bugs: hunt.html?hunt=1.
import {$, button, unknownNotice} from "./dom.js";
import {Judge} from "./hunt_judge.js";
import {drawVerdict} from "./hunt_words.js";
import {keptCode} from "../live/kept.js";
import {diagnosticsOf} from "./verdict.js";
import {Workbench, compile, loadJson} from "./workbench.js";

// Captures the body of a test, with its closing brace.
const TEST = /^TEST\(\w+\) {\n([^]*?^})/m;

// book/hunt/tables.py writes both tables.
const [hunts, words] = await Promise.all(["hunts", "hunt/words"].map(loadJson));
const wanted = new URLSearchParams(location.search).get("hunt")?.toUpperCase();
const hunt = hunts.find(({label}) => label === (wanted ?? "1")) || hunts[0];

class HuntPage extends Workbench {
  /** Compiles an empty file, so that the first real run is faster. */
  prepare() {
    return compile({hunt, words, text: ""});
  }

  /** Shows the stored result of an earlier visit, or else the bugs to find. */
  showIdle() {
    const {isDone, passed} = keptCode(hunt.id);
    const verdict = new Judge(hunt, words).beforeAnyRun(isDone);
    this.draw(isDone ? "good" : "", (box) => drawVerdict(box, hunt, verdict), {text: passed});
  }

  /** Returns the content for "Save file". takeFile() loads such a file. */
  fileText() {
    return this.editor.text();
  }

  takeFile(content) {
    this.replace(content);
  }

  async check(text) {
    const {verdict} = await compile({hunt, words, text}), {isDone, errors} = verdict;
    if (isDone) this.recordPass(text);
    if (errors && text === this.editor.text()) {
      // diagnosticsOf() finds only errors in a file named "yours", as in the exercises.
      this.editor.mark(diagnosticsOf(errors.replaceAll(hunt.file, "yours")));
    }
    this.show(isDone ? "good" : "", (box) => drawVerdict(box, hunt, verdict), {text});
  }

  /** Appends a copy of the example test, and selects the copy's name. */
  addTest() {
    const now = this.editor.text(), end = now.lastIndexOf("}  // namespace");
    let number = now.split("TEST(").length;
    while (now.includes(`test_${number}`)) number++;
    // Drops the example's comments, because they become false when the learner edits the copy.
    const name = `test_${number}`, body = hunt.start.match(TEST)[1].replace(/^ *\/\/.*\n/gm, "");
    this.editor.insert(end < 0 ? now.length : end, "TEST(", name, `) {\n${body}\n\n`);
  }
}

const page = new HuntPage(hunt);
if (wanted && wanted !== hunt.label) {
  $("words").before(unknownNotice("hunt", wanted, `hunt ${hunt.label}`));
}
// The file's opening comment is the task. The page shows it beside the editor, and folds it inside.
const [opening] = hunt.start.match(/^(\/\/.*\n)*/);
$("words").innerHTML = hunt.task;
if (page.latest.startsWith(opening)) page.editor.fold("//".length, opening.length - 1);
page.offer(`All that a test can call: ${hunt.header.name}`, hunt.header.text);
$("run").before(Object.assign(button("Add a test", () => page.addTest()), {id: "add"}));
page.showIdle();
