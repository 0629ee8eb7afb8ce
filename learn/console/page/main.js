// The entry point of the live console's page. The cluster's events are polled (launcher.js),
// recorded (recording.js), and played back (clock.js) in the picture, an SVG animation.
import {drawAnswer, pick, picked} from "./actions.js";
import {call} from "./api.js";
import {drawCard, listenToFaults} from "./card.js";
import {advance, changePace, eventsLater, record, listenToEvents, realAt,
  realNow, view} from "./clock.js";
import {$, requestSlowFrame} from "./dom.js";
import {headline, statusLineOf} from "./headline.js";
import {listenToLearner} from "./keys.js";
import {pollEvents, trouble, troubleOf} from "./launcher.js";
import {layout} from "./layout.js";
import {drawLogs} from "./logs.js";
import {beat, choose, clearMessages, drawBeats, drawMessages, flying,
  listenToMessages} from "./messages.js";
import {drawPicture, listenToPicks} from "./picture.js";
import {isBusy, roleOf} from "./questions.js";
import {recording} from "./recording.js";
import {drawWhy, explainMessage} from "./rules.js";
import {listenToSave} from "./save.js";
import {checkScene, listenToScenes, replay} from "./scenes.js";
import {cluster, idsOf} from "./state.js";
import {drawStory, drawStrip, listenToStrip} from "./strip.js";
import {clockText} from "./words.js";

// When each part was last drawn, by performance.now().
const drawn = {frame: 0, words: 0, strip: 0, speech: 0};

function frame(now) {
  // To leave CPU time to the nodes, the page runs at the full frame rate only while messages
  // fly, while election timers fill after a leader is lost, and while it loads.
  const isLeaderLost = realAt() - recording.last.leaderLost < 1500;
  if (flying || isLeaderLost || view.catchesUp) requestAnimationFrame(frame);
  else requestSlowFrame(frame);
  if (view.catchesUp) return;
  advance(now - drawn.frame);
  drawn.frame = now;
  const t = realAt();
  // The texts are drawn first, because their height decides the size of the picture.
  if (now - drawn.words > (isBusy(recording.last, realNow()) ? 400 : 100)) {
    drawn.words = now;
    drawWords(now, t);
  }
  if (drawPicture(view.state, t, picked())) clearMessages();
  drawBeats();
  drawMessages(t);
}

// Draws all but the picture. That needs only a few updates a second.
function drawWords(now, t) {
  drawWhy();
  drawLogs(view.state, t, picked());
  drawStory(t);
  if (!view.isSaved) drawCard();
  if (now - drawn.strip > (view.isLive ? 1000 : 100)) {
    drawn.strip = now;
    drawStrip(t);
  }
  const [first, second] = trouble || headline(view.state, t);
  write("headline", first);
  write("detail", second);
  const isPast = !view.isLive && !view.isSaved;
  const later = isPast ? eventsLater() : 0;
  $("live").className = view.isLive ? "on" : "";
  write("live", later > 0 && !layout.isSmall
    ? `Live, ${later} events later` : "Live");
  write("ago", isPast
    ? `${clockText(t)}, ${Math.round((realNow() - t) / 1000)} s ago` : "");
  $("ago").hidden = !isPast;
  drawHold(!view.isLive && view.isPaused);
  drawAnswer(now);
  if ($("rule").hidden) checkScene(now);  // A scene waits while an explanation is open.
  speak(now, isPast ? `Earlier: ${first}` : first, t);
}

function write(id, text) {
  if ($(id).textContent !== text) $(id).textContent = text;
}

// Labels the pause button with the action of its next click.
function drawHold(holds) {
  write("hold", holds ? "▶" : "❚❚");
  const name = holds ? "Play from here"
    : "Freeze the picture; the cluster keeps running";
  $("hold").setAttribute("aria-label", name);
  $("hold").title = name;
}

let spoken = "", heardUntil = 0;

// Announces new notes and the headline to screen readers, at most every two seconds.
function speak(now, sentence, t) {
  if (now - drawn.speech < 2000) return;
  drawn.speech = now;
  const news = recording.notes.filter((note) =>
    note.at.d > heardUntil && note.at.d <= view.at).slice(-4);
  heardUntil = view.at;
  if (sentence !== spoken || news.length) {
    spoken = sentence;
    $("heard").textContent =
      [...news.map((note) => `${note.text}.`), sentence].join(" ");
  }
  const {state} = view;
  $("picture").setAttribute("aria-label", idsOf(state).map((id) => {
    const node = state.nodes[id];
    return `${[`Node ${id}: ${roleOf(node)}`, `term ${node.term}`,
      statusLineOf(state, node, t)].filter(Boolean).join(", ")}.`;
  }).join(" "));
}

// Shows the recording that is embedded in a saved page: see save.js.
function showSaved(saved) {
  cluster.info = saved.info;
  Object.assign(view, {isSaved: true, isLive: false, isPaused: false});
  document.body.classList.add("saved");
  document.body.classList.toggle("small", location.search.endsWith("&small"));
  for (const id of ["client", "node", "scenes-button", "save", "live"]) {
    $(id).hidden = true;
  }
  for (const event of saved.events) record(event);
  view.catchesUp = false;
  if (saved.scene) {
    document.title = saved.scene.title;
    replay(saved.scene);
  }
}

async function begin() {
  listenToLearner();
  listenToFaults();
  listenToScenes();
  listenToSave();
  listenToStrip();
  listenToPicks(pick);
  listenToMessages((flight) => {
    explainMessage(flight);
    choose(flight);
  });
  listenToEvents(beat);
  $("pace").addEventListener("change", (event) =>
    changePace(Number(event.target.value)));
  if ($("recording")) {
    showSaved(JSON.parse($("recording").textContent));
  } else {
    try {
      cluster.info = await call("GET", "cluster");
    } catch (error) {
      [$("headline").textContent, $("detail").textContent] = troubleOf(error);
      return;
    }
    pollEvents();
  }
  $("legend").hidden = !cluster.info.can.elect;
  if (cluster.info.can.run) $("line").placeholder = "run COMMAND";
  requestAnimationFrame(frame);
}

begin();
