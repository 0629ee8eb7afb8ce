// Copies the hunts' page into DIRECTORY, and adds the headers that a learner's tests include, both
// as text and precompiled: pack.mjs DIRECTORY. book/programs.py calls it after write/pack.mjs.
import {cpSync, readFileSync, writeFileSync} from "node:fs";
import {gunzipSync, gzipSync} from "node:zlib";
import * as tools from "../write/node_modules/@yowasp/clang/gen/bundle.js";
import {compileOn} from "../write/page/compiler.js";

const [out] = process.argv.slice(2);
const text = (path) => readFileSync(path, "utf8");
const files = (folder, ...names) => Object.fromEntries(names.map((one) => [one, text(`${folder}/${one}`)]));

cpSync("book/hunt/page", out, {recursive: true});

// write/pack.mjs has made these files for the exercises: "headers" has the common headers as JSON,
// and "given" is their precompiled form. The hunts' own two files have the same names.
const system = (name) => gunzipSync(readFileSync(`${out}/system/${name}.bin`));
const common = JSON.parse(system("headers"));
const hunts = JSON.parse(text(`${out}/hunts.json`));
// A kit is the folder with the files that all hunts of one stage share.
// `name` is the file in learn/hunts/ with the API for their tests.
for (const [kit, name] of new Map(hunts.map(({kit, header}) => [kit, header.name]))) {
  const write = (part, data) => writeFileSync(`${out}/${kit}/${part}.bin`, gzipSync(data));
  const headers = {
    "hunt_given.h": text("book/hunt/given.h"),
    // This folder hides the common headers' one, whose files the precompiled header still needs.
    learn: {...common.learn, hunts: files("learn/hunts", "assertion.h", name)},
    raft: files("stage6_election/raft", "raft_log.h", "raft_message.h", "raft_state.h"),
    // Small replacements for CppUnit and for the course's test support.
    stand_ins: {cppunit: files("book/hunt/stand_ins/cppunit", "TestAssert.h"),
      tests: {support: files("book/hunt/stand_ins/tests/support", "test.h")}},
  };
  write("headers", JSON.stringify(headers));
  // Precompiles the API on top of the common precompiled header.
  write("given", await compileOn(tools, "given.pch",
    {...common, ...headers, "given.pch": system("given")},
    "-isystem", "stand_ins", "-fpch-instantiate-templates", "-x", "c++-header",
    name === "hunt.h" ? "hunt_given.h" : `learn/hunts/${name}`));
}
