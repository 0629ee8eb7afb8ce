// A link that carries a visitor's work to another browser. Later releases must still read these
// links.
//
// The part after the link's "#" is a JSON object, compressed by packed.js. It has the fields of
// allWork() in kept.js, and as `next` the id of the step at which to continue.
import {allWork, asWork} from "./kept.js";
import {pack, unpack} from "./packed.js";

/**
 * Returns a link with this browser's work. `top` is the relative URL of the site's root. The other
 * browser continues at the step `next`, or else on the map.
 */
export async function carryLink(top, next) {
  const packed = await pack(JSON.stringify({next, ...allWork()}));
  return new URL(`${top}continue.html#${packed}`, location.href).href;
}

/** Returns the `work` and the `next` step in a link's hash. Rejects if the link is damaged. */
export async function carriedIn(hash) {
  const carried = JSON.parse(await unpack(hash.slice(1)));
  return {work: asWork(carried), next: carried.next};
}
