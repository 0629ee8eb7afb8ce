// Draws a playground into `box`: a picture of the cluster, a transcript, a table of the logs, and
// after takeOver() a prompt. `session` runs commands in the C++ engine, which returns a report for
// each: its effects (`story`), clients' `answers`, any error (`mistake`) and a `verdict` on the
// goal. Needs playground.css.
import {choicesOf} from "./choices.js";
import {button, tag} from "./dom.js";
import {framesOf} from "./frames.js";
import {Menu} from "./menu.js";
import {legendOf, Picture} from "./picture.js";
import {Player} from "./player.js";
import {Prompt} from "./prompt.js";
import {drawTable} from "./table.js";
import {drawReport} from "./transcript.js";

export class Screen {
  /**
   * Each is called with the reports of each line that the visitor enters, or that resume() runs.
   * @type {((reports: any[]) => void)[]}
   */
  listeners = [];
  /**
   * Commands that the page handles itself, without the engine.
   * @type {Map<string, () => void>}
   */
  pageCommands = new Map();
  /** The words that the buttons offer: see words.js. */
  names = {};
  /** The lines that resume() needs to restore what has happened since play(). */
  lines = [];
  #cluster = null;  // after the last command
  #verdict = {state: "none", text: ""};  // likewise
  #inTable = null;  // the report whose cluster the table shows
  #prompt = /** @type {Prompt} */ (null);
  #takingOver = null;  // a promise, from the first call of takeOver() on

  /** @param {import("./session.js").Session} session */
  constructor(box, session) {
    this.box = box;
    this.session = session;
    this.stage = tag("div", "", "stage");
    this.view = tag("div", "", "view", this.stage);
    this.picture = new Picture(this.view);
    this.moment = tag("p", "", "moment", this.view);
    this.legend = tag("p", "", "key-of-messages", this.view);
    this.player = new Player(this.stage, this.picture, (...args) => this.#drawMoment(...args));
    const side = tag("div", "", "side", this.stage);
    this.transcript = tag("div", "", "stories", side);
    this.menu = new Menu(side, (command) => this.#prompt.submit(command));
    this.table = tag("div", "", "nodes");
    this.verdict = tag("p", "", "judged none");
    this.verdict.setAttribute("role", "status");
  }

  /**
   * Runs the lines of a script, and replaces the box's content with the result. A line of several
   * commands is set-up, so its effects are not listed. The lines `before` run first, unseen.
   */
  async play(script, before = []) {
    for (const line of before) this.#cluster = (await this.session.run(line)).at(-1).cluster;
    const shownReports = [];
    for (const line of script) {
      const reports = await this.session.run(line), last = reports.at(-1);
      const isSetUp = reports.length > 1;
      const effects = isSetUp ? {story: [], waves: [], answers: []} : {};
      shownReports.push({...last, command: line, ...effects});
    }
    this.box.classList.add("playground");
    this.box.replaceChildren(this.stage, this.verdict, this.table);
    if (shownReports.length) this.#add(shownReports);
  }

  /** Runs a "judge" command, which sets the goal, and keeps it out of the transcript. */
  async judge(line) {
    [{verdict: this.#verdict}] = await this.session.run(line);
    this.player.skip();
  }

  /** Runs the `lines` of an earlier visit, or of a link. Stops if the box leaves the page. */
  async resume(lines) {
    const replies = [];
    for (const line of lines) {
      replies.push(await this.#reportsOf(line));
      if (!this.box.isConnected) return;
    }
    if (replies.flat().length) this.#add(replies.flat());
    for (const reports of replies) this.#notify(reports);
  }

  /** Lets a click on a node or a link take over, and offer commands. */
  offerChoices() {
    this.picture.listen(async (target, element) => {
      await this.takeOver();
      const isThere = target.every((id) => this.#cluster.nodes.some((node) => node.id === id));
      this.player.skip();  // A command applies to the present.
      if (!isThere || !element.isConnected) return;
      this.menu.open(element, choicesOf(target, this.#cluster, this.#prompt.usages, this.names));
    });
  }

  /** Adds the prompt, unless it is there already, and returns its input. */
  takeOver() {
    return this.#takingOver ??= this.#addPrompt().catch((error) => {
      this.#takingOver = null;  // The next call tries again.
      throw error;
    });
  }

  /** Carries out a line, as if the visitor had typed it. Returns its reports. */
  async run(line) {
    if (this.pageCommands.has(line)) {
      this.pageCommands.get(line)();
      return [];
    }
    this.box.ariaBusy = "true";
    const reports = await this.#reportsOf(line);
    this.box.ariaBusy = "false";
    if (!reports.length) return reports;
    const {state} = this.#verdict;
    this.menu.close();
    this.#add(reports);
    this.player.playLatest();
    this.#notify(reports);
    // A mission permits more commands once it is won, and fewer again after an undo.
    if (this.#prompt && this.#verdict.state !== state) {
      this.#prompt.usages = await this.#usages();
      this.#drawPrompt();
    }
    return reports;
  }

  async #usages() {
    const [{help}] = await this.session.run("help");
    return help;
  }

  async #addPrompt() {
    const usages = await this.#usages();
    const box = tag("div", "", "prompt");
    this.table.after(box);
    this.#prompt = new Prompt(box, usages, this.names, (line) => this.run(line));
    this.player.box.hidden = false;
    this.player.box.append(button("Undo", () => this.#prompt.submit("undo")));
    this.offerChoices();
    this.box.classList.add("taken");
    Object.assign(this.transcript, {tabIndex: 0, ariaLabel: "What has happened"});
    this.transcript.setAttribute("role", "log");
    this.transcript.scrollTop = this.transcript.scrollHeight;
    this.#drawPrompt();
    return this.#prompt.input;
  }

  // The engine drops a line's comment, so this adds it to the report of the line's last command.
  async #reportsOf(line) {
    const reports = await this.session.run(line).catch(({message}) => [
      {command: line, mistake: message, story: [], waves: [], answers: [], help: [],
        cluster: this.#cluster ?? {nodes: [], cuts: []}}]);
    if (reports.some(({mistake, help}) => !mistake && !help.length)) this.lines.push(line);
    const last = reports.findLast(({is_forced: isForced}) => !isForced);
    if (last?.verdict && line.includes("#")) last.command += `  ${line.slice(line.indexOf("#"))}`;
    return reports;
  }

  #notify(reports) {
    if (reports.length) for (const listener of this.listeners) listener(reports);
  }

  #add(reports) {
    const frames = reports.flatMap((report) => {
      const before = this.#cluster;
      this.#cluster = report.cluster;
      this.#verdict = report.verdict ?? this.#verdict;  // An engine that has failed gives none.
      return framesOf(report, before, drawReport(this.transcript, report));
    });
    this.player.add(frames);
    this.#drawPrompt();
  }

  // While the frames play by themselves, the table and the verdict already show the present, so
  // that nobody has to wait for them. They go back only with a reader who steps.
  #drawMoment(frame, isPlaying) {
    const isRewound = Boolean(frame) && !isPlaying, last = this.player.frames.at(-1);
    const {report, before} = isRewound ? frame : last;
    this.box.classList.toggle("rewound", isRewound);
    this.box.classList.toggle("present", !frame);
    this.moment.textContent = isRewound ? "Looking back" : frame ? "Slow motion" : "";
    this.legend.textContent = legendOf(frame?.waves.flatMap(({messages}) => messages) ?? []);
    this.#drawVerdict(isRewound && report.verdict || this.#verdict);
    if (report !== this.#inTable) drawTable(this.table, report.cluster, before);
    this.#inTable = report;
    this.#scrollTo(frame ?? last);
  }

  // Shows the frame's command, and its sentence even if the command must scroll away for it.
  #scrollTo({row, elements: [sentence = row]}) {
    const {transcript} = this, bottom = sentence.offsetTop + sentence.offsetHeight;
    transcript.scrollTop = sentence === row ? row.offsetTop
      : Math.max(row.offsetTop, bottom + 4 - transcript.clientHeight);
  }

  #drawVerdict({state, text}) {
    const advice = this.#prompt ? " Undo takes back your last move." : "";
    const words = {won: `✓ ${text || "You have won."}`, lost: `✗ ${text}${advice}`}[state] ?? text;
    this.verdict.className = `judged ${state}`;
    if (this.verdict.textContent !== words) this.verdict.textContent = words;
  }

  #drawPrompt() {
    if (!this.#prompt) return;
    this.#prompt.cluster = this.#cluster ?? {nodes: []};
    this.#prompt.draw();
  }
}
