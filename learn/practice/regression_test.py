#!/usr/bin/env python3
"""Tests regression.py, with shell scripts in place of the test programs and the simulator."""
import pathlib
import tempfile
import time
import types
import unittest
import unittest.mock as mock

from learn.practice import limits
from learn.practice.regression import RegressionSuites

# A fake simulator. It is run twice, and both runs find a violation: seed 5 with all kinds of
# faults, and seed 77 with --only some. The reported seed is then replayed, to write a trace to the
# file $PRACTICE_TRACE.
SIMULATOR = """
case "$*" in *--only*) seed=77 ;; *) seed=5 ;; esac
if [ "$PRACTICE_TRACE" ]; then echo "$*" >"$PRACTICE_TRACE"; fi
echo "seed $seed violates Election Safety; replay with" >&2
exit 1
"""
# A fake simulator whose seeds all pass, and together take more than a second of CPU time.
SLOW_SIMULATOR = """
exec python3 -c 'import time
while time.process_time() < 1.2: pass'
"""
# The output of a test program in which only a_test.b fails, which a right answer may do.
NOT_REQUIRED_FAILS = "echo 'a_test::b : FAILED'; echo 'failed: a_test::b'; "


class RegressionTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.work = pathlib.Path(scratch.name)
        # A fake of the Checker that has built the learner's code.
        self.checker = types.SimpleNamespace(
            work=self.work, trace=self.work / "trace",
            exercise=types.SimpleNamespace(file="raft_replication.cc",
                                           not_required=["a_test.b"]),
            kits=types.SimpleNamespace(kits=[]),
            bench=types.SimpleNamespace(link=self.link))
        self.script = ""

    def link(self, _core, _kit, _objects, program):
        program.write_text(f"#!/bin/sh\n{self.script}")
        program.chmod(0o755)

    def verdict_on(self, program, script, on_progress=lambda text: None):
        """Returns the verdict if the core's only program has this name, and runs `script`."""
        self.script = script
        kit = types.SimpleNamespace(program=program, suites=[],
                                    has_source=lambda file: True)
        return RegressionSuites(self.checker).check(types.SimpleNamespace(kits=[kit]), on_progress)

    def test_the_trace_is_that_of_the_reported_seed(self):
        verdict = self.verdict_on("sim", SIMULATOR)
        self.assertIn("seed 5 ", verdict.failed.message)
        self.assertIn("--seed 5 ", (self.work / "trace").read_text())

    def test_all_seeds_together_may_take_longer_than_one_test(self):
        with mock.patch("learn.practice.regression._LIMITS",
                        limits.Limits(cpu_seconds=1, seconds=900.0)):
            self.assertEqual("done", self.verdict_on("sim", SLOW_SIMULATOR).state)

    def test_nobody_waits_for_the_simulator_after_ctrl_c(self):
        began = time.monotonic()
        with self.assertRaises(KeyboardInterrupt):
            self.verdict_on("sim", "sleep 60", mock.Mock(side_effect=KeyboardInterrupt))
        self.assertLess(time.monotonic() - began, 30)

    def test_a_test_that_is_not_required_may_fail_but_a_crash_counts(self):
        for state, script in (("done", f"{NOT_REQUIRED_FAILS} exit 1"),
                              ("failed", "exit 127"),
                              ("failed", "echo 'a_test::b : FAILED'; kill -9 $$")):
            with self.subTest(script):
                self.assertEqual(state, self.verdict_on("core", script).state)


if __name__ == "__main__":
    unittest.main()
