// Draws the nodes' logs as a table, with one row for each node.
import {$, tag} from "./dom.js";
import {layout} from "./layout.js";
import {isBusy, leadersOf, roleOf} from "./questions.js";
import {explain, placesOfEntry} from "./rules.js";
import {cluster, idsOf} from "./state.js";
import {ANSWERS, readable} from "./words.js";

/** @typedef {import("./state.js").State} State */
/** @typedef {import("./state.js").Node} Node */

const MARKS = {leader: "◉", follower: "○", paused: "‖", killed: "×",
  ended: "×"};

const COLUMNS_MIN = 4;

let drawn = "";  // Identifies the last drawing, so that an equal one is skipped.

// `t` is the real time in ms, and `picked` the selected node's id.
/** @type {(state: State, t: number, picked: number) => void} */
export function drawLogs(state, t, picked) {
  const nodes = idsOf(state).map((id) => state.nodes[id]);
  const numbers = ["committed", "applied",
    ...cluster.info.has.snapshots ? ["snapshot"] : []];
  const high = Math.max(1, ...nodes.map((node) => node.last));
  const roomMax = roomFor(numbers.length), shown = lastEntries(nodes, high, roomMax);
  // A few entries have more room each.
  const room = Math.min(roomMax, Math.max(shown.length, COLUMNS_MIN));
  $("logs").className = layout.isSmall && room > COLUMNS_MIN ? "tight" : "";
  // Under load, one summary cell replaces a node's entries.
  const isSummarized = isBusy(state, t);
  const leader = leadersOf(state)[0];
  const rows = nodes.map((node) => ({
    id: node.id, mark: markOf(node), isDown: node.process !== "running",
    isLeader: node === leader,
    first: node.first, last: node.last, numbers: numbersOf(node, numbers),
    cells: isSummarized
      ? [{term: node.term, isCommitted: true, isSum: true,
        text: `up to entry ${node.last.toLocaleString("en")}`}]
      : cellsOf(node, leader, shown),
  }));
  const key = JSON.stringify([rows, shown, room, picked]);
  if (key === drawn) return;
  drawn = key;
  const columns = isSummarized ? 1 : room;
  $("logs").tHead.replaceChildren(
    headRow(isSummarized ? [] : shown, columns, numbers));
  $("logs").tBodies[0].replaceChildren(...rows.map((row) =>
    bodyRow(row, columns, shown[0], picked === row.id)));
}

// Returns how many entries fit beside this many columns of numbers. The widths are in pixels.
function roomFor(numbers) {
  const {isSmall} = layout;
  const others = isSmall ? 40 : 60 + 66 * numbers;
  return Math.max(4,
    Math.floor(($("logs-box").clientWidth - others) / (isSmall ? 25 : 65)));
}

const markOf = (node) => MARKS[roleOf(node)] || "◌";

const numbersOf = (node, names) => names.map((name) =>
  ({committed: node.commit, applied: node.applied,
    snapshot: node.snapshot || "–"})[name]);

// Returns up to `room` indexes, ending at `high`. It skips the ANSWERS entries, which would fill
// the table, and which the picture already shows.
function lastEntries(nodes, high, room) {
  const shown = [];
  const isAnswers = (index) => nodes.some(({log}) =>
    readable(log.find((one) => one.index === index)?.command) === ANSWERS);
  for (let index = high; index > 0 && shown.length < room; index--) {
    if (!isAnswers(index)) shown.unshift(index);
  }
  return shown;
}

// Returns a cell for each index in `shown`: an entry, "snapshot", "unknown", or "".
function cellsOf(node, leader, shown) {
  const cells = [];
  for (const index of shown) {
    const entry = node.log.find((one) => one.index === index);
    const theirs = leader?.log.find((one) => one.index === index);
    if (index < node.first) cells.push("snapshot");
    else if (entry) {
      // The page learns an entry's command only when a message carries it.
      const isUnsent = entry.command === undefined && index > node.commit &&
        node.role === "leader";
      cells.push({term: entry.term,
        text: entry.members ||
          (isUnsent ? "not sent yet" : readable(entry.command) || "…"),
        isCommitted: index <= node.commit,
        differs: Boolean(theirs && theirs.term !== entry.term)});
    } else {
      const hasIt = index <= node.last && cluster.info.has.log;
      cells.push(hasIt ? "unknown" : "");
    }
  }
  return cells;
}

function headRow(shown, columns, numbers) {
  const row = tag("tr");
  tag("th", layout.isSmall ? "" : "Node", "", row);
  // On a phone, a long number needs the room of two columns.
  const step = layout.isSmall && columns > COLUMNS_MIN && shown[shown.length - 1] > 999 ? 2 : 1;
  for (let i = 0; i < columns; i++) {
    const index = !i && !layout.isSmall ? `entry ${shown[0]}` : shown[i];
    tag("th", i < shown.length && i % step === 0 ? index : "", "", row);
  }
  for (const name of numbers) tag("th", name, "num", row);
  return row;
}

function bodyRow({id, mark, isDown, isLeader, first, last, numbers, cells}, columns, low,
  isPicked) {
  const row = tag("tr", "",
    `${isDown ? "killed" : ""}${isPicked ? " here" : ""}`);
  const name = tag("th", "", "", row);
  name.scope = "row";
  tag("i", mark, "", name).setAttribute("aria-hidden", "true");
  name.append(id);
  const hidden = cells.filter((cell) => cell === "snapshot").length;
  if (hidden) {
    const bar = tag("td", "", "bar", row);
    bar.colSpan = hidden;
    const isWide = hidden > (layout.isSmall ? 3 : 0);
    tag("span", isWide ? `snapshot up to ${first - 1}` : "…", "", bar);
  }
  for (const cell of cells.slice(hidden)) row.append(entryCell(cell, id, isLeader));
  // If the log ends before the first column, that column shows its last index.
  if (last < low && last > 0 && !hidden && cells.length > 1) {
    row.children[1].textContent = `… ${last}`;
  }
  for (let i = cells.length; i < columns; i++) tag("td", "", "", row);
  for (const number of numbers) tag("td", number, "num", row);
  return row;
}

function entryCell(cell, id, isLeader) {
  if (typeof cell === "string") {
    return cell ? tag("td", "?", "entry") : tag("td");
  }
  const element = tag("td", "", `entry t${cell.term % 6}` +
    `${cell.isCommitted ? " committed" : ""}${cell.differs ? " other" : ""}` +
    (cell.isSum ? " sum" : ""));
  const hasTerm = cluster.info.has.log && !cell.isSum;
  if (hasTerm) tag("b", cell.term, "", element);
  tag("span", cell.text, "", element);
  const whole = `${cell.text === "…" ? "a command that was not recorded"
    : cell.text}${hasTerm ? `, term ${cell.term}` : ""}` +
    `${cell.isCommitted ? "" : ", not committed"}`;
  element.title = whole;
  element.setAttribute("aria-label", whole);
  element.addEventListener("click", () => {
    $("answer").className = "";
    $("answer").textContent = whole;
    explain(`Node ${id}: ${whole}`, placesOfEntry(isLeader, cell));
  });
  return element;
}
