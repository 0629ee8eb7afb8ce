// Runs a test of a linked program. It ends when an assertion fails, however deep that is.
// See suite.h.
import {instanceOf} from "./instance.js";

class Failed extends Error {}

// See sandbox.cc.
class Missing extends Error {}
const ABANDONED = Symbol();

// What the engine says, in the learner's words.
/** @type {[RegExp, string][]} */
const ENDS = [
  [/unreachable/i, "The program aborted: it used a missing value or an index outside an array, or " +
    "reached the end of the function without a return."],
  [/out of bounds|null function|signature/i, "Invalid memory access."],
  [/call stack|recursion/i, "Stack overflow: is there an endless recursion?"],
  [/divi\w+ by zero/i, "Division by zero."],
];

/** Whether a function has ended the test that nobody has written yet. */
export const isUnwritten = (printed) => printed.endsWith("practice: not written yet\n");

const TAPE = 9;  // The file of trial.cc.

/**
 * Returns what the test says if it fails, and what was printed. "sim.5 loss" is
 * the simulator with seed 5, and only this fault. With `callsMax`, there is a tape of so many calls of the core,
 * or of all for 0. There is no verdict if something is `missing` in the simulated kernel,
 * which calls `onTrial` before each of its trials.
 * @param {WebAssembly.Module} program
 * @param {string} test
 */
export function runTest(program, test, callsMax = -1, onTrial = () => {}) {
  let printed = "", words = "", tape = "", host = /** @type {any} */ (null);
  const bytes = (at, size) => new Uint8Array(host.memory.buffer, at, size);
  const text = (at, size) => new TextDecoder().decode(bytes(at, size));
  const page = {
    tape: () => callsMax,
    fail(at, size) { throw new Failed(text(at, size)); },
    // The copy of a process that may die: its memory is put back afterwards.
    ends(act, what) {
      const before = bytes(0, undefined).slice(), soFar = printed;
      printed = words = "";
      try {
        host.__indirect_function_table.get(act)(what);
      } catch (error) {
        if (isUnwritten(printed)) throw error;
        words = printed;
      }
      bytes(0, undefined).set(before);
      printed = soFar;
      return words.length;
    },
    last_words(at) { bytes(at, words.length).set(new TextEncoder().encode(words)); },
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
      printed = "";  // The learner sees only what the last one prints.
      onTrial();
    },
  };
  const print = (said, file) => { if (file === TAPE) tape += said; else printed += said; };
  try {
    host = instanceOf(program, page, print, {
      proc_exit(status) { throw new Failed(printed || `It ends the process: exit(${status})`); },
    });
    host._initialize();
    const [suite, name] = test.split(".");
    if (suite === "sim") {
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
    const said = ENDS.find(([name]) => name.test(error.message))?.[1] ||
      error.message || "It throws an exception.";
    // The last thing that a CHECK says is why the program ends.
    const [check] = printed.match(/\S+: CHECK failed: .*\n$/) || [];
    return {said: check || said, printed: printed.slice(0, -check?.length || undefined),
      ...more};
  }
}

/**
 * Whether the checks that run in a page can decide an exercise. The trial of a simulated kernel
 * decides by itself; tests on real sockets only confirm it.
 */
export const isDecidable = ({tests, claims, detour}) =>
  Boolean(detour) || Object.keys(claims).every((test) => tests.includes(test));

/** All tests of a program: those of the exercise first, and the simulator last. */
export const testsOf = (program, {tests, one_way: oneWay, runs, faults, detour}) => detour ? tests : [...new Set([
  ...tests, ...WebAssembly.Module.exports(program)
    .filter(({name}) => name.includes(".cc.")).map(({name}) => name.replace(".cc.", "."))
    .filter((name) => !oneWay.includes(name)),
  // As in regression.py of ./practice.
  ...Array.from({length: 2 * runs}, (_, i) =>
    i < runs || !faults ? `sim.${i + 1}` : `sim.${i + 1 - runs} ${faults}`)])];
