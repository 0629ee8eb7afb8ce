#!/usr/bin/env python3
"""Runs ./practice in a pseudo-terminal, and tests two ways into the playground: a mission, and the
key w, which runs a learner's faulty function in a simulated cluster.

keys_test.py stage2_naive_repl/practice_playground.json
"""
import os
import pathlib
import pty
import select
import subprocess
import sys
import tempfile
import unittest

from learn.playground import missions
from learn.practice import given_kits, mistakes
from learn.practice.course import Course
from learn.practice.mine import Mine
from learn.practice.progress import Progress

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)


class KeysTest(unittest.TestCase):
    def setUp(self):
        """Gives ./practice a `bazel` that does nothing, because the objects that it needs (the
        "kits") are already built."""
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / "bazel").write_text("#!/bin/sh\n")
        (self.home / "bazel").chmod(0o755)
        self.tree = self.home / "tree"
        self.tree.mkdir()
        for path in ROOT.iterdir():
            if path.name != "bazel-bin":
                (self.tree / path.name).symlink_to(path)
        # KITS is the path in this test's argument, two levels below Bazel's output directory.
        (self.tree / "bazel-bin").symlink_to(KITS.resolve().parents[1])
        self.mine = Mine(self.home / "mine", COURSE)

    def start(self, *words):
        self.terminal, child_end = pty.openpty()
        self.addCleanup(os.close, self.terminal)
        self.process = self.enterContext(subprocess.Popen(
            [sys.executable, "-B", "-m", "learn.path.practice", *words], cwd=ROOT,
            stdin=child_end, stdout=child_end, stderr=child_end, env=os.environ | {
                "PRACTICE_HOME": str(self.home), "PRACTICE_TREE": str(self.tree), "TERM": "xterm",
                "PATH": f"{self.home}:{os.environ['PATH']}", "LINES": "24", "COLUMNS": "80",
                "LANG": "C.UTF-8", "NO_COLOR": "1"}))
        self.addCleanup(self.process.kill)
        os.close(child_end)
        self.output = b""

    def wait_for(self, text):
        while text.encode() not in self.output:
            self.assertTrue(select.select([self.terminal], [], [], 200)[0], self.output[-2000:])
            self.output += os.read(self.terminal, 1 << 16)
        self.output = self.output.partition(text.encode())[2]

    def type_line(self, line):
        """Waits for the playground's prompt, and types the line."""
        self.wait_for("\n\r\n")
        self.wait_for("  > ")
        os.write(self.terminal, f"{line}\n".encode())

    def test_only_a_win_makes_a_mission_done(self):
        mission = missions.load(ROOT)["two-owners"]
        self.start("mission", mission.name)
        for line in mission.solution:
            self.wait_for("Also: ")  # The mission's screen lists its extra commands there.
            # A step of the course is "ticked" once it is done.
            self.assertFalse(Progress(self.mine).is_ticked(mission.step))
            self.type_line(line)
        self.wait_for("You have won")
        self.type_line("quit")

        self.assertEqual(0, self.process.wait())
        self.assertTrue(Progress(self.mine).is_ticked(mission.step))

    def test_after_a_failed_check_w_shows_the_function_and_quit_leads_back(self):
        exercise = COURSE.get("2.1")
        # One of the exercise's known wrong answers, selected by a part of its name.
        wrong = next(one for one in mistakes.of(COURSE, exercise) if "holds its own" in one.name)
        self.mine.file(exercise).parent.mkdir(parents=True)
        self.mine.file(exercise).write_text(mistakes.file_with(exercise, wrong.bodies))
        self.start("2.1")

        self.wait_for("w watch it run")
        os.write(self.terminal, b"w")
        for _ in range(2):
            self.wait_for("Enter runs")
            self.type_line("")
        self.wait_for("Availability is broken")
        self.type_line("quit")

        self.wait_for("w watch it run")
        os.write(self.terminal, b"q")
        self.assertEqual(0, self.process.wait())


if __name__ == "__main__":
    KITS = given_kits.take(why_not_sanitized="a kit is linked without a sanitizer's library")
    unittest.main()
