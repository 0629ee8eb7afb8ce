// The servers of a level, as immutable values: `step(node, input)` returns the next state of one
// node, and the messages that it has sent. So undo, replay and search need no other mechanism.
//
// The "core", the WebAssembly of ../servers.cc, holds only one state of each node. To continue from
// another state, the node is recreated, and its inputs are repeated. Each step is memoized.
import {systemOf} from "./system.js";

/**
 * Instantiates a core from its bytes or its module. The result's call() returns the lines that the
 * C++ passes to tell(), and throws if a CHECK fails.
 */
export async function load(program) {
  let told = [], printed = "";
  const tell = (at, size) => told.push(new TextDecoder().decode(new Uint8Array(host.memory.buffer, at, size)));
  const system = systemOf(() => host.memory, (text) => { printed += text; });
  const module = program instanceof WebAssembly.Module ? program : await WebAssembly.compile(program);
  const instance = await WebAssembly.instantiate(module, {page: {tell}, wasi_snapshot_preview1: system});
  const host = /** @type {any} */ (instance.exports);
  host._initialize();
  const stackTop = host.__stack_pointer.value;
  return {
    live: {},  // for each node's id, the state that the C++ now holds
    call(name, ...numbers) {
      told = [];
      printed = "";
      try {
        host[name](...numbers);
      } catch (error) {
        host.__stack_pointer.value = stackTop;
        throw new Error(printed.trim(), {cause: error});
      }
      return told;
    },
  };
}

export async function fetchCore(name) {
  const response = await fetch(`${name}.wasm`);
  if (!response.ok) throw new Error(`${name}.wasm: ${response.status}`);
  return load(await response.arrayBuffer());
}

// Names a message's type by its fields: "ask" is RequestVote, and "vote" its result; "append" is
// AppendEntries, and "result" its result; "received" is the result of InstallSnapshot.
function kindOf(message) {
  if (message.is_for_read) return "success" in message ? "readIndex" : "read";
  if ("last_log_index" in message) return "ask";
  if ("vote_granted" in message) return "vote";
  if ("entries" in message) return "append";
  if ("last_included_term" in message) return "snapshot";
  return "last_included_index" in message ? "received" : "result";
}

export function serversOf(level, core) {
  const {size = 3, founders = size, message_bytes = 1 << 20, slow_disk} = level;
  // `alike` has the nodes by their state. `key` numbers the nodes' states, and the messages.
  const messages = new Map(), alike = new Map();
  let count = 0, merges = false;

  function messageOf(line) {
    if (!messages.has(line)) {
      const message = JSON.parse(line);
      const isResponse = "call" in message;  // to a client
      messages.set(line, {...message, kind: isResponse ? "response" : kindOf(message), key: messages.size});
    }
    return messages.get(line);
  }

  // Puts the C++ node into the state `node`, by repeating its inputs.
  function restore(node) {
    if (core.live[node.id] === node) return;
    core.call("create", node.id, founders, message_bytes, node.id === slow_disk);
    for (const [name, ...numbers] of node.inputs) core.call(name, node.id, ...numbers);
  }

  // Some inputs change state that describe() does not show: timers, waiting clients, a snapshot's
  // contents. `own` lists those inputs, each with the term and log at that time, so that states
  // which differ in this way are not merged. A delivery needs no entry if describe() reports its
  // invisible effects, in the field `hidden`.
  function nodeAfter(node, input, description) {
    const isPlain = input[0] === "deliver" && node.hidden && !node.is_writing;
    const own = isPlain ? node.own : `${node.own};${input} ${node.term} ${node.log?.length} ${node.commit}`;
    if (merges && alike.has(description + own)) return alike.get(description + own);
    const next = {...JSON.parse(description), own, inputs: [...node.inputs, input], steps: new Map(), key: count++};
    alike.set(description + own, next);
    return core.live[node.id] = next;
  }

  function compute(node, input) {
    const [name, ...numbers] = input, {id, log, commit, snapshot} = node;
    restore(node);
    core.live[id] = null;
    try {
      const sent = core.call(name, id, ...numbers).map(messageOf);
      return {node: nodeAfter(node, input, core.call("describe", id)[0]), sent};
    } catch (error) {
      if (!(error.cause instanceof WebAssembly.RuntimeError)) throw error;
      return {node: {id, log, commit, snapshot, role: "down", stopped: error.message || "abort", key: count++}, sent: []};
    }
  }

  return {
    /** Nodes that have never started. */
    unstarted: Array.from({length: size}, (_, i) =>
      ({id: i + 1, own: "", inputs: [], steps: new Map()})),

    /**
     * From now on, two orders of messages that leave a node in the same state give the same
     * object. That keeps a search small. The game on the page never merges.
     */
    merge() { merges = true; },

    /** `input` is the name of a function in servers.cc, and its arguments after the id. */
    step(node, ...input) {
      if (node.stopped) return {node, sent: []};
      const name = input[0] === "deliver" ? input[1] : input.join();  // The memo's key.
      if (!node.steps.has(name)) node.steps.set(name, compute(node, input));
      return node.steps.get(name);
    },
  };
}
