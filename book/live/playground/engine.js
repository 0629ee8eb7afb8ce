// The playground's engine as WebAssembly, which wasm.py builds. See playground_page.cc.
import {systemOf} from "./system.js";

/**
 * Returns a function that takes a line of commands, and returns what conversation.h says.
 * @type {(program: BufferSource | WebAssembly.Module) => Promise<(line: string) => string>}
 */
export async function loadEngine(program) {
  let printed = "", told = "";
  const bytes = () => new Uint8Array(core.memory.buffer);

  function give(text) {
    const encoded = new TextEncoder().encode(text);
    const at = core.room(encoded.length);  // The memory may grow, so this comes first.
    bytes().set(encoded, at);
  }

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
    if (step >= 0) give(printed.trimEnd().split("\n").at(-1));
    return step;
  }

  const module = program instanceof WebAssembly.Module ? program
    : await WebAssembly.compile(program);
  const instance = await WebAssembly.instantiate(module, {
    wasi_snapshot_preview1: systemOf(() => core.memory, (text) => printed += text),
    page: {
      rehearse,
      tell: (at, size) => told = new TextDecoder().decode(bytes().subarray(at, at + size)),
    },
  });
  const core = /** @type {any} */ (instance.exports);
  core._initialize();
  return (line) => {
    give(line);
    core.answer();
    return told;
  };
}
