// Draws a playground into `box`: a transcript, a table of the cluster, and after takeOver() a
// prompt. `session` runs commands in the C++ engine, which returns a report for each: its effects
// (`story`), clients' `answers`, any error (`mistake`) and a `verdict` on the goal.
// Needs playground.css.
import {tag} from "./dom.js";
import {Prompt} from "./prompt.js";
import {drawTable} from "./table.js";
import {drawReport} from "./transcript.js";

export class Screen {
  /** Is called with the reports of each line that the visitor enters. */
  listener = (_reports) => {};
  /**
   * Commands that the page handles itself, without the engine.
   * @type {Map<string, () => void>}
   */
  pageCommands = new Map();
  /** The keys and values that the buttons offer. @type {{keys?: string[], values?: string[]}} */
  names = {};
  #cluster = null;  // as the table shows it
  #prompt = /** @type {Prompt} */ (null);

  /** @param {import("./session.js").Session} session */
  constructor(box, session) {
    this.box = box;
    this.session = session;
    this.transcript = tag("div", "", "stories");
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
      shownReports.push({...last, command: line, ...isSetUp && {story: [], answers: []}});
    }
    this.box.classList.add("playground");
    this.box.replaceChildren(this.transcript, this.table, this.verdict);
    if (shownReports.length) this.#show(shownReports);
  }

  /** Runs a "judge" command, which sets the goal, and keeps it out of the transcript. */
  async judge(line) {
    const [{verdict}] = await this.session.run(line);
    this.#drawVerdict(verdict);
  }

  /** Adds the prompt, and returns its input. */
  async takeOver() {
    const [{help}] = await this.session.run("help");
    this.#prompt = new Prompt(tag("div", "", "prompt", this.box), help, this.names,
      (line) => this.run(line));
    this.box.classList.add("taken");
    Object.assign(this.transcript, {tabIndex: 0, ariaLabel: "What has happened"});
    this.transcript.setAttribute("role", "log");
    this.transcript.scrollTop = this.transcript.scrollHeight;
    this.#drawPrompt();
    return this.#prompt.input;
  }

  /** Carries out a line, as if the visitor had typed it. Returns its reports. */
  async run(line) {
    if (this.pageCommands.has(line)) {
      this.pageCommands.get(line)();
      return [];
    }
    this.box.ariaBusy = "true";
    const reports = await this.session.run(line).catch(({message}) => [
      {command: line, mistake: message, story: [], answers: [], help: [],
        cluster: this.#cluster ?? {nodes: []}}]);
    this.box.ariaBusy = "false";
    if (!reports.length) return reports;
    this.#show(reports);
    this.listener(reports);
    return reports;
  }

  #show(reports) {
    const rows = reports.map((report) => drawReport(this.transcript, report));
    const {cluster, verdict} = reports.at(-1);
    if (verdict) this.#drawVerdict(verdict);  // An engine that has failed gives none.
    drawTable(this.table, cluster, this.#cluster);
    this.#cluster = cluster;
    this.transcript.scrollTop = rows.at(-1).offsetTop;
    this.#drawPrompt();
  }

  #drawVerdict({state, text}) {
    const words = {won: `✓ ${text || "You have won."}`, lost: `✗ ${text}`}[state] ?? text;
    this.verdict.className = `judged ${state}`;
    if (this.verdict.textContent !== words) this.verdict.textContent = words;
  }

  #drawPrompt() {
    if (!this.#prompt) return;
    this.#prompt.cluster = this.#cluster;
    this.#prompt.draw();
  }
}
