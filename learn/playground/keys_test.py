#!/usr/bin/env python3
"""Runs ./practice in a pseudo-terminal, and tests the keys at the playground's prompt, and two
ways into the playground: a mission, and the key w, which runs a learner's faulty function in a
simulated cluster.

keys_test.py stage2_naive_repl/practice_playground.json
"""
import os
import pathlib
import pty
import select
import shlex
import subprocess
import sys
import tempfile
import time
import unittest

from learn.playground import missions
from learn.practice import given_kits, mistakes
from learn.practice.course import Course
from learn.practice.mine import Mine
from learn.practice.progress import Progress

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)
PRACTICE = [sys.executable, "-B", "-m", "learn.path.practice"]
CTRL_A, CTRL_C, CTRL_D, CTRL_U, CTRL_W, CTRL_Z = "\x01", "\x03", "\x04", "\x15", "\x17", "\x1a"
UP, LEFT, BACKSPACE = "\x1b[A", "\x1b[D", "\x7f"


class KeysTest(unittest.TestCase):
    def setUp(self):
        """Gives ./practice a `bazel` that does nothing, because the kits are already built."""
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

    def start(self, *words, program=PRACTICE):
        """Starts the program with a terminal of its own, which turns Ctrl-C into a signal."""
        self.terminal, child_end = pty.openpty()
        self.addCleanup(os.close, self.terminal)
        self.process = self.enterContext(subprocess.Popen(
            ["setsid", "--ctty", *program, *words], cwd=ROOT,
            stdin=child_end, stdout=child_end, stderr=child_end, env=os.environ | {
                "PRACTICE_HOME": str(self.home), "PRACTICE_TREE": str(self.tree), "TERM": "xterm",
                "PATH": f"{self.home}:{os.environ['PATH']}", "LINES": "24", "COLUMNS": "80",
                "LANG": "C.UTF-8", "NO_COLOR": "1", "PS1": "shell$ ", "INPUTRC": os.devnull,
                "HISTFILE": os.devnull}))
        self.addCleanup(self.process.kill)
        os.close(child_end)
        self.output = b""

    def wait_for(self, text):
        """Returns the output between the previous call's text and this one."""
        while text.encode() not in self.output:
            self.assertTrue(select.select([self.terminal], [], [], 200)[0], self.output[-2000:])
            self.output += os.read(self.terminal, 1 << 16)
        before, _, self.output = self.output.partition(text.encode())
        return before.decode()

    def press(self, keys):
        os.write(self.terminal, keys.encode())

    def interrupt(self, key):
        """Presses a key that sends a signal. Python's input() notices one only while it waits for
        a key, so this first waits until the program in the foreground sleeps."""
        status = pathlib.Path(f"/proc/{os.tcgetpgrp(self.terminal)}/status")
        deadline = time.monotonic() + 60
        while "(sleeping)" not in status.read_text():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)
        self.press(key)

    def wait_for_prompt(self):
        """Waits for the empty line below the table, and for the prompt."""
        return self.wait_for("\n\r\n  > ")

    def wait_for_first_table(self):
        """The transcript above it may have a line that looks like the prompt."""
        self.wait_for("node role")

    def type_line(self, line):
        """Waits for the playground's prompt, and types the line."""
        self.wait_for_prompt()
        self.press(f"{line}\n")

    def test_ctrl_c_discards_a_begun_line_and_leaves_at_an_empty_one(self):
        self.start("playground", "2")
        self.wait_for_first_table()
        self.type_line("put color red")
        self.wait_for_prompt()
        self.press("put colr")
        self.wait_for("put colr")

        self.interrupt(CTRL_C)
        self.wait_for("  > ")
        self.press("get color\n")

        self.assertIn("→ red", self.wait_for_prompt())
        self.interrupt(CTRL_C)
        self.assertEqual(130, self.process.wait())

    def test_the_editing_keys_work_and_ctrl_d_leaves_only_at_an_empty_line(self):
        self.start("playground", "2")
        self.wait_for_first_table()
        self.type_line(f"junk{CTRL_U}put color pink{CTRL_W}rex{BACKSPACE}d")
        self.type_line(f"{UP}{LEFT * 3}infra")
        self.type_line(f"xget color{CTRL_A}{CTRL_D}")

        self.assertIn("→ infrared", self.wait_for_prompt())
        self.press(CTRL_D)
        self.assertEqual(0, self.process.wait())

    def test_after_ctrl_z_the_table_the_begun_line_and_the_keys_come_back(self):
        self.start(program=["bash", "--norc", "-i"])
        self.press(f"{shlex.join(PRACTICE)} playground 2\n")
        self.wait_for_first_table()
        self.type_line("put color red")
        self.wait_for_prompt()
        self.press("get colr")
        self.wait_for("get colr")

        self.interrupt(CTRL_Z)
        self.wait_for("shell$ ")
        self.press("fg\n")

        self.assertIn("color=red", self.wait_for_prompt())
        self.press(f"{LEFT}o\n")
        self.assertIn("→ red", self.wait_for_prompt())

    def test_pasted_lines_run_in_order_and_nothing_after_quit_reaches_the_shell(self):
        self.start(program=["bash", "--norc", "-i"])
        self.press(f"{shlex.join(PRACTICE)} playground 2\n")
        self.wait_for_first_table()
        self.wait_for_prompt()

        self.press("put a 1\r\n# a comment\n\nput\ta 2\nget a; QUIT  # done\necho $((6 * 7))\n")

        self.assertIn("→ 2", self.wait_for("shell$ "))
        self.press("echo $((5 * 5))\n")
        self.assertNotIn("42", self.wait_for("25\r\n"))

    def test_a_word_of_a_mission_is_a_command_like_any_other(self):
        self.start("mission", "two-owners")
        self.type_line("cut 3; Hint; again  # start over")
        self.wait_for("Hint 1 of")
        self.wait_for("as it was at the start")
        self.type_line("kil 1; quit")  # A mistake ends its line.
        self.wait_for("Did you mean kill?")
        self.type_line("quit now; quit")
        self.wait_for("The command quit takes no further words.")

        self.type_line("cut 3; quit")

        self.wait_for("node 3 is cut off")
        self.assertEqual(0, self.process.wait())

    def test_only_a_win_makes_a_mission_done(self):
        mission = missions.load(ROOT)["two-owners"]
        self.start("mission", mission.name)
        for line in mission.solution:
            self.wait_for("Also: ")  # The mission's screen lists its extra commands there.
            self.assertFalse(Progress(self.mine).is_step_done(mission.step))
            self.type_line(line)
        self.wait_for("You have won")
        self.type_line("quit")

        self.assertEqual(0, self.process.wait())
        self.assertTrue(Progress(self.mine).is_step_done(mission.step))
        self.assertIn(mission.step, subprocess.check_output(
            ["git", "show", "HEAD:progress.txt"], cwd=self.mine.path, text=True))

    def test_after_a_failed_check_w_shows_the_function_and_quit_leads_back(self):
        exercise = COURSE.get("2.1")
        wrong = next(one for one in mistakes.of(COURSE, exercise) if "holds its own" in one.name)
        self.mine.file(exercise).parent.mkdir(parents=True)
        self.mine.file(exercise).write_text(mistakes.file_with(exercise, wrong.bodies))
        self.start("2.1")

        self.wait_for("w watch it run")
        self.press("w")
        for _ in range(2):
            self.wait_for("Enter runs")
            self.type_line("")
        self.wait_for("Availability is broken")
        self.type_line("quit")

        self.wait_for("w watch it run")
        self.press("q")
        self.assertEqual(0, self.process.wait())


if __name__ == "__main__":
    KITS = given_kits.take(why_not_sanitized="a kit is linked without a sanitizer's library")
    unittest.main()
