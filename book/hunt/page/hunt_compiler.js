// Compiles a learner's tests once, and links them with each core of a hunt.
import {COUNTED, LIBRARY, compileOn, make} from "./compiler.js";
import {Program} from "./hunt_program.js";
import {withLongOfLinux} from "./linux.js";

const coresOf = ({right, bugs}) => [...Object.keys(right), ...bugs.map(({core}) => core)];

/** All that a hunt loads besides the files of the exercises' compiler. */
export const partsOf = (hunt) => ["headers", "given", "runner.o", "course.a",
  ...coresOf(hunt).map((core) => `${core}.o`)].map((name) => `hunt/${name}`);

async function compile(tools, part, file, text) {
  const read = async (name) => JSON.parse(new TextDecoder().decode(await part(name)));
  const files = {...await read("system/headers"), ...await read("hunt/headers"),
    "given.pch": await part("system/given"), "hunt.pch": await part("hunt/given"),
    [file]: withLongOfLinux(text)};
  return compileOn(tools, "hunt.pch", files, "-isystem", "stand_ins", "-gline-tables-only",
    "-Werror=return-type", "-fsanitize=null", "-fsanitize-trap=null", ...COUNTED, "-c", file);
}

async function link({runLLVM}, part, tests, core) {
  const objects = {"runner.o": await part("hunt/runner.o"), "tests.o": tests};  // See checked.cc.
  for (const name of [...core === "course" ? [] : [`${core}.o`], "course.a"]) {
    objects[name] = await part(`hunt/${name}`);
  }
  for (const name of LIBRARY) objects[name] = await part(`system/${name}`);
  // The stack is first, so that an endless recursion destroys nothing. A phone can spare 128 MB.
  return make(runLLVM, ["wasm-ld", "--entry=_initialize", `--max-memory=${128 << 20}`,
    "--stack-first", "-z", "stack-size=1000000", ...Object.keys(objects)], objects);
}

/** Where the code section's content begins: debug information counts from there. */
function startOfCode(bytes) {
  const CODE = 10;
  for (let at = 8; ;) {
    const section = bytes[at++];
    let size = 0;
    for (let shift = 0; !shift || bytes[at - 1] > 127; shift += 7) size |= (bytes[at++] & 127) << shift;
    if (section === CODE) return at;
    at += size;
  }
}

async function linesOf({runLLVM}, program, file, calls) {
  let said = "";
  const start = startOfCode(program);
  await runLLVM(["addr2line", "-e", "program", ...calls.map((at) => (at - start).toString(16))], {program},
    {decodeASCII: false, stdout: (bytes) => { if (bytes) said += new TextDecoder().decode(bytes); }});
  return [...new Set(Array.from(said.matchAll(new RegExp(`${file}:([1-9]\\d*)`, "g")), ([, line]) => Number(line)))];
}

/** A Program for each core, by its name. Throws a BuildError of compiler.js. */
export async function programsOf(tools, part, hunt, text) {
  const tests = await compile(tools, part, hunt.file, text), programs = {};
  for (const core of ["course", ...coresOf(hunt)]) {
    const bytes = await link(tools, part, tests, core);
    programs[core] = new Program(await WebAssembly.compile(bytes), hunt.file,
      (calls) => linesOf(tools, bytes, hunt.file, calls));
  }
  return programs;
}
