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

from learn import markdown
from learn.path import cards, commands, lesson_text, site
from learn.path.lesson import Lesson
from learn.practice import rendering
from learn.practice.mine import Mine
from learn.practice.progress import Progress
from learn.practice.terminal import Terminal

ROOT = site.COURSE.root
LESSONS = {step.id: step for step in site.path() if step.stretch}
TOURS = [LESSONS[name] for name in ("tour-0", "tour-3", "tour-6")]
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
        self.has_colours = False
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
            headings = [rendering.wrapped(block.text, Window({}))[-1]
                        for block in markdown.parse(step.stretch.text) if block.level > 1]
            screens = self.take(step)
            self.assertIn("\n\n", screens[0].text, "The step's title is alone.")
            for screen in screens:
                self.assertNotIn(screen.text.split("\n")[-1], headings, step.id)

    def test_no_picture_and_no_row_of_a_table_is_cut(self):
        for step in LESSONS.values():
            texts = [screen.text for screen in self.take(step)]
            page = "\n".join(lesson_text.passages_of(step, ROOT))
            for block in filter(markdown.pictures, markdown.parse(page)):
                lines, = rendering.paragraphs(block.source, Window({}), (ROOT / step.page).parent)
                self.assertTrue(any("\n".join(lines) in text for text in texts), block.source)
        for screen in self.take(LESSONS["test-kinds"]):  # Its table is taller than the window.
            self.assertEqual(screen.text.count("- Kind:"), screen.text.count("  Where:"))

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

    def test_each_reference_of_a_tour_begins_at_the_root_and_has_a_key_on_its_screen(self):
        for step in TOURS:
            found = [(reference, screen) for screen in self.take(step)
                     for reference in re.findall(r"(\S+\.cc):(\d+)", screen.text)]
            self.assertEqual(step.stretch.text.count(".cc#L"), len(found))
            for (path, line), screen in found:
                self.assertTrue((ROOT / path).is_file(), path)
                self.assertIn(f" open {os.path.basename(path)}:{line}", screen.keys)

    def test_within_a_step_each_source_has_one_key_and_each_key_one_source(self):
        for step in LESSONS.values():
            pairs = {pair for screen in self.take(step)
                     for pair in re.findall(r"(\w) open (\S+\.\S+)", screen.keys)}
            for column in zip(*pairs):
                self.assertCountEqual(set(column), column, step.id)

    def test_the_code_that_a_question_needs_is_one_key_away_in_any_window(self):
        for step, rows in itertools.product(TOURS, [12, 24, 40, 200]):
            os.environ["LINES"] = str(rows)
            question, = (one for one in self.take(step) if "Your prediction" in one.keys)
            needed = re.findall(r"\w+\.cc:\d+", step.stretch.text.partition("### Find it")[2])
            self.assertTrue(needed)
            for reference in needed:
                self.assertIn(f" open {reference}", question.keys)

    def open_first_reference(self, **scripts):
        """Presses e at the first reference of a tour, on a machine whose only programs are these
        shell scripts. Returns the reference's path and line, and the screens before and after."""
        programs = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.record = programs / "record"
        for name, script in scripts.items():
            (programs / name).write_text(
                f"#!/bin/sh\nPATH='{os.environ['PATH']}'\nexec >'{self.record}'\n{script}\n")
            (programs / name).chmod(0o755)
        os.environ.update(PATH=str(programs), VISUAL="", EDITOR="")
        at = next(at for at, one in enumerate(self.take(TOURS[1])) if "e open" in one.keys)
        before, after = self.take(TOURS[1], {at: "e"})[at:at + 2]
        path, line = re.search(r"(\S+\.cc):(\d+)", before.text).groups()
        return ROOT / path, int(line), before, after

    def test_less_gets_the_text_with_its_line_marked_and_the_screen_comes_back(self):
        file, line, before, after = self.open_first_reference(less='echo "$@"; cat')

        arguments, *lines = self.record.read_text().split("\n")
        self.assertRegex(arguments, rf" \+{line - 4}g$")
        self.assertEqual(f"\x1b[7m{file.read_text().splitlines()[line - 1]}\x1b[0m",
                         lines[line - 1])
        self.assertTrue(after.text.endswith(before.text))
        self.assertEqual(before.keys, after.keys)

    def test_without_less_the_editor_gets_a_copy(self):
        file, line, _, _ = self.open_first_reference(nano='echo "$1"; echo "$2"')

        place, copy = self.record.read_text().splitlines()
        self.assertEqual(f"+{line}", place)
        self.assertEqual(file.read_text(), pathlib.Path(copy).read_text())
        self.assertFalse(file.samefile(copy))

    def test_without_any_viewer_the_learner_is_told_what_to_install(self):
        *_, after = self.open_first_reference()

        self.assertIn("Install less", after.text)


if __name__ == "__main__":
    unittest.main()
