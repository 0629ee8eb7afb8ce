// Turns notable events into notes: sentences for the list "What happened". A turning point,
// such as an election, also has a `flag`: a short label for the timeline of strip.js.
import {canElect, isCutOff, leadersOf} from "./questions.js";
import {idsOf} from "./state.js";
import {answerOf, list} from "./words.js";

/**
 * @typedef {{text: string, flag?: string, kind?: string, also?: string,
 *   places?: string}} Note
 *   `also` is a second flag, which only scenes look for. `places` is the key of the
 *   paper's rule behind the event, a row of docs/paper.md. `kind` is "bad", "lead" or none.
 * @typedef {import("./state.js").State} State
 */

// Returns the notes on an event; most events have none. `before` and `after` are the
// states around it.
/** @type {(event: any, before: State, after: State) => Note[]} */
export function notesOn(event, before, after) {
  const make = Object.hasOwn(notes, event.event) && notes[event.event];
  if (!make) return [];
  const was = before.nodes[event.node], node = after.nodes[event.node];
  return [make({event, was, node, before, after})].flat().filter(Boolean);
}

// Returns the ids of the candidates of `term` that are not cut off.
const heardCandidates = (state, term) => state.candidates
  .filter((one) => one.term === term && !isCutOff(state, one.id))
  .map((one) => one.id).sort((a, b) => a - b);

// Whether the term before `term` ended in a split vote. It is true only until `term` has
// a candidate, so the split vote is noted once.
const hasSplitVote = (state, term) => heardCandidates(state, term - 1).length > 1 &&
  !heardCandidates(state, term).length && canElect(state) &&
  Object.values(state.nodes).every(({ledTerm}) => ledTerm !== term - 1);

// A function for each kind of event. `was` and `node` are its node before and after it.
const notes = {
  cluster: ({event}) =>
    ({text: `A new cluster of ${event.size}`, flag: "start"}),

  process({event, was, after}) {
    const id = event.node;
    const who = `${id}${was?.role === "leader" ? ", the leader," : ""}`;
    switch (event.state) {
    case "killed":
      return {text: `${who} was killed`, flag: `${id} killed`, kind: "bad"};
    case "paused":
      return {text: `${who} was paused`, flag: `${id} paused`, kind: "bad"};
    case "ended":
      return {text: `${id} has stopped itself: it ${event.how}`,
        flag: `${id} stopped`, kind: "bad"};
    }
    if (!event.is_new) return {text: `${id} resumes`, flag: `${id} resumes`};
    if (was) return {text: `${id} restarts`, flag: `${id} back`};
    return id > after.size &&
      {text: `${id} starts, and is not a member yet`, flag: `${id} new`};
  },

  faults({event, was, after}) {
    const id = event.node, old = was?.faults || {}, now = event.faults;
    // `drop_to` lists the peers to which the node's messages are dropped.
    const cut = (now.drop_to || []).filter((one) =>
      !old.drop_to?.includes(one));
    const healed = (old.drop_to || []).filter((one) =>
      !now.drop_to?.includes(one));
    // Both ends of a link report its cut, but it gets only one note.
    const isNews = (ids) => ids.some((one) =>
      !after.nodes[one]?.faults.drop_to?.includes(id));
    const others = idsOf(after).length - 1;
    const isOff = others > 1 && now.drop_to?.length === others;
    return [
      isOff && cut.length &&
        {text: `${id} was cut off`, flag: `${id} cut off`, kind: "bad"},
      !isOff && cut.length && isNews(cut) && {text:
        `${id} was cut from ${list(cut)}`, flag: `${id} – ${cut} cut`,
      kind: "bad"},
      healed.length && isNews(healed) && {text: healed.length > 1
        ? `${id}'s links were healed` : `The link ${id} – ${healed} was healed`,
      flag: `${id} healed`},
      (old.loss || 0) !== (now.loss || 0) && {text:
        `${id} loses ${Math.round((now.loss || 0) * 100)} % of its messages`},
      (old.delay_ms || 0) !== (now.delay_ms || 0) &&
        {text: `${id} sends ${now.delay_ms || 0} ms late`},
    ];
  },

  role({event, was, node, before}) {
    const {node: id, term, role} = event;
    if (role === "candidate") {
      // A candidate that is cut off starts elections forever, but gets only one note.
      const isFirst = was?.role !== "candidate";
      return [hasSplitVote(before, term) && {text: `Term ${term - 1} has no ` +
        `leader yet: ${list(heardCandidates(before, term - 1))} split the votes`,
      flag: "split vote", places: "§5.2, timeouts"},
      isFirst && {places: "Followers 2", text: isCutOff(before, id)
        ? `${id} stands for election again and again: no node hears it`
        : `${id} stands for election in term ${term}`}];
    }
    if (role === "leader") {
      const voters = node.votes.filter((one) => one !== id);
      const [old] = leadersOf(before);
      return {text: `${id} leads term ${term}` + (voters.length
        ? `, elected by ${list([id, ...voters].sort())}` : "") +
        (old ? `; ${old.id} still believes that it leads` : ""),
      flag: `${id} leads`, kind: "lead", places: "Candidates 2", also: old ? "two leaders" : ""};
    }
    // The "term" event precedes this one, so `ledTerm` has the term in which the node led.
    const isOld = term > was?.ledTerm;
    const why = isOld ? `it has seen term ${term}` : "it has lost its quorum";
    return was?.role === "leader" &&
      {text: `${id} steps down: ${why}`, flag: `${id} steps down`,
        places: isOld ? "All servers 2" : "§8, reads"};
  },

  commit: ({event, was, node}) => was?.isBehind && !node.isBehind &&
    {text: `${event.node} has all entries, up to ${event.index}`, places: "Leaders 3"},

  snapshot({event, was}) {
    if (event.is_installed) {
      return {text: `${event.node} gets a snapshot up to entry ` +
        `${event.index} from the leader`, flag: "gets snapshot",
      places: "InstallSnapshot 8"};
    }
    return was?.role === "leader" &&
      {text: `A snapshot replaces old entries, up to ${event.index}`,
        flag: "snapshot", places: "§7, Fig. 12"};
  },

  configuration({event, node}) {
    if (!event.index || node.role !== "leader") return null;
    return event.new_members.length
      ? {text: `Joint consensus: a majority of ${list(event.members)}, and ` +
          `one of ${list(event.new_members)}`, flag: "joint consensus",
      places: "§6, joint consensus"}
      : {text: `The members are ${list(event.members)}`, flag: "new members",
        places: "Fig. 11"};
  },

  client({event}) {
    // The client's exit status, once it has ended: 3 is "unavailable", 4 "outcome unknown".
    if (event.status === undefined) return null;
    const [what] = event.arguments;
    const words = event.arguments.filter((word) => !/:\d/.test(word));  // Omits addresses.
    return {text: `${words.join(" ")}: ${answerOf(event).text}`,
      flag: what === "bench" ? "load" : event.status > 2 ? `${what} fails` : "",
      kind: event.status > 2 ? "bad" : ""};
  },
};
