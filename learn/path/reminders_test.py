#!/usr/bin/env python3
"""Tests that a learner who leaves an exercise during its check hears what has become of it.

Only the builds and the test programs are fakes. A *learner* is a generator: it yields a text to
wait for, and the key to press then, or "" for none.
"""
import concurrent.futures
import os
import pathlib
import queue
import tempfile
import time
import unittest
from unittest import mock

from learn.path import site
from learn.path.walk import Walk
from learn.practice import checking, limits, mistakes
from learn.practice.mine import Mine, write_atomically
from learn.practice.terminal import Terminal
from learn.practice.verdicts import Failed, Verdict

STEPS = {step.id: step for step in site.path()}
EXERCISE = site.COURSE.get("4.1")
FAILURE = Verdict("failed", failed=Failed("sim", "seed 7 loses a write", None, (), None))
HAS_FAILED = "Exercise 4.1 is not done: it has failed"
IS_UNFINISHED = "Exercise 4.1 is not done: its check has not finished"


class Window(Terminal):
    def __init__(self, learner):
        super().__init__()
        self.is_interactive = self.can_clear = True
        self.output = ""  # since the last key
        self._learner, self._awaited = learner, None
        self._deadline = time.monotonic() + 120

    def __enter__(self):
        return self

    def write(self, text):
        self.output += text

    def key(self, seconds, offered):
        text, key = self._awaited = self._awaited or next(self._learner)
        if text not in " ".join(self.output.split()):
            assert time.monotonic() < self._deadline, f"no {text!r} in {self.output!r}"
            time.sleep(0.01)
            return ""
        self._awaited = None
        if key:
            self.output = ""
        return key


class RemindersTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, COLUMNS="80", LINES="24"))
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.mine = Mine(self.home / "mine", site.COURSE)
        self.mine.prepare()
        self.late_verdicts = queue.SimpleQueue()
        self.enterContext(mock.patch.multiple(
            checking, editor=mock.Mock(), traces=mock.Mock(compare=lambda *_: None),
            questions=mock.Mock(ask=lambda *_: None),
            Checker=lambda _, exercise, *__: mock.Mock(
                written=self.mine.text_of(exercise), check=lambda _: Verdict("done")),
            RegressionSuites=lambda _: mock.Mock(check=self.run_remaining_tests)))

    def run_remaining_tests(self, *_):
        while self.late_verdicts.empty():
            limits.watch()
            time.sleep(0.01)
        return self.late_verdicts.get()

    def end_check(self, verdict):
        self.late_verdicts.put(verdict)
        while not self.session.check.is_over:
            time.sleep(0.01)

    def solve(self, exercise=EXERCISE):
        write_atomically(self.mine.file(exercise),
                         mistakes.file_with(exercise, site.COURSE.bodies(exercise)).encode())
        yield "You need not wait", "n"

    def practice(self, names, learner):
        """Leads the learner through these steps, and returns the output after the last key."""
        window, steps = Window(iter(learner)), [STEPS[name] for name in names.split()]
        walk = Walk(self.mine, window, self.home, steps)
        built = concurrent.futures.Future()
        built.set_result(None)
        self.session = walk.session
        self.session.playground = None
        self.session.builds = mock.Mock(course=site.COURSE, exercise=lambda _: built,
                                        core=lambda _: built)
        walk.run(steps[0])
        return window.output

    def test_a_failure_is_told_in_the_current_step_and_before_the_next_and_can_be_opened(self):
        def learner(key):
            yield from self.solve()
            self.end_check(FAILURE)
            yield "q quit", key
            yield HAS_FAILED, "n"
            yield HAS_FAILED, "\n"
            yield "seed 7 loses a write", "n"
            yield "Quiz", "q"

        for name, key in ("7.1", ""), ("nagle", ""), ("chapter-4a", "\n"):
            self.assertNotIn("4.1", self.practice(f"4.1 {name} quiz", learner(key)))

    def test_each_end_and_each_start_repeats_a_failure_until_its_verdict_was_seen(self):
        def leaves():
            yield from self.solve()
            self.end_check(FAILURE)
            yield "Quiz", "q"

        def returns():
            yield HAS_FAILED, "\n"
            yield "so wait for them", ""
            self.end_check(FAILURE)
            yield "seed 7 loses a write", "q"

        self.assertIn(HAS_FAILED, self.practice("4.1 quiz", leaves()))
        self.assertIn(HAS_FAILED, self.practice(
            "quiz nagle", [(HAS_FAILED, "n"), ("Quiz", "n"), ("Experiment", "q")]))
        self.assertNotIn("4.1", self.practice("quiz", returns()))
        self.assertNotIn("4.1", self.practice("quiz", [("Quiz", "q")]))

    def test_a_learner_who_quits_during_the_check_is_told_then_and_at_the_next_start(self):
        def learner():
            yield from self.solve()
            yield "Quiz", "q"

        self.assertIn(IS_UNFINISHED, self.practice("4.1 quiz", learner()))
        self.assertIn(IS_UNFINISHED, self.practice("quiz", [(IS_UNFINISHED, "q")]))

    def test_a_check_that_the_save_of_another_exercise_stops_is_told_before_the_next_step(self):
        def learner():
            yield from self.solve()
            yield from self.solve(site.COURSE.get("7.1"))
            yield IS_UNFINISHED, "q"

        self.assertIn(IS_UNFINISHED, self.practice("4.1 7.1 quiz", learner()))

    def test_a_save_just_before_leaving_is_not_taken_for_checked(self):
        def learner():
            next(self.solve())
            yield "4.1", "q"

        self.assertIn(IS_UNFINISHED, self.practice("4.1", learner()))

    def test_a_check_that_passes_interrupts_nothing(self):
        def learner():
            yield from self.solve()
            self.end_check(Verdict("done"))
            yield "Quiz", "n"
            yield "Experiment", "q"

        self.assertNotIn("4.1", self.practice("4.1 quiz nagle", learner()))


if __name__ == "__main__":
    unittest.main()
