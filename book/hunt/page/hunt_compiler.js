// Compiles a learner's tests once, links them with each core of a hunt, and has them judged. A core
// is a variant of the code under test: the course's, another correct one, or one with a bug.
// `tools` and part() are as in compiler.js.
import {BuildError, COUNTED, compileOn, headersOf, linkWith} from "./compiler.js";
import {Judge} from "./hunt_judge.js";
import {Program} from "./hunt_program.js";
import {withLongOfLinux} from "./linux.js";

// Returns the object file of the tests in `text`. The folder stand_ins/ replaces CppUnit's headers.
async function compile(tools, part, {kit, file}, text) {
  const files = {...await headersOf(part), ...await headersOf(part, kit, "hunt.pch"),
    [file]: withLongOfLinux(text)};
  return compileOn(tools, "hunt.pch", files, "-isystem", "stand_ins", "-gline-tables-only",
    "-Werror=return-type", "-fsanitize=null", "-fsanitize-trap=null", ...COUNTED, "-c", file);
}

async function link(tools, part, {kit}, tests, core) {
  // runner.o must come first, so that the linker prefers its bounds-checked instances of
  // std::vector and std::optional to those of the tests: see checked.cc.
  const objects = {"runner.o": await part(`${kit}/runner.o`), "tests.o": tests};
  for (const name of [...core === "course" ? [] : [`${core}.o`], "course.a"]) {
    objects[name] = await part(`${kit}/${name}`);
  }
  return linkWith(tools, part, objects, `--max-memory=${128 << 20}`);  // 128 MiB suit a phone.
}

/**
 * Returns the offset of the code section's content in a WebAssembly binary. Addresses in debug
 * information count from there.
 */
function startOfCode(bytes) {
  const CODE_SECTION = 10, HEADER_BYTES = 8;
  for (let at = HEADER_BYTES; ;) {
    const section = bytes[at++];
    let size = 0;  // in LEB128: seven bits per byte, and the high bit says that another follows
    for (let shift = 0; !shift || bytes[at - 1] > 127; shift += 7) size |= (bytes[at++] & 127) << shift;
    if (section === CODE_SECTION) return at;
    at += size;
  }
}

/** Returns the lines of `file` that the stack addresses `calls` belong to, without duplicates. */
async function linesOf({runLLVM}, program, file, calls) {
  let said = "";
  const start = startOfCode(program);
  await runLLVM(["addr2line", "-e", "program", ...calls.map((at) => (at - start).toString(16))], {program},
    {decodeASCII: false, stdout: (bytes) => { if (bytes) said += new TextDecoder().decode(bytes); }});
  return [...new Set(Array.from(said.matchAll(new RegExp(`${file}:([1-9]\\d*)`, "g")), ([, line]) => Number(line)))];
}

/** Returns the verdict of hunt_judge.js on the tests in `text`, with any compiler `errors`. */
export async function judgeTests(tools, part, hunt, words, text) {
  const judge = new Judge(hunt, words), programs = {};
  try {
    const tests = await compile(tools, part, hunt, text);
    for (const core of ["course", ...Object.keys(hunt.right), ...hunt.bugs.map((bug) => bug.core)]) {
      const bytes = await link(tools, part, hunt, tests, core);
      programs[core] = new Program(await WebAssembly.compile(bytes), hunt.file,
        (calls) => linesOf(tools, bytes, hunt.file, calls));
    }
  } catch (error) {
    if (!(error instanceof BuildError)) throw error;
    return {...judge.onErrors(error.message), errors: error.message};
  }
  return judge.onTests(programs);
}
