// The page's dialog, which explains the keys or the client's commands.
import {$, button, tag} from "./dom.js";

/**
 * Opens the dialog. Each row has something to type, and what that does.
 * @type {(title: string, rows: string[][]) => void}
 */
export function showHelp(title, rows) {
  const box = $("help"), list = tag("dl");
  for (const [typed, text] of rows) {
    tag("kbd", typed, "", tag("dt", "", "", list));
    tag("dd", text, "", list);
  }
  box.ariaLabel = title;
  box.replaceChildren(tag("h2", title), list, button("Close", () => box.close()));
  box.showModal();
}
