// The card "Run your code": an editor for the visitor's JavaScript program, which three nodes
// replicate, a field for commands, and the replicas' answers. The URL holds the program, so it can
// be shared.
import {runClient} from "./actions.js";
import {view} from "./clock.js";
import {setProgram} from "./replicas.js";
import {button, requestSlowFrame, tag} from "./dom.js";
import {call} from "./live_cluster.js";
import {pack, unpack} from "./packed.js";
import {leadersOf} from "./questions.js";
import {recording} from "./recording.js";
import {leaveScene} from "./scenes.js";
import {cluster} from "./state.js";
import {bringBack, card, killLeader, link} from "./welcome.js";

const TICKETS = `const seats = {};
function answer(line) {
  const [word, seat, who] = line.split(" ");
  if (word === "book") seats[seat] ??= who;
  return seats[seat] ?? "free";
}`;

const COMMANDS = ["book 7 ada", "book 7 bob"];  // The second shows that the seat stays booked.

// Returns the latest answer of each running replica, by descending log index. An answer has
// the command's `line`, its result `value` or `error`, the program's variables as `state`, and the
// number of earlier commands that were `replayed` because the program was edited.
const answersIn = ({nodes}) => Object.values(nodes).flatMap(({process, answer}) =>
  process === "running" && answer || []).sort((a, b) => b.index - a.index);

// Returns a sentence about the displayed state, followed by buttons for the next actions. Answers
// up to the log index `asked` belong to commands before the latest.
function describeState(asked) {
  const nodes = Object.values(view.state.nodes), [leader] = leadersOf(view.state);
  const down = nodes.filter(({process}) => process !== "running");
  const next = down.map(({id}) => bringBack(id)), answers = answersIn(view.state), [last] = answers;
  if (!leader) {
    return [down.length > 1 ? "One node of three is not a quorum, so it waits. Nothing is lost."
      : down.length ? "The leader is dead. The others elect a new one." : "", ...next];
  }
  if (!down.length) next.push(button("Kill the leader", killLeader, last ? "go" : ""));
  if ((last?.index || 0) <= asked) return ["The leader appends the command to its log, and replicates it.", ...next];
  if (!last) return [down.length ? `Node ${leader.id} leads now. Send a command.` : "", ...next];
  const {index, line, value, error, state, replayed} = last;
  const same = answers.filter((one) => one.index === index);
  const other = same.find((one) => one.value !== value || one.state !== state);
  if (other) {
    return [`“${line}”: nodes ${last.node} and ${other.node} differ. A state machine must be ` +
      "deterministic: no clock, no random numbers. Put such values into the command.", ...next];
  }
  if (error) return [`“${line}” failed, and changed nothing. ${error}`, ...next];
  if (!leader.log.some((one) => one.index === index && one.term === leader.term)) {
    return [`Node ${leader.id} leads now, and its replica has the full state. Send the next command.`, ...next];
  }
  if (same.length + down.length < nodes.length) {
    return [`“${line}”: node ${last.node} responds “${value}”.`, ...next];
  }
  if (down.length) next.push(link("On your machines", "../docs/own_machine.html"));
  const replay = !replayed ? "" : ` Your new code first replayed the log: ${
    replayed} earlier command${replayed > 1 ? "s" : ""}. “Start over” empties the log.`;
  return [`“${line}” is applied, and the replicas agree: each copy answers “${value}”.${
    down.length ? " Nothing is lost." : ""}${replay}`, ...next];
}

/** Starts three nodes with the URL's program. Returns a function that shows the card again. */
export async function openProgram() {
  const sent = await unpack(location.hash.slice(1)).catch(() => "");
  let program = sent || TICKETS, asked = -1, problem = "";
  const editor = tag("textarea", program), form = tag("form"), line = tag("input", "", "", form);
  Object.assign(editor, {rows: 6, spellcheck: false, ariaLabel: "Program"});
  Object.assign(line, {value: COMMANDS[0], ariaLabel: "Command", autocomplete: "off"});
  tag("button", "Send", "go", form);

  const startOver = async () => {
    ({cluster: cluster.info} = await call("POST", "cluster", {nodes: 3}));
    [asked, problem] = [-1, ""];
  };
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    problem = line.value.trim() ? "" : "Type a command first.";
    if (problem) return;
    setProgram(editor.value);
    if (editor.value !== program) {
      program = editor.value;
      history.replaceState("", "", `${location.pathname}${location.search}#${await pack(program)}`);
    }
    asked = answersIn(recording.last)[0]?.index || 0;
    // It fails if a new cluster begins meanwhile.
    const {status, output} = await runClient(["run", line.value]).catch(() => ({}));
    // Exit status 3 (unavailable) or 4 (outcome unknown) means that no replica has answered.
    if (status > 2) problem = `No result: ${output || "no node has responded"}.`;
    if (line.value === COMMANDS[0]) [, line.value] = COMMANDS;
  });
  const show = () => {
    leaveScene();
    const {text, choice} = card("Your program, on three machines", "");  // `choice` is for buttons.
    text.before(tag("p", "Each machine calls answer(line) with every command. Edit the code, or " +
      "kill a machine: nothing is lost."), editor, form);
    let shown = "";
    const updateCard = () => {
      const [words, ...more] = describeState(asked), said = problem || words;
      if (asked >= 0) more.push(button("Start over", startOver));
      const key = [said, ...more.map((one) => one.textContent)].join();
      if (key !== shown) {
        shown = key;
        text.textContent = said;
        choice.replaceChildren(...more);
      }
      if (text.isConnected) requestSlowFrame(updateCard);
    };
    updateCard();
  };
  setProgram(program);
  await startOver();
  if (location.hash && !sent) problem = "The link is incomplete, so this is the sample program.";
  show();
  return show;
}
