// Lists what a visitor can do with a node or a link of the picture, as commands of the playground's
// language. A choice is a command, and its meaning in a few words.
import {isCut} from "./picture.js";
import {examplesOf, isInHelp} from "./words.js";

const SLOW = "600ms";  // longer than a call's timeout, and than an election timeout
const VALUES_MAX = 2;

function choicesOfNode(cluster, node) {
  const {id, role} = node, others = cluster.nodes.filter((one) => one !== node);
  const links = others.flatMap((one) => [isCut(cluster, id, one.id), isCut(cluster, one.id, id)]);
  const members = leaderOf(cluster)?.members ?? [];
  const newId = Math.max(...cluster.nodes.map((one) => one.id)) + 1;
  return [
    node.is_running && role !== "leader" && [`nominate ${id}`, "it starts an election"],
    node.is_running && [`kill ${id}`, "it crashes"],
    [`restart ${id}`, node.is_running ? "crash, then start again" : "it starts again"],
    links.includes(false) && [`cut ${id}`, "cut all its links"],
    links.includes(true) && [`heal ${id}`, "repair all its links"],
    [`wipe ${id}`, "it loses its disk"],
    node.is_running && !node.is_disk_hung && [`hang disk ${id}`, "its disk stores nothing"],
    node.is_running && [`snapshot ${id}`, "it takes a snapshot"],
    members.includes(id) && [`remove ${id}`, "it leaves the cluster"],
    members.length && !members.includes(id) && [`add ${id}`, "it joins the cluster"],
    node === leaderOf(cluster) && newId <= 9 && [`add ${newId}`, "a new node joins"]];
}

// The leader of the latest term gets a client's request that names no node.
const leaderOf = ({nodes}) =>
  nodes.filter(({role}) => role === "leader").sort((a, b) => b.term - a.term)[0];

function choicesOfClient(cluster, node, names, isPermitted) {
  if (!node.is_running) return [];
  const {KEY: [key], VALUE: all} = examplesOf(cluster, "put", names);
  const at = node === leaderOf(cluster) ? "" : ` at ${node.id}`;
  const read = [`get ${key}${at}`, "a client reads here"];
  if (node.role !== "leader") return [read];
  const values = [...new Set(all)].slice(0, VALUES_MAX), old = node.store[key] ?? "absent";
  const write = (value, expected = old) =>
    isPermitted("put") ? `put ${key} ${value}` : `cas ${key} ${expected} ${value}`;
  // A client that wants a lock expects it to be free, whatever this node has stored.
  const writes = new Set(values.flatMap((value) =>
    value === old ? [write(value, "absent")] : [write(value, "absent"), write(value)]));
  return [...[...writes].map((command) => [`${command}${at}`, "a client writes here"]),
    ...(names.clients ?? []).map((name) =>
      [`${write(values[0])} as ${name} 1${at}`, `${name} writes, or retries`]),
    key in node.store && [`delete ${key}${at}`, "a client deletes here"], read];
}

function choicesOfLink(cluster, a, b) {
  const ways = [[a, b], [b, a]], cuts = ways.filter(([from, to]) => isCut(cluster, from, to));
  const own = cluster.delays.find(({from, to}) => from === a && to === b);
  const delay = (ms, words, link = "") => ms > 1
    ? [`delay 1ms${link}`, `make ${words} fast again`] : [`delay ${SLOW}${link}`, `slow ${words}`];
  return [
    cuts.length < 2 && [`cut ${a} ${b}`, "cut both directions"],
    cuts.length > 0 && [`heal ${a} ${b}`, "repair both directions"],
    ...ways.map(([from, to]) => isCut(cluster, from, to)
      ? [`heal ${from} to ${to}`, "repair one direction"]
      : [`cut ${from} to ${to}`, "cut one direction"]),
    delay(own?.ms ?? cluster.delay_ms, "this link", ` for ${a} ${b}`),
    delay(cluster.delay_ms, "all links")];
}

/**
 * Returns the choices for a target of picture.js. `usages` are the rows of the engine's help, which
 * leaves out what the stage lacks or the mission forbids. `names` is as for words.js.
 */
export function choicesOf([a, b], cluster, usages, names) {
  const isPermitted = (command) => isInHelp(usages, command);
  const node = cluster.nodes.find(({id}) => id === a);
  const own = b ? choicesOfLink(cluster, a, b)
    : [...choicesOfClient(cluster, node, names, isPermitted), ...choicesOfNode(cluster, node)];
  return [...own, cluster.cuts.length && ["heal", "repair the whole network"],
    ["wait 3s", "let time pass"]].filter((choice) => choice && isPermitted(choice[0]));
}
