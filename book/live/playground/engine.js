// Loads the playground's engine, the C++ that runs commands on a simulated cluster. wasm.py
// compiles it to WebAssembly, and playground_page.cc is the C++ side of this file.
import {systemOf} from "./system.js";

/**
 * Returns a function that runs a line of commands, and returns the JSON that
 * learn/playground/conversation.h describes.
 * @type {(program: BufferSource | WebAssembly.Module) => Promise<(line: string) => string>}
 */
export async function loadEngine(program) {
  let printed = "", reply = "";
  const bytes = () => new Uint8Array(core.memory.buffer);

  // Copies the text for the next call into the engine's memory.
  function passText(text) {
    const encoded = new TextEncoder().encode(text);
    const at = core.room(encoded.length);  // The memory may grow, so this comes first.
    bytes().set(encoded, at);
  }

  // A dry run: calls `work`, and then restores all memory. Returns the step at which it has
  // crashed, or -1.
  function rehearse(work) {
    const memory = bytes().slice(), stack = core.__stack_pointer.value;
    let step = -1;
    printed = "";
    try {
      core.perform(work);
    } catch {
      core.__stack_pointer.value = stack;  // It may have overflowed.
      step = core.last_step();
    }
    bytes().set(memory);
    core.__stack_pointer.value = stack;
    if (step >= 0) passText(printed.trimEnd().split("\n").at(-1));
    return step;
  }

  const module = program instanceof WebAssembly.Module ? program
    : await WebAssembly.compile(program);
  const instance = await WebAssembly.instantiate(module, {
    wasi_snapshot_preview1: systemOf(() => core.memory, (text) => printed += text),
    page: {
      rehearse,
      tell: (at, size) => reply = new TextDecoder().decode(bytes().subarray(at, at + size)),
    },
  });
  const core = /** @type {any} */ (instance.exports);
  core._initialize();
  return (line) => {
    passText(line);
    core.answer();
    return reply;
  };
}
