// Shows a learner's wrong function in the playground: plays a stored script in which it breaks a
// guarantee of Raft. Then the visitor takes over.
import {tag} from "./dom.js";
import {Screen} from "./screen.js";
import {Session} from "./session.js";

const WITHOUT_SCRIPT = {text: "Find commands that show what it does wrong.", lines: ["cluster 3"]};

/** Runs lines until the engine rejects one as a `mistake`. Returns the last report. */
async function play(runner, lines) {
  let last = null;
  for (const line of lines) {
    last = (await runner.run(line)).at(-1) ?? last;
    if (last?.mistake) break;
  }
  return last;
}

// Returns the first script that breaks a guarantee ("lost"), or else a default. The command `judge`
// turns that check on.
async function scriptFor(program, judge, scripts) {
  for (const script of scripts) {
    const session = new Session(program);
    const last = await play(session, [judge, ...script.lines]).finally(() => session.close());
    if (last.verdict?.state === "lost") return script;
  }
  return scripts[0] ?? WITHOUT_SCRIPT;
}

/**
 * Draws the playground into `box`, and returns the prompt's input. `program` contains the learner's
 * function for the exercise `id`.
 */
export async function watch(box, program, id) {
  const {judge, scripts} = await (await fetch(new URL("watch.json", import.meta.url))).json();
  const {text, lines} = await scriptFor(program, judge, scripts[id]);
  tag("p", `Each node runs your function. ${text.replaceAll("`", "")}`, "", box);
  const screen = new Screen(tag("div", "", "", box), new Session(program));
  await screen.play([], [judge]);  // Runs it unseen.
  await play(screen, lines);
  return screen.takeOver();
}
