// Replays an attack below the editor. A level is a puzzle in which the learner breaks a buggy
// cluster, and the attack is the winning moves of the level before this exercise. Here they run
// against the learner's own function. Only the tests decide whether the exercise is done.
//
// A "run" is one replay, as attacker.js returns it. A "step" is an index into its `states`.
import {Board} from "../levels/board.js";
import {reportOf, stepOf, winText} from "../levels/effects.js";
import {listed} from "../levels/game.js";
import {showMove} from "../levels/motion.js";
import {serversOf} from "../levels/servers.js";
import {progressOf, winOf} from "../live/kept.js";
import {inThread} from "./checker.js";
import {button, tag} from "./dom.js";

const TIME_LIMIT_MS = 10000, MOVE_MS = 1100;
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

/** Returns how to show a run's outcome. `decisive` is the number of the step that shows it. */
function outcomeOf({states, first}, passes) {
  const last = states.length - 1, {won} = states[last];
  if (won) {
    return {className: "bad", heading: "✗ The attack still works", sentence: winText(won),
      decisive: last};
  }
  const crash = states.findIndex(({nodes}) => nodes.some(({stopped}) => stopped));
  if (crash >= 0) {
    return {className: "bad", heading: "✗ A node crashes with your function", sentence: "",
      decisive: crash};
  }
  return {className: passes ? "good" : "",
    heading: passes ? "✓ The attack fails" : "You stop this attack, but a check above still fails",
    sentence: first > 0 ? `Your function stops it at move ${first}.` : "",
    decisive: Math.max(first, 0)};
}

export class Attack {
  #timer = 0;
  #latestRequest = 0;  // Counts the requests, because only the latest may draw.

  /** `level` is an entry of levels.json. */
  constructor(box, level) {
    this.box = box;
    this.level = level;
    this.heading = tag("h2", "", "", box);
    this.about = tag("p", "", "about", box);
    this.stage = tag("div", "", "", box);
    this.board = new Board(tag("div", "", "board", this.stage), {hasStamp: true});
    this.steps = tag("div", "", "more steps", this.stage);
    this.said = tag("p", "", "said", this.stage);
    box.hidden = false;
  }

  #say(className, heading, about, hasBoard) {
    clearTimeout(this.#timer);
    this.box.className = className;
    this.heading.textContent = heading;
    this.about.textContent = about;
    this.stage.hidden = !hasBoard;
  }

  #sayUnavailable() {
    this.#say("", "The level's board could not be loaded", "", /*hasBoard=*/false);
  }

  /**
   * Returns the result of attacker.js, with a phrase that says `whose` moves these are. Returns
   * null if a later request has begun.
   */
  async #run(program) {
    const {level} = this, request = ++this.#latestRequest;
    // The candidates are the best win, the last game (stored progress may have no separate win),
    // and the level's solution.
    const games = [winOf(level), progressOf(level).moves, listed(level.solution)];
    const run = await inThread("attacker.js", {level, games, program}, TIME_LIMIT_MS);
    if (request !== this.#latestRequest) return null;
    // `servers` has the functions that step a node, and functions can't come from a worker. These
    // need no WebAssembly core, because each node of `states` has cached its steps' results.
    for (const state of run?.states ?? []) state.servers = serversOf(level, /*core=*/null);
    const isOwn = run?.game < games.length - 1;
    const whose = isOwn ? `your ${run.count} moves from` : `the ${run?.count} moves that win`;
    return {...run, isEndless: !run, isOwn, whose: `${whose} “${level.title}”`};
  }

  /** Shows the attack on the level's own bug, before any tests have run. */
  async showIdle() {
    const run = await this.#run(/*program=*/null);
    if (!run) return;
    if (!run.states) return this.#sayUnavailable();
    this.#say("", run.isOwn ? "Your attack" : "The attack",
      `This is what ${run.whose} did. Run the tests, and they are played against your function.`,
      /*hasBoard=*/true);
    this.#showSteps(run, run.count, run.count);
  }

  /** Hides the board while the tests run. */
  wait() {
    ++this.#latestRequest;
    this.#say("", "The attack waits for your function", "", /*hasBoard=*/false);
  }

  /** Plays the attack on `program`. `passes` says whether its function has passed the tests. */
  async play(program, passes) {
    const run = await this.#run(program);
    if (!run) return;
    if (run.isUnavailable) return this.#sayUnavailable();
    if (run.isEndless) {
      return this.#say("bad", "The attack was stopped after ten seconds",
        "An endless loop?", /*hasBoard=*/false);
    }
    if (run.error !== undefined) {
      return this.#say("bad", "✗ The attack can't be played", "With your function, the cluster " +
        "crashes, or does not reach the position in which the level begins.", /*hasBoard=*/false);
    }
    const {className, heading, sentence, decisive} = outcomeOf(run, passes);
    this.#say(className, heading, `These are ${run.whose}. ${sentence}`, /*hasBoard=*/true);
    this.#showSteps(run, decisive, reducedMotion.matches ? decisive : 0);
  }

  /** Plays from the step `from` to the step `decisive`, and adds buttons to step through all. */
  #showSteps(run, decisive, from) {
    const place = tag("b"), last = run.states.length - 1;
    let shown = 0;
    const show = (step, autoplay = false) => {
      clearTimeout(this.#timer);
      this.#draw(run, step, step === shown + 1 && step !== from);
      shown = step;
      place.textContent = step ? `Move ${step} of ${run.count}` : "The start";
      this.box.dataset.phase = step === decisive ? "decisive" : "";  // A test waits for this.
      if (autoplay && step < decisive) this.#timer = setTimeout(show, MOVE_MS, step + 1, true);
    };
    const arrow = (text, ariaLabel, by) => Object.assign(
      button(text, () => show(Math.max(0, Math.min(last, shown + by)))), {ariaLabel});
    this.steps.replaceChildren(arrow("‹", "Previous move", -1), arrow("›", "Next move", 1),
      button("Replay", () => show(0, /*autoplay=*/true)), place);
    // A screen reader gets only the moves that its user asks for.
    this.steps.onclick = () => this.said.setAttribute("role", "status");
    this.said.removeAttribute("role");
    show(from, /*autoplay=*/true);
  }

  #draw({states, first}, step, isAnimated) {
    const state = states[step], isSkipped = state === states[step - 1];
    this.board.draw(state);
    this.board.ring.querySelector(".stamp small")?.replaceChildren("A guarantee is broken");
    this.said.textContent = !step ? "" : isSkipped ? "This move is not possible here."
      : reportOf(state).join(" ");
    if (isAnimated && !isSkipped) showMove(this.board);
    if (step !== first || !step || isSkipped || states.at(-1).won) return;
    // Highlights the node that first acts differently from the bug, and its responses to
    // candidates.
    const {now, sent} = stepOf(state);  // the move's node after it, and the messages that it sent
    this.board.ring.querySelector(`.node.at-${now?.id}`)?.classList.add("stops");
    for (const [{message}, element] of this.board.traffic.messages) {
      element.classList.toggle("stops", message.kind === "vote" && sent.includes(message));
    }
  }
}
