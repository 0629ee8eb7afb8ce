// Puts the editor's page into DIRECTORY, with the compiler, the headers and the libraries: pack.mjs
// DIRECTORY WORK LLVM. book/programs.py calls it, after it has put the course's objects there. WORK
// has the sources that exercises.py has generated, and LLVM is the distribution's installation.
import {execFileSync} from "node:child_process";
import {cpSync, existsSync, readFileSync, readdirSync, writeFileSync} from "node:fs";
import {basename, join} from "node:path";
import {gunzipSync, gzipSync} from "node:zlib";
import * as tools from "@yowasp/clang";
import {LIBRARY, compileGiven, link} from "./page/compiler.js";

const [out, work, llvm] = process.argv.slice(2), modules = "book/write/node_modules";
const text = (path) => readFileSync(path, "utf8");
const read = (path) => JSON.parse(text(`${modules}/${path}`));
const write = (name, data) => writeFileSync(`${out}/${name}.bin`, gzipSync(data));

cpSync("book/write/page", out, {recursive: true});
cpSync("learn/console/page/dom.js", `${out}/dom.js`);

// Copies the compiler. Of its bundled resources, only clang's built-in headers are needed.
const {version: latest} = read("@yowasp/clang/package.json");
const compiler = `${out}/clang-${latest}`, resources = `${compiler}/llvm-resources.tar`;
writeFileSync(`${out}/builder.js`,
  text(`${out}/builder.js`).replace("/clang/", `/clang-${latest}/`));
cpSync(`${modules}/@yowasp/clang/gen`, compiler, {recursive: true});
execFileSync("tar", ["--delete", "-f", resources, "lib", "share", "include/c++"]);
execFileSync("gzip", ["-nf", "-S", ".bin", resources,
  ...readdirSync(compiler).filter((one) => one.endsWith(".wasm"))
    .map((one) => `${compiler}/${one}`)]);

// Browsers find the libraries by an import map, so nothing has to bundle them.
const imports = {}, licences = ["The compiler and its libraries are clang's and WASI's.",
  ...["common-licenses/Apache-2.0", "doc/wasi-libc/copyright",
    `doc/${basename(llvm).replace("llvm", "clang")}/copyright`]
    .map((path) => text(`/usr/share/${path}`))];
for (const path of Object.keys(read(".package-lock.json").packages)) {
  const name = path.slice("node_modules/".length);
  if (name.startsWith("@yowasp")) continue;
  const {module, exports, version} = read(`${name}/package.json`);
  imports[name] = `./lib/${name.replace("/", "-")}.js`;
  cpSync(`${modules}/${name}/${module || exports.import || exports}`,
    `${out}/${imports[name]}`);
  licences.push(`${name} ${version}`, text(`${modules}/${name}/LICENSE`));
}
writeFileSync(`${out}/licences.txt`, licences.join("\n\n"));
writeFileSync(`${out}/imports.json`, JSON.stringify(imports));  // for index.html

// Returns a header's text with its "../" includes resolved, because the compiler's virtual file
// system has no "..".
const header = (name) => text(name).replace(/(?<=^#include ")\.\.\/[^"]+/gm,
  (relative) => join(name, "..", relative));

/** Returns the headers below `path` as nested objects, with each text under its file's name. */
function folder(path) {
  const files = {};
  for (const one of readdirSync(path, {withFileTypes: true})) {
    const name = `${path}/${one.name}`;
    if (one.isDirectory()) files[one.name] = folder(name);
    else if (/\.h(pp)?$|^[^.]+$/.test(one.name) && one.isFile()) files[one.name] = header(name);
  }
  return files;
}

const stages = readdirSync(out).filter((name) => existsSync(`${work}/${name}/course`));
// The compiler's virtual file system: all headers that a learner's code may include. compileGiven()
// precompiles given.h, which includes the common ones.
const given = {
  "given.h": text("book/write/given.h"),
  learn: {web: folder("learn/web")},
  common: folder("common"),
  operations: folder("operations"),
  system: {"c++": folder(`${llvm}/include/wasm32-wasi/c++/v1`),
    linux: folder("book/write/linux"), c: folder("/usr/include/wasm32-wasi")},
  ...Object.fromEntries(stages.map((stage) =>
    [stage, {...folder(stage), course: folder(`${work}/${stage}/course`)}])),
};
write("system/headers", JSON.stringify(given));
write("system/given", await compileGiven(tools, given));
for (const name of LIBRARY) {  // the C and C++ runtime libraries
  write(`system/${name}`, readFileSync(execFileSync(`${llvm}/bin/clang`,
    ["--target=wasm32-wasi", "-w", `-print-file-name=${name}`], {encoding: "utf8"}).trim()));
}

// An exercise's `answers` are stored solutions, wrong and right. A mistake's `scene` shows its
// effect. This links a live cluster for each such mistake, so that watching it needs no compiler.
// link() loads the prebuilt objects with part().
const part = async (name) => gunzipSync(readFileSync(`${out}/${name}.bin`));
for (const exercise of JSON.parse(text(`${out}/exercises.json`))) {
  for (const [i, {text: answer, scene}] of exercise.answers.entries()) {
    if (!scene || !stages.includes(exercise.stage)) continue;
    writeFileSync(`${out}/${exercise.id}-${i}.wasm`,
      await link(tools, part, [{exercise, text: answer}], "live"));
  }
}
