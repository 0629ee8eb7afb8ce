// page_test.py runs this in the browser, as the body of a function. It finishes all animations,
// and returns the layout's `faults`, and the `places` of the controls as [name, x, y, w, h].
for (const animation of document.getAnimations()) animation.finish();
const all = (selector) => [...document.querySelectorAll(selector)];
for (const ghost of all(".ghost")) ghost.remove();
const boxOf = (element) => element.getBoundingClientRect();
const nameOf = (element) => element.ariaLabel ?? element.textContent;
const faults = [];

const parts = all("#task, #status, #tools, .node, .client, .message, .stamp, .logs tr, .hand");
for (const [i, part] of parts.entries()) {
  const a = boxOf(part), frame = boxOf(part.closest(".ring, main, body"));
  const isInside = a.left > -1 && a.right < innerWidth + 1 && a.top > Math.max(frame.top, 0) - 1 &&
    a.bottom < Math.min(frame.bottom, innerHeight) + 1;
  if (!isInside || !a.height) faults.push(`out of sight: ${nameOf(part)}`);
  for (const other of parts.slice(i + 1)) {
    const b = boxOf(other);
    const overlaps = a.left + 1 < b.right && b.left + 1 < a.right &&
      a.top + 1 < b.bottom && b.top + 1 < a.bottom;
    if (overlaps) faults.push(`overlap: ${nameOf(part)} and ${nameOf(other)}`);
  }
}

// No text may be cut off. ".words" is the label of a message.
for (const box of all("html, main, #status, .logs, .words, .client, td")) {
  const isCut = box.scrollWidth > box.clientWidth + 2 || box.scrollHeight > box.clientHeight + 2;
  if (isCut) faults.push(`cut or scrolled: ${nameOf(box).slice(0, 90)}`);
}

for (const element of all("body *:not(svg *)")) {
  // Type 3 is a text node.
  const hasText = [...element.childNodes].some(({nodeType, data}) => nodeType === 3 && data.trim());
  const isSmall = parseFloat(getComputedStyle(element).fontSize) < 11;  // pixels
  if (hasText && isSmall && element.checkVisibility()) faults.push(`small: ${nameOf(element)}`);
}

// A message is identified by its label, so two equal messages may swap places.
const places = all("#board .message button, .hand button, #tools button").map((one) => {
  const {x, y, width, height} = boxOf(one);
  // A finger needs 40 pixels; the rest allows for rounding.
  if (Math.min(width, height) < 39.5) faults.push(`hard to tap: ${nameOf(one)}`);
  return [one.closest(".message") ? one.ariaLabel : one.id || one.className, x, y, width, height];
});
return {faults, places};
