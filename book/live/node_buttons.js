// On the front page, each node is a button: a click, Enter or space kills or restarts it.
import {acts, pick} from "./actions.js";
import {$} from "./dom.js";
import {listenToPicks} from "./picture.js";
import {recording} from "./recording.js";
import {idsOf} from "./state.js";

function toggle(id) {
  pick(id);
  if (recording.last.nodes[id].process === "running") acts.kill(); else acts.restart();
}

const discs = () => [...$("picture").querySelectorAll(".node:has(.disc)")];

// Runs after each change of the picture, which recreates its nodes when it is resized.
function makeButtons() {
  const ids = idsOf(recording.last);
  discs().forEach((disc, i) => {
    const verb = disc.classList.contains("killed") ? "Bring back" : "Kill";
    disc.setAttribute("role", "button");
    disc.setAttribute("tabindex", 0);
    disc.setAttribute("aria-label", `${verb} node ${ids[i]}`);
    disc.onkeydown = (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      event.stopPropagation();  // Space would freeze the picture.
      if (!event.repeat) toggle(ids[i]);
    };
  });
}

/** Turns the nodes into buttons. Returns a function that undoes this. */
export function makeNodesClickable() {
  const observer = new MutationObserver(makeButtons);
  observer.observe($("picture"), {subtree: true, attributeFilter: ["class"]});
  $("picture").setAttribute("role", "group");
  listenToPicks(toggle);
  makeButtons();
  return () => {
    observer.disconnect();
    $("picture").setAttribute("role", "img");
    listenToPicks(pick);
    for (const disc of discs()) {
      for (const name of ["role", "tabindex", "aria-label"]) disc.removeAttribute(name);
      disc.onkeydown = null;
    }
  };
}
