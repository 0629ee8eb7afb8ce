#!/usr/bin/env python3
"""Tests the path's first step in a terminal of 80x24, on the playground's real engine.

opening_test.py stage6_election/playground
"""
import contextlib
import io
import os
import pathlib
import sys
import tempfile
import unittest
from unittest import mock

from learn.path import opening, site
from learn.practice.mine import Mine
from learn.practice.progress import Progress
from learn.practice.terminal import Terminal

STEP = site.path()[0]


class OpeningTest(unittest.TestCase):
    def run_opening(self, keys, typed):
        """Runs the step with these key presses, and with `typed` as the playground's input. Returns
        its result and its output."""
        self.enterContext(mock.patch.dict(os.environ, COLUMNS="80", LINES="24"))
        home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.progress = Progress(Mine(home, site.COURSE))

        def build(builds, mine, terminal, exercises, program):
            program.parent.mkdir(parents=True)
            program.symlink_to(ENGINE)

        waiting = list(keys)
        with (contextlib.redirect_stdout(io.StringIO()) as shown,
              mock.patch.object(opening.building, "build", build),
              mock.patch("sys.stdin", io.TextIOWrapper(io.BytesIO(typed.encode())))):
            terminal = Terminal()
            terminal.key = lambda *_: waiting.pop(0)
            terminal.show = mock.Mock(wraps=terminal.show)
            result = opening.Opening(terminal, self.progress, mock.Mock(), STEP).run()
        for (lines,), _ in terminal.show.call_args_list:
            self.assertLess(len(lines), 24)
        return result, " ".join(shown.getvalue().split())

    def test_enter_alone_kills_the_leader_finds_the_value_and_leads_to_chapter_0(self):
        result, shown = self.run_opening("\n\n", "\n" * 5)

        self.assertRegex(shown, r"Node (\d) leads\. .*> put color blue .*→ ok .*> kill \1 .*"
                                r"> wait 1s .*> get color .*→ blue .*has survived.*Where do you")
        self.assertEqual("n", result)
        self.assertTrue(self.progress.is_step_done(STEP.id))

    def test_the_suggestions_lead_out_of_the_learners_own_experiments(self):
        for own in ("kill 1 2 3", "put color red; wipe 1 2 3", "cut 1; cut 2", "nonsense",
                    "put color red; kill 1 2 3; undo", "cluster 5", "cluster 1 with timers",
                    "delay 3s; kill 1; restart 1", "hang disk 1; hang disk 2"):
            with self.subTest(own):
                self.assertIn("has survived", self.run_opening("\nq", own + "\n" * 20)[1])

    def test_the_suggestions_follow_the_key_that_the_learner_has_stored(self):
        _, shown = self.run_opening("\nq", "put x 1" + "\n" * 5)

        self.assertRegex(shown, r"> put x 1 .*> kill .*> get x .*→ 1 .*has survived")
        self.assertNotIn("> put color", shown)

    def test_only_a_value_that_the_killed_leader_had_is_a_success(self):
        for last, has_survived in (("get x", True), ("get y", True), ("get z", False),
                                   ("put xx 3; get xx", False), ("put x 3; get x", False)):
            _, shown = self.run_opening("\nq", f"put x 1; put y 2\n\n\n{last}\nnext\n")

            self.assertEqual(has_survived, "has survived" in shown, last)

    def test_the_learner_does_not_wait_for_the_build_of_the_whole_simulator(self):
        # This file has the linker's arguments, and so names each object that must be compiled.
        objects = ENGINE.with_name("playground_kit.link").read_text()

        self.assertIn("/_objs/sim_server/", objects)
        self.assertNotIn("/_objs/sim_lib/", objects)

    def test_a_value_that_has_outlived_no_leader_is_no_success(self):
        result, shown = self.run_opening("\ne", "put color blue; get color\nnext\n")

        self.assertNotIn("has survived", shown)
        self.assertEqual(opening.EVENING, result)
        self.assertFalse(self.progress.is_step_done(STEP.id))


if __name__ == "__main__":
    ENGINE = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
