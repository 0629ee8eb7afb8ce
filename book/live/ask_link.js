// Connects the live cluster with the quiz page, ask/. That page can answer questions about this
// cluster's logs, and its links can carry a story for this cluster to play: see story.js.
import {view} from "./clock.js";
import {$, button, requestSlowFrame} from "./dom.js";
import {call} from "./live_cluster.js";
import {unpack} from "./packed.js";
import {isCutOff, leadershipOf, membersOf} from "./questions.js";
import {cluster} from "./state.js";
import {card, link} from "./welcome.js";

/** Plays the story in the URL. Returns false if there is none. */
export async function openStory(packed = location.hash.slice(1)) {
  const told = await unpack(packed).then(JSON.parse).catch(() => ({}));
  if (!told.story) return false;
  // A new cluster in which no node starts an election, and a message has at most one entry, so that
  // the story can stop a follower after any entry.
  const options = {nodes: told.begin.length, election_timeout_ms: "never", entries_max: 1, seed: 1};
  ({cluster: cluster.info} = await call("POST", "cluster", options));
  await call("POST", "story", told);
  const {text} = card(told.title, "", button("Replay", () => openStory(packed), "go"));
  // On a phone, this class puts the logs before the picture.
  $("scene").classList.toggle("logs", Boolean(told.story[0].logs));
  const updateCard = () => {
    const {term} = leadershipOf(view.state), now = told.story.findLast((one) => one.term <= term);
    text.textContent = now ? `Term ${now.term}: ${now.text}` : "Watch the logs.";
    if (text.isConnected) requestSlowFrame(updateCard);
  };
  updateCard();
  return true;
}

// Returns the displayed logs in the URL format of ask/. All indexes that any node has compacted
// into a snapshot become a single entry, of term 1. A node's `first` and `last` are the range of
// indexes in its log. For example, "S1:1,2,-S2:1,-without-S2" has two logs, and S2 is down.
function logsInPicture() {
  const {state} = view, nodes = membersOf(state).members.map((id) => state.nodes[id]);
  const first = Math.max(...nodes.map((node) => node.first));
  const logs = nodes.map(({last, log}, i) => `S${i + 1}:${first > 1 && last >= first - 1 ? "1," : ""}${
    log.filter(({index}) => index >= first).map(({term}) => `${term},`).join("")}`);
  const down = nodes.flatMap(({id, process}, i) =>
    process !== "running" || isCutOff(state, id) ? [`S${i + 1}`] : []);
  return [...logs, ...down.length ? ["without", ...down] : []].join("-");
}

/** Returns a link that asks about the logs as they are when it is clicked. */
export function askLink() {
  const ask = link("Ask about these logs", "../ask/", "Who can lead? What can be lost?");
  ask.addEventListener("click", () => { ask.href = `../ask/#${logsInPicture()}-Who-can-lead?`; });
  return ask;
}
