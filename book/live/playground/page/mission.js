// Shows a mission: its task, hints and solution, and the lesson after a win.
import {$, button, tag} from "./dom.js";
import {isFinished, recordStep} from "./kept.js";
import {nextLink, onWay, placeOf} from "./path.js";
import {copyOnClick} from "./share.js";

const counted = (moves) => `${moves} move${moves === 1 ? "" : "s"}`;

// The moves in a friend's challenge, "?mission=NAME&beat=MOVES", or 0 without one.
const toBeat = Number(new URLSearchParams(location.search).get("beat")?.match(/^\d{1,3}$/) ?? 0);

// Each paragraph is HTML from make.py.
const drawText = (paragraphs, box, className = "") =>
  paragraphs.map((html) => Object.assign(tag("p", "", className, box), {innerHTML: html}));

export class Mission {
  firstLines = [];
  #hintsGiven = 0;

  /**
   * make.py writes `mission`. startOver() leads to a new begin().
   * @param {import("./address.js").Address} address
   */
  constructor(mission, {hasElections}, address, startOver) {
    this.mission = mission;
    this.address = address;
    this.startOver = startOver;
    $("place").textContent = `${placeOf(mission)} · Mission`;
    $("title").textContent = mission.title;
    $("dare").hidden = !toBeat;
    $("dare").textContent = `A friend has won this mission in ${counted(toBeat)}. Can you?`;
    drawText(mission.task, $("words"));
    const early = hasElections ? "" : " that is not Raft yet: its leader is fixed";
    drawText([`You command a simulated cluster${early}. Click a node or a link to see what you ` +
      "can do with it, or type <code>help</code>."], $("words"));
    drawText(mission.goal, $("goal"))[0].prepend(tag("b", "Goal: "));
    drawText(mission.rules, $("goal"))[0].prepend(tag("b", "Rules: "));
    this.hints = tag("div", "", "", $("hints"));
    this.hints.setAttribute("role", "log");
    this.hintButton = button("Hint", () => this.#hint());
    tag("p", "", "", $("hints")).append(this.hintButton, " ", button("Start over", startOver));
    this.#drawNext();
  }

  /**
   * Runs the commands in `opening`; the last one sets the goal.
   * @param {import("./screen.js").Screen} screen  of a new engine
   */
  async begin(screen) {
    const {opening, names} = this.mission;
    const won = tag("div", "", "lesson"), stamp = tag("div", "", "stamp");
    await screen.play(opening.slice(0, -1));
    await screen.judge(opening.at(-1));
    won.hidden = true;
    screen.verdict.after(won);
    screen.names = names;  // the keys and values that the prompt offers as buttons
    screen.pageCommands = new Map([["hint", () => this.#hint()], ["again", this.startOver],
      ["solution", () => this.#solve()]]);
    screen.listeners.push((reports) => {
      const {verdict} = reports.at(-1), wasHidden = won.hidden;
      if (verdict) won.hidden = verdict.state !== "won";
      stamp.remove();  // After a win, the player may go on, and look around.
      if (won.hidden || !wasHidden) return;
      const {moves} = reports.find((one) => one.verdict.state === "won");
      stamp.replaceChildren(tag("small", "You did it"), tag("b", counted(moves)));
      if (!this.address.isFromLink) screen.view.append(stamp);
      this.#drawWin(won, moves);
      // A link opens at the start of its run, with the task in view.
      if (!this.address.isNew) screen.verdict.scrollIntoView({block: "nearest"});
    });
  }

  #drawWin(box, moves) {
    const {lesson, name, next, title} = this.mission, onward = this.#onward("go");
    box.replaceChildren(tag("p", this.#scoreOf(moves), "score"));
    drawText(lesson, box);
    box.append(onward);
    if (this.address.isFromLink) return;
    const challenge = tag("button", "Challenge a friend");
    const url = new URL(`?mission=${name}&beat=${moves}`, location.href);
    onward.firstChild.after(" ", challenge);
    copyOnClick(challenge, () => `I won “${title}” in ${counted(moves)}. Can you? ${url}`);
    recordStep(next.from);
    this.#drawNext();
  }

  #scoreOf(moves) {
    if (this.address.isFromLink) return "This win came from a link. Start over to win it yourself.";
    const solved = `Solved in ${counted(moves)}.`;
    if (toBeat && moves > toBeat) return `${solved} Can you match your friend’s ${toBeat}?`;
    if (toBeat) {
      return `${solved} You ${moves < toBeat ? "beat" : "matched"} your friend’s ${toBeat}.`;
    }
    const par = this.mission.solution.flatMap((line) => line.split(";")).length;
    return moves > par ? `${solved} Can you do it in ${par}?` : `★ ${solved}`;
  }

  // Leaving does not finish a mission; only a win does.
  #onward(className = "") {
    const box = tag("p"), link = nextLink(this.mission.next, "skipped");
    link.className += ` ${className}`;
    box.append(link, " ", tag("small", onWay(this.mission.next).note));
    return box;
  }

  #drawNext() {
    $("next").replaceChildren(this.#onward());
    if (!isFinished(this.mission.next.from)) return;
    $("next").prepend(tag("p", "✓ You have won this mission."));
  }

  #hint() {
    const {hints} = this.mission;
    if (this.#hintsGiven === hints.length) return this.#solve();
    drawText([hints[this.#hintsGiven++]], this.hints, "hint")[0].scrollIntoView({block: "nearest"});
    this.hintButton.textContent =
      this.#hintsGiven < hints.length ? "Another hint" : "Show a solution";
    return undefined;
  }

  #solve() {
    if (this.hintButton.disabled) return;
    this.hintButton.disabled = true;
    tag("pre", `From the start:\n${this.mission.solution.join("\n")}`, "hint", this.hints)
      .scrollIntoView({block: "nearest"});
  }
}
