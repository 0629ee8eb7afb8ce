// Loads the playground's engine: C++ that runs commands on a simulated cluster. See also
// playground_page.cc.
import {systemOf} from "./system.js";

/**
 * Returns a function that runs a line of commands, and returns its reports as JSON.
 * @type {(program: BufferSource | WebAssembly.Module) => Promise<(line: string) => string>}
 */
export async function loadEngine(program) {
  let printed = "", reply = "";
  const bytes = () => new Uint8Array(wasm.memory.buffer);

  // Copies the text for the next call into the engine's memory.
  function passText(text) {
    const encoded = new TextEncoder().encode(text);
    const at = wasm.room(encoded.length);  // Allocates, so memory may grow: call it first.
    bytes().set(encoded, at);
  }

  // A dry run: calls the C++ function `work`, then restores all memory. If it traps, returns the
  // step (one turn of a node's code) at fault, and passes C++ the last line printed; else -1.
  function rehearse(work) {
    const memory = bytes().slice(), stack = wasm.__stack_pointer.value;
    let step = -1;
    printed = "";
    try {
      wasm.perform(work);
    } catch {
      wasm.__stack_pointer.value = stack;  // It may have overflowed.
      step = wasm.last_step();
    }
    bytes().set(memory);
    wasm.__stack_pointer.value = stack;
    if (step >= 0) passText(printed.trimEnd().split("\n").at(-1));
    return step;
  }

  const module = program instanceof WebAssembly.Module ? program
    : await WebAssembly.compile(program);
  const instance = await WebAssembly.instantiate(module, {
    wasi_snapshot_preview1: systemOf(() => wasm.memory, (text) => printed += text),
    page: {
      rehearse,
      tell: (at, size) => reply = new TextDecoder().decode(bytes().subarray(at, at + size)),
    },
  });
  const wasm = /** @type {any} */ (instance.exports);
  wasm._initialize();
  return (line) => {
    passText(line);
    wasm.answer();
    return reply;
  };
}
