// Compresses a text for use in a URL: deflate, and then base64url without padding.

/** @type {(stream: string, data: any) => Promise<Uint8Array>} */
const through = async (stream, data) => new Uint8Array(await new Response(
  new Blob([data]).stream().pipeThrough(new globalThis[stream]("deflate-raw")))
  .arrayBuffer());

/**
 * Returns the packed text. A chat may drop a "_" at the end of a link, so a "0" is added after it.
 * That gives a length of 4n + 1, which base64 never has, so unpack() can recognize it.
 * @type {(text: string) => Promise<string>}
 */
export const pack = async (text) => btoa(String.fromCharCode(
  ...await through("CompressionStream", text)))
  .replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "").replace(/_$/, "_0");

/**
 * Reverses pack(). Rejects if the text is truncated.
 * @type {(packed: string) => Promise<string>}
 */
export const unpack = async (packed) => new TextDecoder().decode(await through(
  "DecompressionStream", Uint8Array.from(atob(packed.slice(0, packed.length % 4 === 1 ? -1 : undefined)
    .replace(/-/g, "+").replace(/_/g, "/")),
    (byte) => byte.charCodeAt(0))));
