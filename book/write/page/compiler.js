// Compiles a learner's function, and links it with the course's prebuilt objects. Both the page and
// prove.mjs use it. `tools` is the module @yowasp/clang, and part(name) loads a file of the site's
// folder write/.
import {withLongOfLinux} from "./linux.js";

// These must match the flags of learn/web/builder.py. A std::size_t has 32 bits here.
const FLAGS = ["--target=wasm32-wasi", "-std=c++23", "-fno-rtti", "-fignore-exceptions",
  "-D_LIBCPP_NO_ABI_TAG", "-Wno-c++11-narrowing", "-nostdinc++", "-nostdlibinc", "-iquote", ".",
  ...["c++", "linux", "c"].flatMap((folder) => ["-isystem", `system/${folder}`])];

export const LIBRARY = ["crt1-reactor.o", "libc++.a", "libc++abi.a", "libc.a",
  "libclang_rt.builtins-wasm32.a"];

/** Its message is the output of the compiler or the linker. */
export class BuildError extends Error {}

/** Runs a tool, and returns the file that it makes. */
async function runTool(tool, command, files) {
  let said = "";
  const text = new TextDecoder();
  const collect = (bytes) => { if (bytes) said += text.decode(bytes, {stream: true}); };
  try {
    return (await tool([...command, "-o", "result"], files,
      {stdout: collect, stderr: collect, decodeASCII: false})).result;
  } catch (error) {
    throw said ? new BuildError(said) : error;
  }
}

/** Precompiles given.h, the headers that all learners' code gets. pack.mjs calls this. */
export const compileGiven = ({runClang}, files) =>
  runTool(runClang, ["clang++", ...FLAGS, "-x", "c++-header", "given.h"], files);

/** Compiles on top of the precompiled header `given`. */
export const compileOn = ({runClang}, given, files, ...options) => runTool(runClang,
  ["clang++", ...FLAGS, "-include-pch", given, "-Xclang", "-fno-validate-pch", ...options], files);

/**
 * Returns the compiler's input files: a folder's headers, and their precompiled form as `given`.
 */
export const headersOf = async (part, folder = "system", given = "given.pch") => ({
  ...JSON.parse(new TextDecoder().decode(await part(`${folder}/headers`))),
  [given]: await part(`${folder}/given`)});

/** Links `objects`, by their names, and after them the library. */
export async function linkWith({runLLVM}, part, objects, ...options) {
  const all = {...objects};
  for (const name of LIBRARY) all[name] = await part(`system/${name}`);
  // With the stack first in memory, a stack overflow traps, and overwrites no data.
  return runTool(runLLVM, ["wasm-ld", "--entry=_initialize", "--stack-first", "-z",
    "stack-size=1000000", ...options, ...Object.keys(all)], all);
}

// These flags insert a call of __sanitizer_cov_trace_pc() at each branch. It counts the branches,
// to end an endless loop: see suite.h.
export const COUNTED = ["-fsanitize-coverage-type=3", "-fsanitize-coverage-trace-pc",
  "-fsanitize-coverage-no-prune"].flatMap(
  (one) => ["-Xclang", one]);

// With COUNTED, these flags also insert a call before each load and store: see sensors.h.
const WATCHED = ["-fsanitize-coverage-trace-loads", "-fsanitize-coverage-trace-stores"].flatMap(
  (one) => ["-Xclang", one]);

// A socket exercise fills arrays, and searches lines of 8 MiB. COUNTED would make that ten
// times slower, so a clock ends its endless loops: see checker.js.
const FOR_SOCKETS = ["-fsanitize=array-bounds", "-fsanitize-trap=array-bounds", "-O1",
  "-fno-finite-loops"];

// Caches the latest exercise's precompiled includes, which take longer to compile than the
// function, and the `objects` that were compiled on them. A level and a live cluster need the same.
let head = {around: "", made: null, objects: new Map()};

// Compiles a learner's text to an object file. Errors have the editor's line numbers, in the file
// "yours".
async function compile(tools, exercise, files, text, isCounted) {
  const {include_path, around, detour, is_watched: isWatched} = exercise;
  const begin = "namespace raft {\n";
  // The text's #includes are repeated before the namespace; inside it, their guards make them
  // empty. Views need no #include, as in ./practice.
  const views = /\bviews::/.test(text) ? "#include <ranges>\n" : "";
  const headers = (views + text).matchAll(/^(?:\s|\/\*[^]*?\*\/)*#\s*include\s*(<[^>\n]+>)/gm);
  const included = Array.from(headers, ([, name]) =>
    `#if __has_include(${name})\n#include ${name}\n#endif\n`).join("");
  const all = {...files, "head.h": around.replace(begin, ""),
    "mine.cc": `${included}${begin}#line 1 "yours"\n${
      detour ? withLongOfLinux(text) : text}\n}  // namespace raft\n`};
  const searched = include_path.flatMap((folder) => ["-iquote", folder]);
  const run = (given, ...more) => compileOn(tools, given, all, ...searched, ...more);
  if (head.around !== around) {
    head = {around, objects: new Map(), made: await run("given.pch",
      "-fpch-instantiate-templates", "-x", "c++-header", "head.h")};
  }
  all["head.pch"] = head.made;
  const options = ["-Wall", "-Werror=return-type", "-fsanitize=null", "-fsanitize-trap=null",
    ...detour ? FOR_SOCKETS : isCounted ? COUNTED : [], ...isWatched ? WATCHED : [],
    "-c", "mine.cc"];
  const {objects} = head, key = JSON.stringify([searched, options, text]);
  if (!objects.has(key)) objects.set(key, await run("head.pch", ...options));
  return objects.get(key);
}

// Returns the names of the course's objects for a kind of program: see _kit() in book/programs.py.
function kitOf({detour, runs}, program) {
  if (detour) return ["trials.o"];  // The simulated kernel, and the tests on it.
  // Only a stage with a log has the simulator, and its servers.
  const more = {tests: "sim.o", level: "server.o", playground: "server.o"}[program];
  return ["core.o", `${program}.o`, ...runs > 0 && more ? [more] : []];
}

/**
 * Returns the bytes of a program with a learner's functions in it. `program` is its kind: "tests",
 * a "live" cluster, a "level" or a "playground". Each of `works` has an `exercise` of the same
 * stage, and its `text`, which is null for the course's functions.
 */
export async function link(tools, part, works, program) {
  const [{exercise: first}] = works, {stage, detour, calls} = first, objects = {};
  for (const {exercise, text} of works.filter((one) => one.text !== null)) {
    objects[`mine-${exercise.id}.o`] = await compile(tools, exercise, await headersOf(part), text,
      program === "tests" || program === "playground");
  }
  const kit = kitOf(first, program);
  for (const name of kit) objects[name] = await part(`${stage}/${name}`);
  // A system call that the simulated kernel lacks does not link, even if WASI's library has it.
  const wraps = detour ? [...calls.simulated, ...calls.missing].map((call) => `--wrap=${call}`)
    : kit.includes("sim.o") ? first.tape : [];
  // A level and a playground go on after the learner's code has trapped, so they reset the stack.
  const stack = program === "level" || program === "playground" ? ["--export=__stack_pointer"] : [];
  return linkWith(tools, part, objects, "--strip-all", "--export-table",
    `--max-memory=${1 << 30}`, ...wraps, ...stack);
}

/** Like link(), but returns a WebAssembly.Module, and fails if a text lacks a required function. */
export async function build(tools, part, works, kind) {
  const program = await WebAssembly.compile(await link(tools, part, works, kind));
  // A function of the course stays exported only if no learner's function has replaced it.
  const names = WebAssembly.Module.exports(program).map(({name}) => name);
  const absent = works.filter(({text}) => text !== null)
    .flatMap(({exercise}) => exercise.functions).filter((name) => names.includes(name));
  if (absent.length) throw new BuildError(`Your code does not define: ${absent.join(", ")}`);
  return program;
}
