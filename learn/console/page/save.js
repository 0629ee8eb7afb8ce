// Downloads one HTML file that replays the recording without a cluster or a server.
// The file contains the cluster's keys and values.
import {$} from "./dom.js";
import {recording} from "./recording.js";
import {rules} from "./rules.js";
import {playedScene} from "./scenes.js";
import {cluster} from "./state.js";

const textOf = async (path) => (await fetch(path)).text();

// Returns the source of main.js and of all modules that it imports, by name.
async function modules() {
  const texts = /** @type {Object<string, string>} */ ({});
  const wanted = ["main.js"];
  while (wanted.length) {
    const name = wanted.pop();
    if (texts[name]) continue;
    texts[name] = await textOf(name);
    for (const [, other] of texts[name].matchAll(/from "\.\/(\w+\.js)"/g)) {
      wanted.push(other);
    }
  }
  return texts;
}

// A page opened from a file can't load modules, so an import map embeds them as data: URLs.
async function importMap() {
  const imports = {};
  for (const [name, text] of Object.entries(await modules())) {
    imports[`raft/${name}`] = "data:text/javascript;charset=utf-8," +
      encodeURIComponent(text.replace(/from "\.\//g, 'from "raft/'));
  }
  return JSON.stringify({imports});
}

const script = (type, text, id = "") =>
  `<script type="${type}"${id && ` id="${id}"`}>${text}</` + "script>";

// Returns the scene's finished steps, each with its events. A step `isNew` if it starts a new
// cluster. `unseen` counts the events from before the step began, which a replay skips. Events of
// an earlier cluster, or of a failed attempt, are left out.
function withEvents(scene) {
  let from = 0;
  return {...scene, steps: scene.steps.filter((step) => step.ended).map((step) => {
    const {isNew, began, ended} = step;
    const moments = recording.moments.filter(({t}) =>
      t > (isNew ? began : from) && t <= ended);
    from = ended;
    return {...step, unseen: moments.filter(({t}) => t <= began).length,
      events: moments.map(({event}) => event)};
  })};
}

async function save() {
  const html = await textOf(location.pathname);
  const css = await textOf("look.css") + await textOf("console.css");
  const imports = await importMap();
  const scene = playedScene();
  await rules();  // Loads the paper's rules into cluster.info, so that the saved page has them.
  // "<" is escaped, because a client's data could otherwise end the script element.
  const data = JSON.stringify({info: cluster.info,
    scene: scene && withEvents(scene),
    events: scene ? [] : recording.moments.map((moment) => moment.event)})
    .replace(/</g, "\\u003c");
  const page = html
    .replace(/<link[^>]*>|<script[^>]*><\/script>|<a [^>]*>Map<\/a>| href="..\/"/g, "")
    .replace("</head>", () => `<style>${css}</style>` +
      script("importmap", imports) + "</head>")
    .replace("</body>", () => script("application/json", data, "recording") +
      script("module", 'import "raft/main.js";') + "</body>");
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([page], {type: "text/html"}));
  link.download = `raft-${cluster.info.stage}.html`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
}

export function listenToSave() {
  $("save").addEventListener("click", save);
}
