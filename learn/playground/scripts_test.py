#!/usr/bin/env python3
"""Tests the playground scripts of watch/. Each must expose the known mistakes that it lists for its
exercise, and must find nothing wrong with the course's own functions. The key w must be
offered only with a script that shows harm.

scripts_test.py stage2_naive_repl/practice_playground.json [unittest's options]

The argument names stage 2's kit. The other stages' folders have theirs.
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
from learn.practice.builds import Builds
from learn.practice.course import Course
from learn.practice.mine import Mine
from learn.practice.terminal import Terminal

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)
EXERCISES = [COURSE.get(file.stem) for file in sorted(ROOT.glob("learn/playground/watch/*.md"))]


def kits_of(stage):
    return kits.load_kits((KITS.parents[1] / stage / KITS.name).resolve(), stage)


class ScriptsTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, COLUMNS="80", LINES="24"))
        self.mine = Mine(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())), COURSE)
        self.bench = kits.Workbench(COURSE, self.mine.build)
        self.terminal = Terminal()
        self.terminal.has_colours = self.terminal.can_clear = False

    def save(self, exercise, mistake):
        """Writes the learner's file, with this known mistake."""
        known = {one.name: one.bodies for one in mistakes.of(COURSE, exercise)}
        known[scripts.STARTER] = COURSE.start(exercise)
        file = self.mine.file(exercise)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(mistakes.file_with(exercise, known[mistake]))

    def program_with(self, exercise, mistake=""):
        """Builds an engine with this known mistake, or by default with the course's functions."""
        if mistake:
            self.save(exercise, mistake)
        program = self.mine.build / exercise.stage / "playground"
        used = building.link(self.bench, self.mine, kits_of(exercise.stage),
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
        known = scripts.load(ROOT, exercise.id)
        right = self.program_with(exercise)
        for script in known:
            shown = self.screens(right, script, [""] * (len(script.lines) - 1))
            for screen, line in zip(shown, script.lines[1:]):
                self.assertIn(f"Enter runs `{line}`", " ".join(screen.split()))
            self.assertIn("The cluster is yours", shown[-1])
            for screen in shown:
                # With an empty line and the prompt below it, a screen must fit 24 lines of 80
                # columns.
                self.assertLessEqual(len(screen.splitlines()) + len(["", "prompt"]), 24, screen)
                self.assertLess(max(map(len, screen.splitlines())), 80, screen)
        self.assertIsNone(scripts.first_with_harm(right, known))
        for script in known:
            self.assertTrue(script.mistakes)
            for mistake, guarantee in script.mistakes.items():
                with self.subTest(script=script.title, mistake=mistake):
                    wrong = self.program_with(exercise, mistake)
                    shown = self.screens(wrong, script, [""] * (len(script.lines) - 1))
                    ending = f"✗ {guarantee} is broken" if guarantee else "✗ A node has crashed"
                    self.assertIn(ending, shown[-1], "\n".join(shown))

    def run_of_w(self, number, mistake):
        """Saves the mistake. Returns None if the key w is not offered for it, and otherwise all
        that the key shows to a learner who keeps pressing Enter."""
        exercise = COURSE.get(number)
        self.save(exercise, mistake)
        builds = self.enterContext(contextlib.closing(Builds(COURSE, self.bench)))
        builds.kits = lambda stage, name: kits_of(stage)  # in place of Bazel
        playground = watching.Watching(self.mine, self.terminal)
        playground.shows_harm(builds, exercise)  # This starts the search.
        builds.submit("after the search", lambda: None).result()  # Builds run one after the other.
        if not playground.shows_harm(builds, exercise):
            return None
        with (mock.patch("sys.stdin", io.TextIOWrapper(io.BytesIO(b"\n" * 20))),
              contextlib.redirect_stdout(io.StringIO()) as text):
            playground.watch(builds, exercise)
        return text.getvalue()

    def test_w_plays_the_script_that_shows_the_harm(self):
        shown = self.run_of_w("6.4", "vote_for_an_older_log")

        self.assertIn("Playground · A candidate that has missed a write", shown)
        self.assertIn("✗ Leader Completeness is broken", shown)

    def test_a_node_that_elects_itself_at_once_has_one_election_in_the_story(self):
        shown = self.run_of_w("8.15", "each decision needs a majority of both sets (§6)")

        self.assertIn("> nominate 1 Node 1 starts term 2, and asks for votes. "
                      "With only its own vote, node 1 leads.", " ".join(shown.split()))

    def test_w_also_finds_harm_with_the_script_of_another_exercise(self):
        shown = self.run_of_w("6.14", "candidacy_in_the_same_term")

        self.assertIn("Playground · The leader dies", shown)  # a script of 6.5
        self.assertIn("✗ Availability is broken", shown)

    def test_w_is_not_offered_if_no_script_shows_harm(self):
        self.assertIsNone(self.run_of_w("6.4", "only a granted vote resets the timer (Fig. 2)"))
        self.assertIsNone(self.run_of_w("8.8", scripts.STARTER))

    def test_w_is_not_offered_for_a_function_that_the_playground_does_not_run(self):
        self.assertIsNone(self.run_of_w("0.1", scripts.STARTER))  # a stage without a playground
        self.assertIsNone(self.run_of_w("7.2", scripts.STARTER))  # It writes real files.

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
    KITS = given_kits.take("a kit is linked without a sanitizer's library")
    unittest.main()
