#!/usr/bin/env python3
"""Tests the screens of each lesson in a terminal of 80x24. It builds nothing: in place of a
question's run, it prints the output that the page has."""
import dataclasses
import itertools
import os
import pathlib
import re
import tempfile
import unittest
from unittest import mock

from learn.path import cards, commands, site
from learn.path.lesson import Lesson
from learn.practice import rendering
from learn.practice.mine import Mine
from learn.practice.progress import Progress
from learn.practice.terminal import Terminal

ROOT = site.COURSE.root
LESSONS = {step.id: step for step in site.path() if step.stretch}
COLUMNS, ROWS = 80, 24


@dataclasses.dataclass
class Screen:
    text: str  # printed since the last key
    keys: str  # the rows below the text


class Window(Terminal):
    """Records the screens. Its learner predicts option 1 and otherwise presses Enter, except that
    `keys` has the key for some screens, by their index."""

    def __init__(self, keys):
        super().__init__()
        self.is_interactive = self.can_clear = True
        self.has_colours = self.is_ascii = False
        self.screens, self._written, self._keys = [], [], keys

    def write(self, text):
        self._written.append(re.sub(r"\r|\x1b\[\d*[A-Z]", "", text))

    def drop_keys(self):
        pass

    def wait_for(self, offered):
        *text, keys = self._written
        self._written = []
        self.screens.append(Screen("".join(text).strip("\n"), keys.strip("\n")))
        return self._keys.get(len(self.screens) - 1, "1" if "1" in offered else "\n")


class RecordedLesson(Lesson):
    def _wait_for_programs(self, number):
        return []

    def _run_in_playground(self, prediction, programs):
        self._show(prediction.run.lines)

    def _run_in_shell(self, prediction, programs):
        for block in prediction.blocks:
            for command in commands.commands_of(block):
                self._show_command("command", command.text)
                self._show_command("output", "\n".join(command.output))


class ScreensTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, COLUMNS=str(COLUMNS), LINES=str(ROWS)))

    def take(self, step, keys=None):
        """Takes the step as a new learner, and returns its screens. `keys` is as for Window."""
        home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        window, self.progress = Window(keys or {}), Progress(Mine(home, site.COURSE))
        lesson = RecordedLesson(window, self.progress, mock.Mock(course=site.COURSE), step,
                                work=home, nearby=list)
        lesson.run(cards.Card(ROOT, window, self.progress, [step]).lines())
        return window.screens

    def test_no_line_leaves_the_window_before_a_key_is_pressed(self):
        for step in LESSONS.values():
            for screen in self.take(step):
                lines = f"{screen.text}\n\n{screen.keys}".split("\n")
                self.assertLessEqual(Window({}).rows(lines), ROWS, screen.text)

    def test_no_screen_ends_with_a_heading(self):
        for step in LESSONS.values():
            headings = [rendering.wrapped(one, Window({}))[-1]
                        for one in re.findall(r"(?m)^##+ (.*)", step.stretch.text)]
            for screen in self.take(step):
                self.assertNotIn(screen.text.split("\n")[-1], headings, step.id)

    def test_a_verdict_is_on_one_screen_with_its_reasons(self):
        for step in LESSONS.values():
            verdicts = [screen.text for screen in self.take(step)
                        if re.search("A surprise!|As you predicted", screen.text)]
            for question, text in zip(step.stretch.predictions, verdicts, strict=True):
                for reason in question.reasons[0], question.reasons[question.answer - 1]:
                    self.assertIn("\n".join(rendering.wrapped(reason, Window({}), " " * 5)), text)

    def test_enter_leaves_the_last_screen_and_the_step_is_done(self):
        for step in LESSONS.values():
            self.assertIn("Enter or n next step", self.take(step)[-1].keys)
            self.assertTrue(self.progress.is_step_done(step.id), step.id)

    def test_a_learner_who_leaves_before_the_last_screen_has_lost_nothing(self):
        for step in map(LESSONS.get, ["chapter-1a", "tour-3", "chapter-6a", "state-machine"]):
            last = len(self.take(step)) - 1
            for at, key in itertools.product(range(last + 1), "qb"):
                self.take(step, {at: key})
                self.assertEqual(at == last and bool(step.stretch.predictions),
                                 self.progress.is_step_done(step.id), f"{step.id}, screen {at}")

    def test_a_learner_may_skip_an_explanation_but_a_skipped_question_comes_back(self):
        step, has_verdict = LESSONS["chapter-1a"], False
        for at, screen in enumerate(self.take(step)):
            has_verdict = has_verdict or " Yes. " in screen.text
            self.take(step, {at: "n"})
            self.assertEqual(has_verdict, self.progress.is_step_done(step.id), at)


if __name__ == "__main__":
    unittest.main()
