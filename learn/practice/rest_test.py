#!/usr/bin/env python3
"""What must pass besides an exercise's own tests, with programs that only play it."""
import pathlib
import tempfile
import time
import types
import unittest
import unittest.mock as mock

from learn.practice.rest import Rest

# The first simulator finds something, and so does the one with fewer kinds of faults.
SIMULATOR = """
case "$*" in *--only*) seed=77 ;; *) seed=5 ;; esac
if [ "$PRACTICE_TAPE" ]; then echo "$*" >"$PRACTICE_TAPE"; fi
echo "seed $seed violates Election Safety; replay with" >&2
exit 1
"""
ONE_WAY_FAILS = "echo 'a_test::b : FAILED'; echo 'failed: a_test::b'; "


class RestTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.work = pathlib.Path(scratch.name)
        self.checker = types.SimpleNamespace(
            work=self.work, tape=self.work / "tape",
            exercise=types.SimpleNamespace(file="raft_replication.cc",
                                           one_way=["a_test.b"]),
            kits=types.SimpleNamespace(kits=[]),
            bench=types.SimpleNamespace(link=self.link))
        self.script = ""

    def link(self, _core, _kit, _objects, program):
        program.write_text(f"#!/bin/sh\n{self.script}")
        program.chmod(0o755)

    def verdict_on(self, program, script, say=lambda text: None):
        self.script = script
        kit = types.SimpleNamespace(program=program, suites=[],
                                    has_source=lambda file: True)
        return Rest(self.checker).check(types.SimpleNamespace(kits=[kit]), say)

    def test_the_tape_is_that_of_the_verdict(self):
        verdict = self.verdict_on("sim", SIMULATOR)
        self.assertIn("seed 5 ", verdict.failed.said)
        self.assertIn("--seed 5 ", (self.work / "tape").read_text())

    def test_nobody_waits_for_the_simulator_after_ctrl_c(self):
        began = time.monotonic()
        with self.assertRaises(KeyboardInterrupt):
            self.verdict_on("sim", "sleep 60", mock.Mock(side_effect=KeyboardInterrupt))
        self.assertLess(time.monotonic() - began, 30)

    def test_only_a_program_that_ends_in_order_may_fail_what_wants_one_way(self):
        for state, script in (("done", f"{ONE_WAY_FAILS} exit 1"),
                              ("failed", "exit 127"),
                              ("failed", "echo 'a_test::b : FAILED'; kill -9 $$")):
            with self.subTest(script):
                self.assertEqual(state, self.verdict_on("core", script).state)


if __name__ == "__main__":
    unittest.main()
