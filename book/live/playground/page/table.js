// Draws the cluster of a playground report as a table: a row for each node, and a column for each
// log index. It shows the same facts as learn/playground/table.py.
import {tag} from "./dom.js";

const entriesOf = ({nodes}) => nodes.flatMap(({log}) => log);
const valuesOf = (store) => Object.entries(store).map((pair) => pair.join("=")).join(" ");
// One of six colours.
const termClass = (cluster, term) => `t${cluster.has_elections ? term % 6 : 0}`;

// A label omits the key if all logs have only one key.
function labelOf({kind, key, value}, hasOneKey) {
  if (kind === "put") return hasOneKey ? value : `${key}=${value}`;
  if (kind === "cas") return `cas ${hasOneKey ? value : key}`;
  return hasOneKey ? kind : `${kind} ${key}`.trim();
}

function haveMembersChanged(cluster) {
  const everybody = `${cluster.nodes.map(({id}) => id)}`;
  return entriesOf(cluster).some(({kind}) => kind === "joint") ||
    cluster.nodes.some(({members}) => members.length && `${members}` !== everybody);
}

function drawNode(cluster, node, row) {
  const {id, role, term, vote, store, sessions, members, new_members: next} = node;
  const head = Object.assign(tag("th", "", "", row), {scope: "row"});
  const look = node.is_running ? role.replace("pre-", "") : "down";
  const box = tag("div", "", `machine ${look}`, head);
  tag("b", id, `disc ${termClass(cluster, term)}`, box);
  const facts = tag("div", "", "state-of", box);
  const say = (text, className) => facts.append(tag("span", text, className), " ");
  say(role, "role");
  if (cluster.has_elections) say(`term ${term}`, "term");
  if (cluster.has_elections && vote) say(`voted for ${vote}`, "vote");
  if (haveMembersChanged(cluster) && members.length) {
    say(`members ${members}${next.length ? ` + ${next}` : ""}`, "members");
  }
  if (valuesOf(store)) say(valuesOf(store), "store");
  else if (node.is_running) say("empty store", "store none");
  const latest = sessions.map(({client, serial, result}) => `${client} ${serial}: ${result}`);
  if (latest.length) say(`sessions: ${latest.join(", ")}`, "sessions");
}

function drawLog(cluster, {log, snapshot, snapshot_index: covered}, indexes, row) {
  const hasOneKey = new Set(entriesOf(cluster).map(({key}) => key).filter(Boolean)).size <= 1;
  const inSnapshot = indexes.filter((index) => index <= covered).length;
  if (inSnapshot) {
    const cell = tag("td", "", "entry committed snapshot", row);
    cell.colSpan = inSnapshot;
    cell.append(tag("b", "snapshot "), valuesOf(snapshot));
  }
  for (const index of indexes.slice(inSnapshot)) {
    const cell = tag("td", "", "", row), entry = log[index - covered - 1];
    if (!entry) continue;
    const state = !entry.is_stored ? "in-memory" : entry.is_committed ? "committed" : "stored";
    cell.className = `entry ${termClass(cluster, entry.term)} ${state}`;
    if (cluster.has_elections) tag("b", `t${entry.term} `, "", cell);
    tag("span", labelOf(entry, hasOneKey), "", cell);
    if (entry.client) tag("small", ` as ${entry.client} ${entry.serial}`, "", cell);
    tag("span", `, ${state.replace("-", " ")}`, "unseen", cell);  // For screen readers.
  }
}

// Returns the table's columns: from the lowest to the highest index of any entry or snapshot.
function indexesOf(cluster) {
  const used = [...entriesOf(cluster).map(({index}) => index),
    ...cluster.nodes.map((node) => node.snapshot_index).filter(Boolean)];
  if (!used.length) return [];
  const first = Math.min(...used);
  return Array.from({length: Math.max(...used) - first + 1}, (_, i) => first + i);
}

// Returns a phrase for each link. Two directions with the same fault share one phrase.
const eachLink = (links, words) => links.flatMap(({from, to, ms}) => {
  const isMutual = links.some((one) => one.from === to && one.to === from && one.ms === ms);
  if (isMutual) return from < to ? [`link ${from}–${to} ${words(ms, true)}`] : [];
  return [`link ${from} to ${to} ${words(ms, false)}`];
});

// Returns the groups of nodes that reach each other, if no message passes between two groups.
function partitionOf(ids, isCut) {
  const groupOf = (id) => ids.filter((other) => !isCut(id, other));
  const isExact =
    ids.every((id) => groupOf(id).every((one) => `${groupOf(one)}` === `${groupOf(id)}`));
  return isExact ? ids.map(groupOf).filter(([first], i) => first === ids[i]) : [];
}

function faultsOf({nodes, cuts, delay_ms: delay, delays}) {
  const ids = nodes.map(({id}) => id);
  const isCut = (a, b) => cuts.some(({from, to}) => from === a && to === b);
  const alone = ids.filter((id) => cuts.length &&
    ids.every((other) => other === id || isCut(id, other) && isCut(other, id)));
  const groups = partitionOf(ids, isCut).filter((group) => group.length > 1);
  const split = `the network is split: ${groups.map((one) => one.join(", ")).join(" | ")}`;
  return [
    ...alone.length === ids.length ? ["all links are cut"]
      : alone.map((id) => `node ${id} is cut off`),
    ...groups.length > 1 ? [split] : eachLink(
      cuts.filter(({from, to}) => !alone.includes(from) && !alone.includes(to)),
      (_, isMutual) => isMutual ? "is cut" : "is cut one way"),
    ...nodes.filter((node) => node.is_disk_hung).map(({id}) => `disk ${id} hangs`),
    ...delay > 1 ? [`a message takes ${delay} ms`] : [],
    ...eachLink(delays, (ms) => `takes ${ms} ms`)];
}

function legendOf(cluster, hasChanged) {
  const entries = entriesOf(cluster);
  return [cluster.has_elections && entries.length && "t1: term 1.",
    entries.length && "Underlined: known to be committed. Dashed: only stored.",
    entries.some((one) => !one.is_stored) && "Dotted: only in memory.",
    hasChanged && "A bar: changed."].filter(Boolean).join(" ");
}

/** Fills `box`. A row that differs from the cluster `before` is marked. */
export function drawTable(box, cluster, before = null) {
  box.replaceChildren();
  if (!cluster.nodes.length) return;
  const scroller = tag("div", "", "scroller", box), table = tag("table", "", "", scroller);
  const indexes = indexesOf(cluster), head = tag("tr", "", "", table);
  const known = before?.nodes.length && before.nodes.map((node) => JSON.stringify(node));
  tag("th", "node", "", head);
  for (const index of indexes) tag("th", `#${index}`, "", head);
  for (const node of cluster.nodes) {
    const row = tag("tr", "", "", table);
    row.classList.toggle("changed", Boolean(known) && !known.includes(JSON.stringify(node)));
    drawNode(cluster, node, row);
    drawLog(cluster, node, indexes, row);
  }
  const faults = faultsOf(cluster);
  if (faults.length) tag("p", `Faults: ${faults.join(", ")}`, "faults", box);
  for (const {text} of cluster.notes) tag("p", text, "remark", box);
  tag("p", legendOf(cluster, Boolean(table.querySelector(".changed"))), "legend", box);
  if (scroller.scrollWidth > scroller.clientWidth) {
    head.firstChild.append(tag("b", "← scroll", "older"));
  }
  scroller.scrollLeft = scroller.scrollWidth;  // The newest entries matter most.
}
