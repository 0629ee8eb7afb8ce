// The editor of the exercises, for a whole file of tests.
import {codeFolding, foldEffect} from "@codemirror/language";
import {StateEffect} from "@codemirror/state";
import {EditorView} from "@codemirror/view";
import {makeEditor} from "./editor.js";

const TEST = /^TEST\(\w+\) {\n([^]*?^})/m;

/** The comment with which a file begins. */
export const openingOf = (text) => text.match(/^(\/\/.*\n)*/)[0];

/** Opens `text`, which has begun as the file `start`. `keep` and `run` are as in makeEditor(). */
export function makeTestEditor(parent, start, text, keep, run) {
  const editor = makeEditor(parent, keep, run, () => false), view = EditorView.findFromDOM(parent);
  editor.open(text);
  view.dispatch({selection: {anchor: 0}, effects: StateEffect.appendConfig.of([codeFolding(),
    EditorView.contentAttributes.of({"aria-label": "Your tests, in C++"}),
    EditorView.scrollMargins.of(() => ({top: 60, bottom: 70}))])});  // for the header and the buttons
  // The page shows the task beside the editor.
  if (text.startsWith(openingOf(start))) {
    view.dispatch({effects: foldEffect.of({from: text.indexOf("\n"), to: openingOf(start).length - 1})});
  }
  return {
    ...editor,
    /** Copies the example behind the last test, and selects the copy's name. */
    addTest() {
      const now = editor.text(), end = now.lastIndexOf("}  // namespace");
      let number = now.split("TEST(").length;
      while (now.includes(`test_${number}`)) number++;
      // Its comments would not be true for long.
      const name = `test_${number}`, body = start.match(TEST)[1].replace(/^ *\/\/.*\n/gm, "");
      const from = end < 0 ? now.length : end, anchor = from + "TEST(".length;
      const insert = `TEST(${name}) {\n${body}\n\n`;
      view.dispatch({changes: {from, insert}, selection: {anchor, head: anchor + name.length},
        effects: EditorView.scrollIntoView(anchor, {y: "center"})});
      view.focus();
    },
  };
}
