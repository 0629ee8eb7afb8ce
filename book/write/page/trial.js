// Runs one test of a linked WebAssembly program. A failed assertion throws a JavaScript exception,
// which ends the test at any depth. suite.h, sandbox.cc and trial.cc are the C++ side.
import {instanceOf} from "./instance.js";

/** The test has failed. */
class Failed extends Error {}

// The learner's code needs something that the simulated kernel lacks: see sandbox.cc.
class Missing extends Error {}
// Thrown by abandon(), and caught by attempt(), in place of longjmp().
const ABANDONED = Symbol();

// Pairs of a pattern for a WebAssembly trap, and its explanation for the learner.
/** @type {[RegExp, string][]} */
const TRAP_MESSAGES = [
  [/unreachable/i, "The program aborted: it used a missing value, a key that is not in its map " +
    "or an index outside an array, or reached the end of the function without a return."],
  [/out of bounds|null function|signature/i, "Invalid memory access: a null pointer, or an " +
    "iterator at the end or of an erased element?"],
  [/call stack|recursion/i, "Stack overflow: is there an endless recursion?"],
  [/divi\w+ by zero/i, "Division by zero."],
];

/** Returns whether the output shows that the test has called a function not yet written. */
export const isUnwritten = (printed) => printed.endsWith("practice: not written yet\n");

const TRACE_FD = 9;  // The file descriptor to which trial.cc writes the trace.

/**
 * Runs a test. Returns its failure message as `said` ("" if it passes), and its output as
 * `printed`. The test "sim.5 loss" is the simulator with seed 5 and only that fault. If `callsMax`
 * is not negative, `tape` is a trace of that many calls of a RaftNode's tick(), receive() or
 * take_output(), or of all such calls for 0. A failure also has their number, as `calls`. There is
 * no verdict if something is `missing` in the simulated kernel. `onTrial` runs before each trial.
 * @param {WebAssembly.Module} program
 * @param {string} test
 */
export function runTest(program, test, callsMax = -1, onTrial = () => {}) {
  let printed = "", lastOutput = "", tape = "", host = /** @type {any} */ (null);
  const bytes = (at, size) => new Uint8Array(host.memory.buffer, at, size);
  const text = (at, size) => new TextDecoder().decode(bytes(at, size));
  // The functions that the C++ side imports. `host` has its exports. `at` is an address in its
  // memory, `act` a function pointer, and `what` that function's argument.
  const page = {
    tape: () => callsMax,
    fail(at, size) { throw new Failed(text(at, size)); },
    // For death tests: calls act(what), and then restores all memory, as if it had run in a child
    // process. Returns the length of its output if it has died, and otherwise 0.
    ends(act, what) {
      const before = bytes(0, undefined).slice(), soFar = printed;
      printed = lastOutput = "";
      try {
        host.__indirect_function_table.get(act)(what);
      } catch (error) {
        if (isUnwritten(printed)) throw error;
        lastOutput = printed;
      }
      bytes(0, undefined).set(before);
      printed = soFar;
      return lastOutput.length;
    },
    // Copies the output of the call that has died in ends().
    last_words(at) { bytes(at, lastOutput.length).set(new TextEncoder().encode(lastOutput)); },
    attempt(act, what) {
      try {
        host.__indirect_function_table.get(act)(what);
      } catch (error) {
        if (error !== ABANDONED) throw error;
      }
    },
    abandon() { throw ABANDONED; },
    lack(at, size) { throw new Missing(text(at, size)); },
    begin_trial() {
      printed = "";  // The learner sees only the output of the last trial.
      onTrial();
    },
  };
  const print = (said, file) => { if (file === TRACE_FD) tape += said; else printed += said; };
  try {
    host = instanceOf(program, page, print, {
      proc_exit(status) { throw new Failed(printed || `It ends the process: exit(${status})`); },
    });
    host._initialize();
    const [suite, name] = test.split(".");
    if (suite === "sim") {
      // room() allocates the string from which sim() reads the faults.
      const [seed, faults = ""] = name.split(" "), at = host.room(faults.length);
      bytes(at, faults.length).set(new TextEncoder().encode(faults));
      host.sim(Number(seed));
    } else {
      host[`${suite}.cc.${name}`]();
    }
    return {said: "", printed, tape};
  } catch (error) {
    const more = {tape, calls: host.calls?.()};
    if (error instanceof Missing) return {said: "", printed, missing: error.message};
    if (error instanceof Failed) return {said: error.message, printed, ...more};
    const said = TRAP_MESSAGES.find(([name]) => name.test(error.message))?.[1] ||
      error.message || "An exception was thrown, and nothing has caught it.";
    // A failed CHECK at the end of the output explains the trap better.
    const [check] = printed.match(/\S+: CHECK failed: .*\n$/) || [];
    return {said: check || said, printed: printed.slice(0, -check?.length || undefined),
      ...more};
  }
}

/**
 * Returns whether the checks that run in a page can decide an exercise. For a socket exercise
 * (`detour`), the simulated kernel decides; tests on real sockets only confirm its verdict.
 */
export const isDecidable = ({tests, claims, detour}) =>
  Boolean(detour) || Object.keys(claims).every((test) => tests.includes(test));

/**
 * Returns the tests to run: the exercise's own, then the program's others, except those that accept
 * only one way to solve it, and last the simulator, twice with `runs` seeds.
 */
export const testsOf = (program, {tests, one_way: oneWay, runs, faults, detour}) => detour ? tests : [...new Set([
  ...tests, ...WebAssembly.Module.exports(program)
    .filter(({name}) => name.includes(".cc.")).map(({name}) => name.replace(".cc.", "."))
    .filter((name) => !oneWay.includes(name)),
  // As in ./practice, the second half of the runs injects only the `faults` for this file, if any.
  ...Array.from({length: 2 * runs}, (_, i) =>
    i < runs || !faults ? `sim.${i + 1}` : `sim.${i + 1 - runs} ${faults}`)])];
