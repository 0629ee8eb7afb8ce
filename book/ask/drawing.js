// Logs as the paper draws them: a row for each server, and a column for each index. A log is the
// list of its entries' terms. "The search" is the program of learn/ask, which answers questions.
import {tag} from "../live/dom.js";

const plain = (text) => tag("span", text);

/**
 * Draws logs into a table. The callbacks `server` and `entry` create the element for a server's
 * name and for an entry, and `last` the element after a log. `down` and `apart` list the ids of
 * servers that are down or cut off, and `leads` has an [id, term] for each leader.
 * @type {(table: any, logs: number[][], make?: any) => void}
 */
export function drawLogs(table, logs, {server = plain, entry = plain, last = null, down = [],
  apart = [], leads = []} = {}) {
  const head = tag("tr"), longest = Math.max(1, ...logs.map((log) => log.length));
  for (let index = 0; index <= longest; index++) tag(index ? "th" : "td", index || "", "index", head);
  table.classList.toggle("long", longest > 8);
  table.replaceChildren(head, ...logs.map((log, i) => {
    const row = tag("tr", "", down.includes(i + 1) ? "down" : apart.includes(i + 1) ? "apart" : "");
    const name = server(`S${i + 1}`, i);
    Object.assign(tag("th", "", "", row), {scope: "row"}).append(name);
    name.classList.toggle("leader", leads.some(([id]) => id === i + 1));
    log.forEach((term, at) => {
      const one = entry(term, at, i);
      const isButton = Boolean(one.type);  // A <span> has no `type`.
      if (isButton) one.setAttribute("aria-label", `Entry ${at + 1} of term ${term}, S${i + 1}`);
      one.classList.add("term", `t${term % 6}`);  // The classes t0 to t5 are the terms' colors.
      tag("td", "", "", row).append(one);
    });
    if (last) tag("td", "", "", row).append(last(i));
    return row;
  }));
}

const names = (ids) => ids.map((id) => `S${id}`).join(" and ");
const sentenceAbout = (ids, what) =>
  ids.length ? `${names(ids)} ${ids.length > 1 ? "are" : "is"} ${what}. ` : "";

/**
 * Returns the assumptions that precede a question, in the words that the search uses.
 * @type {(said: any) => string}
 */
export const assumptionsText = ({down = [], apart = [], leads = [], members = [], after = 0}) =>
  (members.length ? `The members change from ${names(members[0])} to ${names(members[1])}. ` : "") +
  sentenceAbout(down, "down") + sentenceAbout(apart, "cut off from the others") +
  leads.map(([id, term]) => `S${id} leads term ${term}. `).join("") +
  (after ? `After S${after} has led: ` : "");

/**
 * Returns logs and a question as a URL fragment. The search reads each "-" as a space.
 * @type {(logs: number[][], question: string) => string}
 */
export const addressOf = (logs, question) => [
  ...logs.map((log, i) => `S${i + 1}:${log.map((term) => `${term},`).join("")}`),
  question.replaceAll(" ", "-")].join("-");
