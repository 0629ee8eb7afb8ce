// The Web Worker that searches for the answer to a question about Raft logs: see asker.js. Its
// URL's fragment names the .wasm file to load.
const EBADF = 8;  // WASI's error number.
const failSystemCall = () => EBADF;
const textAt = (at, size) =>
  new TextDecoder().decode(new Uint8Array(core.memory.buffer, at, size));

let core = /** @type {any} */ (null);  // The exports of ask_page.cc.

async function load() {
  const file = await fetch(`${location.hash.slice(1) || "ask"}.wasm`);
  if (!file.ok) throw new Error(`${file.url} is missing`);
  const {instance} = await WebAssembly.instantiate(await file.arrayBuffer(), {
    wasi_snapshot_preview1: new Proxy({}, {get: () => failSystemCall}),
    page: {tell: (at, size) => postMessage({progress: textAt(at, size)})},
  });
  core = instance.exports;
  core._initialize();
}

globalThis.onmessage = async ({data}) => {
  try {
    if (!core) await load();
    const bytes = new TextEncoder().encode(data);
    // room(size) returns the address of a buffer, in which ask() replaces the question with the
    // answer.
    new Uint8Array(core.memory.buffer, core.room(bytes.length), bytes.length).set(bytes);
    const size = core.ask();
    postMessage({answer: JSON.parse(textAt(core.room(size), size))});
  } catch (error) {
    postMessage({answer: {error: `The search failed: ${error.message}`}});
    close();
  }
};
