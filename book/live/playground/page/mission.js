// Shows a mission: its task, hints and solution, and the lesson after a win.
// pass(id) saves a step as finished; `next.from` is this step. onWay() picks the "Next" link for
// the visitor's route, and placeOf() is "Step 5 of 20".
import {$, button, tag} from "./dom.js";
import {isFinished, nextLink, onWay, pass, placeOf} from "./path.js";

function drawText(text, box, className = "") {
  return text.split("\n\n").map((words) => {
    const paragraph = tag("p", "", className, box);
    paragraph.append(...words.split("`").map((part, i) => i % 2 ? tag("code", part) : part));
    return paragraph;
  });
}

export class Mission {
  #hintsGiven = 0;

  /** make.py writes `mission`. startOver() leads to a new begin(). */
  constructor(mission, {hasElections}, startOver) {
    this.mission = mission;
    this.startOver = startOver;
    $("place").textContent = `${placeOf(mission)} · Mission`;
    $("title").textContent = mission.title;
    drawText(mission.task, $("words"));
    const early = hasElections ? "" : " that is not Raft yet: its leader is fixed";
    drawText(`You command a simulated cluster${early}. \`help\` explains its commands.`,
      $("words"));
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
    const {opening, lesson, names, next} = this.mission, won = tag("div", "", "lesson");
    await screen.play(opening.slice(0, -1));
    await screen.judge(opening.at(-1));
    drawText(lesson, won);
    won.append(this.#onward("go"));
    won.hidden = true;
    screen.verdict.after(won);
    screen.names = names;  // the keys and values that the prompt offers as buttons
    screen.pageCommands = new Map([["hint", () => this.#hint()], ["again", this.startOver],
      ["solution", () => this.#solve()]]);
    screen.listener = (reports) => {
      const {verdict} = reports.at(-1), wasHidden = won.hidden;
      if (verdict) won.hidden = verdict.state !== "won";
      if (won.hidden || !wasHidden) return;
      pass(next.from);
      this.#drawNext();
      won.scrollIntoView({block: "nearest"});
    };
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
    drawText(hints[this.#hintsGiven++], this.hints, "hint")[0].scrollIntoView({block: "nearest"});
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
