// Helpers that build the DOM. They set text only through textContent, so that data
// from clients never becomes markup.

const SVG = "http://www.w3.org/2000/svg";

// Returns the element with this id.
/** @type {(id: string) => any} */
export const $ = (id) => document.getElementById(id);

// Creates an HTML element, and appends it to `parent` if there is one.
/** @type {(name: string, text?: string | number, className?: string,
 *    parent?: Element) => any} */
export function tag(name, text = "", className = "", parent = undefined) {
  const element = document.createElement(name);
  if (text !== "") element.textContent = String(text);
  if (className) element.className = className;
  parent?.append(element);
  return element;
}

/**
 * Creates an SVG element, and appends it to `parent` if there is one.
 * @param {string} name
 * @param {Object<string, string | number>} attributes
 * @param {Element} [parent]
 * @param {string | number} [text]
 * @returns {any}
 */
export function draw(name, attributes, parent, text) {
  const element = document.createElementNS(SVG, name);
  for (const key in attributes) {
    element.setAttribute(key, String(attributes[key]));
  }
  if (text !== undefined) element.textContent = String(text);
  parent?.appendChild(element);
  return element;
}

// Makes these elements the children of `box`, in this order. An element that is already in
// its place is not moved, so it keeps the focus and any click in progress.
/** @type {(box: Element, elements: Element[]) => void} */
export function arrange(box, elements) {
  const wanted = new Set(elements);
  for (const old of [...box.children]) if (!wanted.has(old)) old.remove();
  elements.forEach((element, i) => {
    const there = box.children[i] || null;
    if (there !== element) box.insertBefore(element, there);
  });
}

let slowListeners = [];

/**
 * A throttled requestAnimationFrame() for an idle page. All callers share about five frames
 * a second, because a frame costs the browser more than the drawing in it.
 * @param {(now: number) => void} listener
 */
export function requestSlowFrame(listener) {
  if (slowListeners.push(listener) > 1) return;  // A frame is already scheduled.
  setTimeout(globalThis.requestAnimationFrame || setTimeout, 165, (now) => {
    for (const waiting of slowListeners.splice(0)) waiting(now);
  });
}

/**
 * Makes a <select> a menu of pages. `here` is the value of this page, and open(value) leaves it.
 * While a menu is closed, an arrow key or a letter changes its value at once. Such a change waits
 * for Enter, or else a keyboard could reach only the neighbouring pages.
 * @type {(select: HTMLSelectElement, here: string, open: (value: string) => void) => void}
 */
export function makeMenu(select, here, open) {
  let isKeyAtWork = false;
  const leave = () => {
    const {value} = select;
    select.value = here;  // The Back button may restore this page as it was left.
    open(value);
  };
  const onKey = (event) => {
    isKeyAtWork = event.key !== "Enter";
    setTimeout(() => { isKeyAtWork = false; });
    if (isKeyAtWork || select.value === here) return;
    event.preventDefault();
    leave();
  };
  select.value = here;
  select.addEventListener("keydown", onKey);
  select.addEventListener("keypress", onKey);
  select.addEventListener("change", () => isKeyAtWork || leave());
  select.addEventListener("blur", () => { select.value = here; });
}

/**
 * Creates the notice that the address asks for something that does not exist, such as the `kind`
 * "exercise" with the `name` "9.9", and that the page shows `instead`.
 * @type {(kind: string, name: string, instead: string) => any}
 */
export function unknownNotice(kind, name, instead) {
  const text = `This page has no ${kind} “${name}”. Here is ${instead} instead.`;
  const notice = tag("p", text, "notice unknown");
  notice.setAttribute("role", "status");
  return notice;
}

// Creates a button.
/** @type {(text: string | number, onClick: (event: MouseEvent) => void,
 *    className?: string) => any} */
export function button(text, onClick, className = "") {
  const element = tag("button", text, className);
  element.type = "button";
  element.addEventListener("click", onClick);
  return element;
}
