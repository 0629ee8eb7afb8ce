#!/usr/bin/env python3
"""Tests that the playground's engine gives the same reports as WebAssembly and as a native program,
byte for byte.

wasm_test.py stage6_election/playground ...
"""
import contextlib
import gzip
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path[0] = str(pathlib.Path(__file__).resolve().parents[3])
from book.live.playground import wasm  # noqa: E402
from learn.bzl_tables import ROOT, STAGES  # noqa: E402
from learn.web.builder import Builder, run  # noqa: E402

GZIP_BYTES_MAX = 150_000

# A Node.js program that does for the WebAssembly module what playground_main.cc does natively.
MAIN = """\
import {readFileSync} from "node:fs";
import {loadEngine} from "./engine.js";
const answer = await loadEngine(readFileSync(process.argv[2]));
for (const line of readFileSync(0, "utf-8").trimEnd().split("\\n")) console.log(answer(line));
"""

# In stages 3 to 7, these scripts crash nodes: by a failed CHECK, and by fatal(). Stage 2 has no log
# that could contradict its leader, and stage 8 notices a lost disk.
CRASHES = ["cluster 3; put a 1; wipe 1; put a 2; undo; put a 3",
           "cluster 3; cut 3; nominate 1; cut 1; wipe 2; heal 2 3; nominate 3; heal"]

# Templates for random commands. {} becomes a number from 1 to 4.
FORMS = ["nominate {}"] * 3 + ["put a {}", "put b c at {}", "get a at {}", "delete a", "kill {}",
                               "restart {}", "restart {}", "wipe {}", "hang disk {}", "cut {}",
                               "cut 1 to {}", "heal", "delay {}00ms", "delay 1ms", "wait {}s",
                               "snapshot {}", "add {}", "remove {}", "show leaders", "undo", "kíl"]


def script(seed):
    rng = random.Random(seed)
    first = rng.choice(["cluster 3 with timers", "cluster [1 2:b] [1] [1 3]", "help"])
    return ["cluster 4", first,
            *(rng.choice(FORMS).format(rng.randint(1, 4)) for _ in range(20))]


class WasmTest(unittest.TestCase):
    def test_random_scripts_and_crashes_give_the_same_reports(self):
        lines = [line for seed in range(30) for line in script(seed)] + CRASHES
        text = "".join(f"{line}\n" for line in lines)
        page = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for file in "book/live/playground/engine.js", "learn/web/system.js":
            shutil.copy(ROOT / file, page)
        (page / "main.js").write_text(MAIN)
        builder = self.enterContext(contextlib.closing(Builder()))

        for program in PROGRAMS:
            stage = program.parent.name
            with self.subTest(stage=stage):
                module = page / wasm.name_of(STAGES.index(stage), changes=[])
                for built in wasm.build(builder, stage, page):
                    built.result()
                native = run(program.absolute(), text=text).splitlines()
                in_page = run("node", page / "main.js", module, text=text).splitlines()

                for line, expected, found in zip(lines, native, in_page, strict=True):
                    self.assertEqual(expected, found, line)
                has_crash = any(" crashes: " in one for one in native)
                self.assertEqual("stage3" <= stage < "stage8", has_crash)
                size = len(gzip.compress(module.read_bytes()))
                print(f"{stage}: {size} bytes with gzip")
                self.assertLessEqual(size, GZIP_BYTES_MAX)


if __name__ == "__main__":
    # skip_without prints a line if a package is missing. Then the test is skipped.
    if skip := subprocess.check_output(
            ["bash", "-c",
             'source tools/setup.sh; skip_without "${wasm_packages[@]}" binaryen'],
            cwd=ROOT, text=True):
        print(skip)
        sys.exit(0)
    if not shutil.which("node"):
        print("SKIPPED: nodejs is not installed")
        sys.exit(0)
    PROGRAMS = list(map(pathlib.Path, sys.argv[1:]))
    unittest.main(argv=sys.argv[:1])
