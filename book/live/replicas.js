// Runs the visitor's JavaScript program as a state machine. Each node has a replica of it, which
// gets the commands of the node's log. A replica is a Web Worker, so an endless loop harms nothing,
// and it has a data: URL, so it can't read this site's storage.
//
// The visitor edits the program while the cluster runs. So each entry keeps the program text with
// which it was first applied, and whether that failed. A restarted node then repeats the steps of
// the others, whatever is in the editor now.
const TIME_LIMIT_MS = 3000;
const CLOCK_SKEW_MS = 34e9;  // About 13 months, so that the nodes' dates and times differ.

/** The text of the visitor's program; empty if there is none. */
export let program = "";

// By node id: its Worker (`thread`), the program `text` in that, the commands that it has
// `applied`, and a promise for the end of its `latest` command. A `line` is a command's text.
const replicas = {};
/** @type {Map<number, {text: string, outcome?: {error?: string}}>} */
const entries = new Map();  // By index.

/** Sets the program for the next command, before which it replays all earlier commands. */
export const setProgram = (text) => { program = text; };

// Runs in a replica's thread, so it can use nothing else of this file. `load` runs the
// visitor's text, and returns a function that evaluates a name there. `names` are the text's
// top-level variables, which are shown as the replica's state.
function serve(load, names, clockOffset) {
  const thread = /** @type {any} */ (globalThis);
  thread.Date = class extends Date {
    constructor(...time) { super(.../** @type {[any]} */ (time.length ? time : [Date.now()])); }
    static now() { return super.now() + clockOffset; }
  };
  const textOf = (any) => typeof any !== "object" ? String(any) : JSON.stringify(any,
    (_, one) => one instanceof Map || one instanceof Set ? [...one] : one);
  let valueOf;
  const variable = (name) => {
    try {
      return typeof valueOf(name) === "function" ? [] : `${name} ${textOf(valueOf(name))}`;
    } catch {
      return [];
    }
  };
  thread.onmessage = ({data: {earlier, line}}) => {
    postMessage("started");
    valueOf ||= load();
    const answer = valueOf("typeof answer === 'function' && answer");
    if (!answer) return postMessage({error: "The program needs a function named answer."});
    for (const one of earlier) try { answer(one); } catch {}
    const value = answer(line);
    return postMessage(value instanceof Promise
      ? {error: "The function must return its result at once, without async."}
      : {value: textOf(value).slice(0, 300),
        state: names.flatMap(variable).join(", ").replace(/"/g, "").slice(0, 300)});
  };
}

// Starts the worker of a replica. The visitor's text begins in line 1, so errors have its line
// numbers. It is the body of a function, so its names hide none of ours. Each node's clock is off
// by another amount, which exposes a program that reads the time.
function startWorker(id, text) {
  const names = [...text.matchAll(/^(?:const|let|var)\s+([\p{L}\d_$]+)/gmu)].map(([, name]) => name);
  return new Worker(`data:text/javascript,${encodeURIComponent(`function load() { ${text}
    ;return function () { return eval(arguments[0]); };
  }
  (${serve})(load, ${JSON.stringify(names)}, ${id * CLOCK_SKEW_MS + id});`)}`);
}

// Replays the commands `earlier` on a replica, and returns its answer to the command `line`. The
// time limit excludes the worker's start.
const ask = ({thread, text}, earlier, line) => new Promise((done) => {
  let timer = 0;
  const end = (result) => { clearTimeout(timer); done(result); };
  thread.onmessage = ({data}) => {
    if (data !== "started") return end(data);
    return timer = setTimeout(end, TIME_LIMIT_MS, {error: "It did not return within " +
      `${TIME_LIMIT_MS / 1000} seconds. Is there an endless loop?`});
  };
  thread.onerror = (event) => {
    event.preventDefault();
    const {lineno, message} = event;
    end({error: !message ? "The browser could not start the program."
      : `Line ${Math.min(lineno, text.split("\n").length)}: ${
        message.replace(/^(Uncaught )?(\w*Error: )?/, "")}`});
  };
  thread.postMessage({earlier, line});
});

/** Discards the replica of a node that starts or dies. The node's log can rebuild it. */
export function forget(id) {
  replicas[id]?.thread?.terminate();
  delete replicas[id];
}

/** Discards all replicas and entries, for a new cluster. */
export function forgetAll() {
  Object.keys(replicas).forEach(forget);
  entries.clear();
}

/**
 * Applies a command to the replica of node `id`, after all earlier commands. Then `tell` gets the
 * answer, and how many commands were `replayed` because the program has changed.
 */
export async function execute(id, index, line, tell) {
  if (!entries.has(index)) entries.set(index, {text: program});
  const entry = entries.get(index), replica = replicas[id] ||= {applied: []}, {latest} = replica;
  const isDiscarded = () => replicas[id] !== replica;
  const reset = () => { replica.thread = replica.thread?.terminate(); };
  replica.latest = (async () => {
    await latest;
    if (isDiscarded()) return;
    if (replica.text !== entry.text) reset();
    const earlier = replica.thread ? [] : replica.applied.map((one) => one.line);
    let result = entry.outcome;
    if (!result?.error) {
      replica.text = entry.text;
      replica.thread ||= startWorker(id, entry.text);
      result = await ask(replica, earlier, line);
    }
    if (isDiscarded()) return;
    entry.outcome ||= result;  // The first replica decides for all whether the command has failed.
    if (entry.outcome.error) result = entry.outcome;
    if (result.error) reset();  // A failed command may have changed part of the state.
    const replayed = replica.applied.at(-1)?.text === entry.text ? 0 : replica.applied.length;
    if (!entry.outcome.error) replica.applied.push({line, text: entry.text});
    tell({node: id, index, line, replayed, ...result});
  })();
}
