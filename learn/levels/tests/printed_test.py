#!/usr/bin/env python3
"""The C++ tests that the levels generate from wins pass on the correct code, and fail on the bug.

It reads the tests from print_tests.mjs on stdin. As the page tells the player to, it adds them to
the file of the level's hunt. It then links that file as ./practice does, with the kits of the
correct code and of each mutant.
"""
import json
import pathlib
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]

from learn.hunts.ladder import STAGE, get
from learn.hunts.trials import Program
from learn.practice import kits
from learn.practice.course import Course

LEVELS = {one["id"]: one for one in json.loads((ROOT / "learn/levels/page/levels.json").read_bytes())}


class PrintedTest(unittest.TestCase):
    def test_each_passes_on_the_correct_core_and_fails_its_assertion_on_the_mutant(self):
        printed = json.load(sys.stdin)
        self.assertEqual({name for name, level in LEVELS.items() if "hunt" in level}, set(printed))
        cores = kits.load_kits(pathlib.Path(f"{STAGE}/practice_levels.json").resolve(), STAGE)
        for name, tests in printed.items():
            with self.subTest(name), tempfile.TemporaryDirectory() as scratch:
                work, hunt = pathlib.Path(scratch).resolve(), get(str(LEVELS[name]["hunt"]))
                source, compiler = work / "tests.cc", kits.Workbench(Course(ROOT), work)
                numbered = "".join(text.replace("TEST(level_", f"TEST(level_{i}_") for i, text in enumerate(tests))
                source.write_text(hunt.start.replace("}  // namespace", numbered + "}  // namespace"))
                compiler.compile(cores, source, work / "tests.o")
                # In the mode "announce", leaders announce each commit at once, which is also
                # correct. A kit's suites[0] is the name of its core.
                for core, mode in ("course", "run"), ("course", "announce"), (LEVELS[name]["mutant"], "run"):
                    [kit] = [one for one in cores.kits if one.suites[0] == core]
                    program = Program(compiler, cores, kit, source, work / "tests.o",
                                      environment={})
                    trials = program.run([test for test in program.tests() if "::level_" in test], mode)
                    self.assertEqual(len(tests), len(trials))
                    for trial in trials:
                        self.assertTrue(trial.has_passed if core == "course" else trial.is_assertion,
                                        f"{core}: {trial.said}\n{tests[int(trial.title.split('_')[1])]}")


if __name__ == "__main__":
    unittest.main()
