// Replaces a clicked link to a scene (a scripted demonstration on a live cluster) with a frame that
// plays the scene inside the chapter. Without this script, the link opens it as a page.
for (const link of document.querySelectorAll(".scene a")) {
  link.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const frame = document.createElement("iframe");
    frame.src = `${link.href}&small`;  // The page then shows only the scene, without controls.
    frame.title = link.textContent;
    frame.addEventListener("played", () => {  // live/controls.js sends this at the scene's end.
      frame.replaceWith(link);
      link.classList.add("played");
      link.focus();
    });
    link.replaceWith(frame);
    frame.focus();
  });
}

// Sphinx turns pages on the arrow keys. This prevents that while the reader scrolls a wide box.
let clicked = /** @type {Element | null} */ (null);
addEventListener("pointerdown", ({target}) => { clicked = /** @type {Element} */ (target); });
addEventListener("keydown", (event) => {
  const {activeElement: focused, body} = document;
  const box = (focused === body ? clicked : focused)?.closest("pre, table");
  if (box?.scrollWidth > box?.clientWidth) event.stopPropagation();
}, true);
