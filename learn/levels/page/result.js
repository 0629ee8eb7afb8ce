// Draws the page after a win: the damage, the lesson, the replay on the correct code, and the
// "leads": links to a real project's report of the bug, the paper, the chapter and the exercises.
import {asTest} from "./as_test.js";
import {Board} from "./board.js";
import {damageAfter} from "./damage.js";
import {drawDiagram} from "./diagram.js";
import {$, tag} from "./dom.js";
import {reportOf, winText} from "./effects.js";
import {correctCoreOf} from "./game.js";
import {factsOf, replay} from "./replay.js";
import {fetchCore} from "./servers.js";

/** @typedef {import("./state.js").State} State */

/** @param {State} won */
function drawDamage(won) {
  const damage = damageAfter(won);
  $("damage").hidden = !damage;
  if (!damage) return;
  $("told").replaceChildren(...damage.told.map(({sentences}) => tag("li", sentences.join(" "))));
  $("harm").textContent = damage.harm;
  new Board($("damaged")).draw({...damage.end, flight: [], before: null});  // no messages
}

/** @param {State} won @param {ReturnType<typeof replay>} runs */
function drawReplay({level, count}, runs) {
  const {wrong, right, first} = runs, hasLogs = !level.fixed_in;
  const boards = {wrong: new Board($("wrong"), {hasLogs}), right: new Board($("right"), {hasLogs})};
  $("offset").hidden = level.fixed_in !== 6;  // a note on stage 6's no-op entry
  $("both").classList.toggle("has-messages", hasLogs && !level.holds);
  const show = (step) => {
    const remark = step !== first ? "" : step ? ": here the two runs first differ" : ": the two runs already differ";
    $("step").textContent = (step > count ? "Afterwards" : step ? `Move ${step} of ${count}` : "The start") + remark;
    for (const side of ["wrong", "right"]) {
      /** @type {State} */
      const s = runs[side][step];
      const isSkipped = s === runs[side][step - 1];
      $(`${side}-said`).textContent = !step ? "" : isSkipped ? "This move is not possible here." : reportOf(s).join(" ");
      boards[side].draw(s);
      s.nodes.forEach((_, i) => $(side).querySelector(`.node.at-${i + 1}`).classList.toggle("differs",
        factsOf(level, wrong[step].nodes[i]) !== factsOf(level, right[step].nodes[i])));
      drawDiagram($(`${side}-diagram`), runs[side], step);
    }
    for (const [id, to] of [["earlier", step - 1], ["later", step + 1]]) {
      $(id).setAttribute("aria-disabled", !wrong[to]);
      $(id).onclick = () => wrong[to] && show(Number(to));
    }
  };
  $("wrong").dataset.name = $("wrong-name").textContent = level.mutant ? "With the bug" : `Stage ${level.stage}`;
  $("right").dataset.name = $("right-name").textContent = level.mutant ? "The correct code" : `Stage ${level.fixed_in}`;
  // If the runs differ from the start, the replay opens where a client first notices that.
  /** @param {State} s */
  const heard = ({past}) => `${past.calls.map(({status}) => status)}`;
  show(Math.max(0, first || wrong.findIndex((s, step) => heard(s) !== heard(right[step]))));
}

// Adds a lead: a link if it has `href`, and otherwise the name of a file or a command.
function drawLead(words, {name, href}) {
  const item = tag("li", `${words} `, "", $("leads"));
  if (href) tag("a", name, "", item).href = href;
  else tag("code", name, "", item);
}

/** @param {State} won */
function drawLeads(won, {rule, code, paper, dissertation, report, chapter, exercise, hunt}) {
  const {level} = won;
  $("leads").replaceChildren();
  if (report) drawLead("The same bug was reported in", report);
  drawLead("Read more in", paper);
  if (dissertation) drawLead("This level’s rule is from", dissertation);
  drawLead("See how the course builds it:", chapter);
  drawLead("Write it in C++:", exercise);
  if (hunt) drawLead("Write tests that find such bugs:", hunt);
  $("saving").open = $("as-test").open = false;
  $("saving").hidden = !code;
  $("saving").firstElementChild.textContent = `Show the rule that prevents this, and its C++. This gives away exercise ${level.exercise}.`;
  $("rule").textContent = rule;
  $("file").textContent = code?.file;
  $("code").replaceChildren(...(code?.lines ?? []).map((line) => tag("div", line, {"+": "right", "-": "wrong"}[line[0]])));
  $("as-test").hidden = !hunt;
  if (!hunt) return;
  $("test-place").textContent = `Add it to your file of hunt ${level.hunt}, beside the other tests. ` +
    "It passes on the course’s code, and fails with this level’s bug.";
  $("test").textContent = asTest(won);
}

/**
 * Fills the result's sections. `leads` is the level's entry in leads.json.
 * @param {State} won
 */
export async function drawResult(won, leads) {
  const {level} = won, hasReplay = Boolean(level.mutant ?? level.fixed_in);
  const runs = hasReplay && replay(won, await fetchCore(correctCoreOf(level)));
  $("how").textContent = winText(won.won);
  drawDamage(won);
  $("bug").hidden = !level.flaw;
  $("bug").lastChild.textContent = level.flaw;
  $("why").textContent = hasReplay ? "Why Raft has a rule for this" : "What you have seen";
  $("lesson").textContent = level.lesson;
  $("replay").hidden = !hasReplay;
  if (hasReplay) drawReplay(won, runs);
  drawLeads(won, leads);
}
