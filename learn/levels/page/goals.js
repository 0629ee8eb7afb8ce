// Decides when a level is won. A goal takes a game's state, and returns the facts that meet it,
// or a falsy value.
import {savedIn} from "./past.js";

/** @typedef {import("./state.js").State} State */

export const isSameEntry = (a, b) => a?.term === b?.term && a?.x === b?.x;
/** Whether the node's log has an entry that writes the value `x`. */
export const holds = (node, x) => node.log.some((entry) => entry.x === x);

const areLogsEqual = (nodes) => nodes.every(({log}) => log.length === nodes[0].log.length &&
  log.every((entry, i) => isSameEntry(entry, nodes[0].log[i])));

// Finds a leader that lacks one of the values, although its term is not before the value's commit.
/** @param {State} s */
function lacking(s, values) {
  for (const x of values) {
    const leader = s.nodes.find((node) => node.role === "leader" && node.term >= s.past.applied[x].term &&
      !holds(node, x));
    if (leader) return {x, id: leader.id};
  }
  return null;
}

/** @type {Object<string, (s: State) => any>} */
export const GOALS = {
  behind(s) {
    const node = s.move.verb === "run" && savedIn(s.past).length && s.nodes.find(({x}) => !x);
    return node && {id: node.id};
  },
  unapplied: (s) => s.move.verb === "run" && savedIn(s.past).length && s.nodes.every(({x}) => !x) &&
    {ids: s.nodes.filter(({role}) => role !== "down").map(({id}) => id)},
  stale: (s) => s.past.calls.find(({reads, status, outdated, x}) => reads && status === "done" && outdated.includes(x)),
  replaced: (s) => s.nodes[0].role === "follower" && s.nodes.find(({role}) => role === "leader"),
  kept: (s) => areLogsEqual(s.nodes) && holds(s.nodes[0], "1") && {},
  installed: (s) => s.move.packet && s.nodes.find(({x, snapshot}, i) => x === "2" && snapshot > s.before.nodes[i].snapshot),
  leaders(s) {
    const term = s.past.leaders.findIndex((ids) => ids?.length > 1);
    return term > 0 && {term, ids: s.past.leaders[term]};
  },
  lost: (s) => lacking(s, savedIn(s.past)),
  undone: (s) => lacking(s, Object.keys(s.past.applied)),
  differ(s) {
    for (const a of s.nodes) {
      for (const b of s.nodes) {
        const entry = a.log.slice(0, Math.min(a.commit, b.commit) || 0)
          .find((one, i) => !isSameEntry(one, b.log[i]));
        if (entry) return {index: entry.index, ids: [a.id, b.id]};
      }
    }
    return null;
  },
  stopped: (s) => s.nodes.find(({stopped}) => stopped),
};

export const mayLead = ({role}) => role !== "follower" && role !== "down";

// Whether a leader could still lack a write. A node keeps its log while it campaigns or leads, so
// once no timeout is left, a present leader or candidate must lack one.
/** @param {State} s */
const hasLeaderWithout = ({left, nodes, past}) => left.timeout > 0 || nodes.some((node) => mayLead(node) &&
  (left.write > 0 || past.calls.some(({x}) => !holds(node, x))));

// By goal, a condition that holds in every state on the way to it. The search prunes other states.
/** @type {Object<string, (s: State) => any>} */
const NEEDS = {
  // Two nodes must have won the same term, or still be able to: as candidates, or after a timeout.
  leaders({left, nodes, past}) {
    const rivals = (term, id) => nodes.some((other) => other.id !== id &&
      (other.term < term ? left.timeout > 0 : other.term === term && other.role === "candidate"));
    return left.timeout > 1 || past.leaders.some((ids, term) => ids && rivals(term, ids[0])) ||
      nodes.some(({id, role, term}) => role === "candidate" && rivals(term, id));
  },
  // A read must be left, or wait at a node whose value was known to be outdated when it began.
  stale: ({left, nodes, past}) => left.read > 0 ||
    past.calls.some(({reads, status, outdated, at}) => reads && status === "waits" && outdated.includes(nodes[at - 1].x)),
  lost: hasLeaderWithout,
  undone: hasLeaderWithout,
};

/**
 * Whether no goal of the level can be met any more, judging only by NEEDS.
 * @param {State} s
 */
export const isHopeless = (s) => s.level.goals.every((goal) => NEEDS[goal] && !NEEDS[goal](s));

/**
 * Returns the facts of the first goal of the level that is met, and its name as `goal`; or else
 * null. The facts name their nodes as `ids`, `id`, or `at` for a read.
 * @param {State} s
 */
export function winOf(s) {
  for (const goal of s.level.goals) {
    const facts = GOALS[goal](s);
    if (facts) return {...facts, goal};
  }
  return null;
}
