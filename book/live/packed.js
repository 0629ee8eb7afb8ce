// Compresses a text for use in a URL: deflate, and then base64url without padding.

/**
 * Pipes data through the browser's stream class of this name, and returns the bytes.
 * @type {(stream: string, data: any) => Promise<Uint8Array>}
 */
const through = async (stream, data) => new Uint8Array(await new Response(
  new Blob([data]).stream().pipeThrough(new globalThis[stream]("deflate-raw")))
  .arrayBuffer());

/**
 * Returns the packed text. A chat may drop a "_" at the end of a link, so a "0" is added after it.
 * That gives a length of 4n + 1, which base64 never has, so unpack() can recognize it.
 * @type {(text: string) => Promise<string>}
 */
export async function pack(text) {
  const bytes = await through("CompressionStream", text);
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  const base64url = base64.replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
  return base64url.replace(/_$/, "_0");
}

/**
 * Reverses pack(). Rejects if the text is truncated.
 * @type {(packed: string) => Promise<string>}
 */
export async function unpack(packed) {
  const base64url = packed.length % 4 === 1 ? packed.slice(0, -1) : packed;
  const base64 = base64url.replace(/-/g, "+").replace(/_/g, "/");
  const bytes = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
  return new TextDecoder().decode(await through("DecompressionStream", bytes));
}
