#!/usr/bin/env python3
"""Tests the playground scripts of watch/. Each must expose the known mistakes that it lists for its
exercise, and must find nothing wrong with the course's own functions.

scripts_test.py stage2_naive_repl/practice_playground.json [unittest's options]
That file describes a "kit": a stage's prebuilt objects. The other stages' folders have theirs.

A script is a list of commands. A mistake is a known wrong solution of an exercise, and
scripts.STARTER names the starting code as one. A WatchScreen runs the script's first line at once,
and the next one for each empty line that is typed. `mine` is a learner's folder mine/.
"""
import contextlib
import io
import os
import pathlib
import tempfile
import unittest
from unittest import mock

from learn.playground import building, scripts, watching
from learn.playground.engine import Engine
from learn.practice import given_kits, kits, mistakes
from learn.practice.course import Course
from learn.practice.mine import Mine
from learn.practice.terminal import Terminal

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)
EXERCISES = [COURSE.get(file.stem) for file in sorted(ROOT.glob("learn/playground/watch/*.md"))]


class ScriptsTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, COLUMNS="80", LINES="24"))
        self.mine = Mine(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())), COURSE)
        self.terminal = Terminal()
        self.terminal.is_ascii = self.terminal.has_colours = self.terminal.clears = False

    def program_with(self, exercise, mistake=""):
        """Builds an engine with this known mistake, or by default with the course's functions."""
        if mistake:
            known = {one.name: one.bodies for one in mistakes.of(COURSE, exercise)}
            known[scripts.STARTER] = COURSE.start(exercise)
            file = self.mine.file(exercise)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(mistakes.file_with(exercise, known[mistake]))
        table = KITS.parents[1] / exercise.stage / KITS.name
        program = self.mine.build / exercise.stage / "playground"
        used = building.link(self.mine, kits.load_kits(table.resolve(), exercise.stage),
                             [exercise] if mistake else [], program)
        self.assertEqual(bool(mistake), bool(used))
        return program

    def engine(self, program):
        return self.enterContext(Engine(program, self.mine.build / "output.txt"))

    def screens(self, program, script, typed):
        """Returns what the screen prints at first, and after each of the `typed` lines."""
        screen = watching.WatchScreen(self.terminal, self.engine(program), script)
        shown = []
        for line in [None, *typed]:
            with contextlib.redirect_stdout(io.StringIO()) as text:
                if line is None:
                    screen.begin(EXERCISES[0])
                else:
                    screen.handle_line(line)
            shown.append(text.getvalue().strip("\n"))
        return shown

    def check_exercise(self, exercise):
        # The playground's engine must contain the exercise's functions.
        self.assertTrue(watching.Watching(self.mine, self.terminal).runs(exercise))
        known = scripts.load(ROOT, exercise.id)
        right = self.program_with(exercise)
        for script in known:
            shown = self.screens(right, script, [""] * (len(script.lines) - 1))
            for screen, line in zip(shown, script.lines[1:]):
                self.assertIn(f"Enter runs `{line}`", " ".join(screen.split()))
            self.assertIn("No guarantee has been seen to break", shown[-1])
            for screen in shown:
                # With an empty line and the prompt below it, a screen must fit 24 lines of 80
                # columns.
                self.assertLessEqual(len(screen.splitlines()) + len(["", "prompt"]), 24, screen)
                self.assertLess(max(map(len, screen.splitlines())), 80, screen)
        for script in known:
            self.assertTrue(script.mistakes)
            for mistake, guarantee in script.mistakes.items():
                with self.subTest(script=script.title, mistake=mistake):
                    wrong = self.program_with(exercise, mistake)
                    shown = self.screens(wrong, script, [""] * (len(script.lines) - 1))
                    ending = f"✗ {guarantee} is broken" if guarantee else "✗ A node has crashed"
                    self.assertIn(ending, shown[-1], "\n".join(shown))

    def test_the_script_that_breaks_a_guarantee_is_chosen(self):
        known = scripts.load(ROOT, "6.4")
        wrong = self.program_with(COURSE.get("6.4"), "vote_for_an_older_log")

        self.assertIs(known[1], watching.choose_script(self.engine(wrong), known))

    def test_a_move_of_the_learner_ends_the_script_but_a_question_does_not(self):
        script = scripts.load(ROOT, "2.1")[0]

        *_, asked, moved = self.screens(self.program_with(COURSE.get("2.1")), script,
                                        ["kil 2", "show store", "kill 2"])

        self.assertIn("Enter runs", asked)
        self.assertIn("The cluster is yours", moved)


# Add a test method for each exercise that has scripts.
for _exercise in EXERCISES:
    setattr(ScriptsTest, f"test_exercise_{_exercise.id.replace('.', '_')}",
            lambda self, exercise=_exercise: self.check_exercise(exercise))

if __name__ == "__main__":
    # Takes the first argument. The text says why the test is skipped under a sanitizer.
    KITS = given_kits.take("a kit is linked without a sanitizer's library")
    unittest.main()
