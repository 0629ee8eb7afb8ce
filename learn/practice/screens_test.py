#!/usr/bin/env python3
"""Tests the screens of each exercise in a terminal of 80x24. It builds nothing, so its failures
have a made-up finding. Nightly, prove.py does the same with the failures of real answers."""
import dataclasses
import os
import pathlib
import random
import tempfile
import unittest
from unittest import mock

from learn.practice import claims, mistakes, paging, questions
from learn.practice.course import Course
from learn.practice.screen_check import ScreenCheck
from learn.practice.terminal import Terminal
from learn.practice.verdicts import Failed, Verdict

COURSE = Course(pathlib.Path(__file__).resolve().parents[2])
SEED = int(os.environ.get("SEED", 1))
FINDING = """\
tests/paper/follower.h:42:Assertion
equality assertion failed: messages_of(done.output).size(), in step()
- Expected: 1
- Actual  : 2
- A message that names the case, and says what has happened in it. It takes two rows of the screen.
"""
REPORT_OF_KERNEL = ("error: This rule is broken: A rule.\nThe calls (seed 1):\n"
                    + "    a call\n" * 15 + "An explanation. " * 12)


def failure_of(test):
    return Failed(test, REPORT_OF_KERNEL if claims.is_trial(test) else FINDING, None, (), None)


class ExerciseTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        home = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.checks = {one: ScreenCheck(COURSE, one, home) for one in COURSE.exercises}

    def test_a_task_begins_on_the_first_screen_and_no_rule_is_cut(self):
        for exercise, check in self.checks.items():
            self.assertEqual([], check.task(), exercise.id)

    def test_a_task_that_is_written_from_the_paper_has_its_address(self):
        for name in "3.13", "6.14", "7.12", "8.15":
            self.assertIn("https://raft.github.io/raft.pdf", COURSE.get(name).task, name)

    def test_the_first_screen_of_a_failure_has_its_story_and_its_finding(self):
        for exercise, check in self.checks.items():
            # The test with the longest story leaves the least room.
            test = max(exercise.tests, key=lambda one: len(exercise.stories.get(one, "")))
            for failed in {test, *[one for one in exercise.tests if claims.is_trial(one)][:1]}:
                verdict = Verdict("failed", list(exercise.tests[:2]), failure_of(failed))
                self.assertEqual([], check.failure(failed, verdict, None), exercise.id)

    def test_a_closing_question_shows_its_changed_lines_with_its_options(self):
        for exercise, check in self.checks.items():
            if exercise.impossible_symptoms:
                mistake = mistakes.asked_about(COURSE, exercise)
                question = questions.Question(
                    questions.change_of(COURSE, exercise, mistake), mistake.rule,
                    *questions.options(exercise), failure_of(exercise.question_test), None)
                self.assertEqual([], check.question(question), exercise.id)

    def test_the_check_notices_a_finding_that_is_pushed_off_the_first_screen(self):
        exercise = COURSE.get("6.4")
        failed = dataclasses.replace(failure_of(exercise.tests[0]),
                                     message=("word " * 55 + "\n") * 8)

        problem, = self.checks[exercise].failure("it", Verdict("failed", [], failed), None)

        self.assertIn("the first screen lacks 'word word", problem)


class PagingTest(unittest.TestCase):
    def test_the_screens_of_any_page_fit_and_have_each_line_once(self):
        rng = random.Random(SEED)
        terminal = Terminal()
        terminal.is_interactive = True
        for _ in range(200):
            columns, rows = rng.randint(40, 120), rng.randint(12, 50)
            body = [rng.choice(["", f"  - item{at}", f"line{at} " + "x" * rng.randrange(100)])
                    for at in range(rng.randrange(80))]
            with mock.patch.dict(os.environ, COLUMNS=str(columns), LINES=str(rows)):
                screens = paging.screens(paging.Page("Title", body, ["q quit"], ["Foot"]), terminal)

            self.assertEqual(body, [line for one in screens for line in one[1:-3]], f"SEED={SEED}")
            for screen in screens:
                self.assertLess(sum(1 + max(len(line) - 1, 0) // columns for line in screen), rows)

    @mock.patch.dict(os.environ, COLUMNS="80", LINES="7")
    def test_the_leading_paragraphs_give_up_their_empty_lines_to_stay_on_the_first_screen(self):
        terminal = Terminal()
        terminal.is_interactive = True
        page = paging.Page("Title", ["a", "", "b", "", "c", "", "d"], leading_paragraphs=3)

        self.assertEqual([["a", "b", "c"], ["", "d"]],
                         [screen[1:-1] for screen in paging.screens(page, terminal)])

    def test_an_excerpt_marks_what_it_leaves_out_between_two_changes(self):
        change = [" a", " b", "-c", " d", " e", " f", "+g", " h"]

        self.assertEqual([" b", "-c", " d", "   …", " f", "+g", " h"], questions.excerpt(change, 1))
        self.assertEqual(change, questions.excerpt(change, 2))


if __name__ == "__main__":
    unittest.main()
