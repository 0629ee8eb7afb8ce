// Draws the nodes' logs as a table: a row for each node, and a column for each index.
import {tag} from "./dom.js";
import {isSameEntry} from "./goals.js";
import {entryText} from "./words.js";

/** @typedef {import("./state.js").State} State */

const COLUMNS_MIN = 4;

/** Returns the CSS class that colors a term. Levels before stage 6 use one color for all. */
export const termClass = (level, term) => `t${level.stage >= 6 && term ? term % 6 : 0}`;

/** @param {State} s @param {import("./state.js").Node} node */
function drawEntry({level, before}, {id, commit, durable, is_writing}, entry, cell) {
  const old = before?.nodes[id - 1], {index} = entry;
  const state = index <= commit ? "committed" : is_writing && index > durable ? "in-memory" : "";
  cell.className = `entry ${termClass(level, entry.term)} ${state}`;
  if (old && (!isSameEntry(entry, old.log[index - 1]) || index <= commit && index > old.commit)) {
    cell.classList.add("changed");
  }
  if (level.stage >= 6) tag("b", `t${entry.term} `, "", cell);
  tag("span", entryText(entry), "", cell);
  tag("span", state && `, ${state}`, "unseen", cell);
}

/**
 * A win highlights the entries of the nodes `ids` at `index`, or the value that they `lost`.
 * @param {State} s
 */
export function drawLogs(box, s, {ids, index = 0, lost = ""}) {
  const lacks = ({id}) => Boolean(lost) && ids.includes(id);  // It gets a "lost" cell at its end.
  const columns = Math.max(COLUMNS_MIN, ...s.nodes.map((node) => node.log.length + +lacks(node)));
  const table = tag("table", "", "", box), head = tag("tr", "", "", table);
  table.style.setProperty("--columns", columns);
  tag("th", "log", "", head);
  for (let at = 1; at <= columns; ++at) tag("th", `#${at}`, "", head);

  for (const node of s.nodes) {
    const {id, log, snapshot = 0} = node, row = tag("tr", "", `at-${id}`, table);
    tag("th", id, "", row).scope = "row";
    if (snapshot) tag("td", "snapshot", "entry committed snapshot", row).colSpan = snapshot;
    for (let at = snapshot + 1; at <= columns; ++at) {
      const cell = tag("td", "", "", row), entry = log[at - 1];
      cell.dataset.index = at;
      if (entry) drawEntry(s, node, entry, cell);
      if (lacks(node) && at === log.length + 1) tag("mark", `x=${lost} lost`, "", cell);
      if (at !== index) continue;
      const hasCommitted = entry?.x === lost && at <= node.commit;
      if (ids.includes(id) || hasCommitted) cell.classList.add("evidence");
    }
  }
  // The legend uses only words that the levels up to this stage have explained.
  const {stage} = s.level, terms = stage >= 6 ? "t1: term 1. no-op: no write. " : "";
  tag("p", `${terms}Underlined: ${stage < 5 ? "applied to x" : "known to be committed"}.`, "", box);
}
