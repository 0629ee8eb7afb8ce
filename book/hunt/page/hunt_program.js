// Runs a learner's tests, linked with one variant of the code under test, as learn/hunts/trials.py
// does. runner.cc is the C++ side.
import {instanceOf} from "./instance.js";

// The same limits as in ./practice. PRINTED_MAX is in characters, and CALLS_MAX in stack frames.
// LYING_RUNS is how often a test runs in the mode "lie".
const TIME_MAX_MS = 3000, PRINTED_MAX = 4 << 20, LYING_RUNS = 50, CALLS_MAX = 64;
// After a longer pause, the test was probably not running: its tab was frozen.
const PAUSE_MAX_MS = 250;

Error.stackTraceLimit = CALLS_MAX;

/** Ends a test. Its message is the last line of the test's output. */
class TestEnd extends Error {}

/** Returns a TestEnd without a stack, for the failures for which ./practice names no line. */
const endWithoutStack = (message) => Object.assign(new TestEnd(message), {stack: ""});

// Returns Linux's name for the signal that corresponds to a WebAssembly trap. The trap
// "unreachable" counts as a segmentation fault, because only a null pointer leads to it.
const signalOf = ({message}) =>
  /zero|overflow|unrepresentable/i.test(message) && !/stack/i.test(message)
    ? "Floating point exception" : "Segmentation fault";

/**
 * Calls act(exports) in a new instance. Returns whether it `hasPassed`, its output as `said`, and
 * after a failure the addresses on the stack as `calls`.
 */
function attempt(module, act) {
  let said = "", spent = 0, last = performance.now();
  const page = {
    end() { throw new TestEnd(); },
    exit() { throw endWithoutStack("The test has called exit()."); },
    check_time() {
      const now = performance.now();
      spent += Math.min(now - last, PAUSE_MAX_MS);
      last = now;
      if (spent > TIME_MAX_MS) throw new TestEnd("CPU time limit exceeded");
    },
  };
  // `host` has the exports of runner.cc. The last argument gets what the program prints.
  const host = instanceOf(module, page, (text) => {
    said += text;
    if (said.length <= PRINTED_MAX) return;
    said = "";
    throw endWithoutStack("It printed without end");
  });
  try {
    host._initialize();
    act(host);
    return {hasPassed: true, said, calls: []};
  } catch (error) {
    if (error instanceof TypeError) throw error;  // A bug of this page.
    // Safari's stack has no addresses.
    const calls = Array.from(error.stack.matchAll(/wasm-function\[\d+\]:(0x\w+)/g), ([, at]) => Number(at));
    return {hasPassed: false,
      said: said + (error instanceof TestEnd ? error.message : signalOf(error)), calls};
  }
}

export class Program {
  /** linesOf(calls) returns the lines of the learner's `file` at these addresses. */
  constructor(module, file, linesOf) {
    this.module = module;
    this.linesOf = linesOf;
    // Matches a failed CppUnit assertion, CHECK or assert in the learner's file.
    this.failedAssertion = new RegExp(`${file}:(\\d+): (CHECK failed|.*Assertion)`);
  }

  /** Returns the `tests`, each with its number and title, or a `failure` during start-up. */
  async tests() {
    const outcome = attempt(this.module, (host) => host.print_names());
    if (!outcome.hasPassed) return {failure: await this.trial({}, {...outcome, calls: []})};
    // Each line ends with a test's C++ type, as in "[T = raft::hunt::my_test]".
    const tests = Array.from(outcome.said.matchAll(/^hunt: .*T = (.*::)?(.*)]$/gm),
      ([, scope = "", title], number) => ({number, title, name: scope + title}));
    return {tests: tests.sort((a, b) => a.name < b.name ? -1 : 1)};  // as CppUnit does
  }

  /** Returns a trial, the result of a run, for each test. learn/hunts/runner.cc lists the modes. */
  async run(tests, mode = "run") {
    const trials = [];
    for (const test of tests) {
      const once = (seed) => attempt(this.module, (host) => host.run(test.number, mode === "announce", seed));
      if (mode !== "lie") trials.push(await this.trial(test, once(0)));
      else trials.push({hasPassed: Array(LYING_RUNS).fill(0).every((_, i) => once(i + 1).hasPassed)});
    }
    return trials;
  }

  /**
   * Converts a result of attempt() to a trial, whose `said` is the test's output. After a failure,
   * `lines` has the learner's line numbers on the call stack, and `isAssertion` says whether an
   * assertion in the learner's file has failed.
   */
  async trial(test, {hasPassed, said, calls}) {
    const [, line] = !hasPassed && said.match(this.failedAssertion) || [];
    return {test, title: test.title, hasPassed, isAssertion: Boolean(line),
      said: said.replace(/^\n+/, "").replace(/(?<!\n)\n+$/, ""),
      lines: calls.length ? await this.linesOf(calls) : line ? [Number(line)] : []};
  }
}
