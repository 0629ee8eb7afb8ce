"""Checks that an exercise's screens fit a terminal of 80x24, and show what the learner needs first.

screens_test.py uses it without any build, and prove.py with the real failures of wrong answers.
Each method returns a line for each problem.
"""
from __future__ import annotations

import os
import pathlib
import re
from collections.abc import Iterable
from unittest import mock

from learn.practice import claims
from learn.practice.course import Course, Exercise
from learn.practice.mine import Mine
from learn.practice.questions import Question
from learn.practice.session import Session
from learn.practice.terminal import Terminal
from learn.practice.traces import Difference
from learn.practice.verdicts import Verdict

_COLUMNS, _ROWS = 80, 24


class _Window(Terminal):
    """Keeps the rows that are visible after the last page was shown."""

    def __init__(self) -> None:
        super().__init__()
        self.is_interactive = self.can_clear = True
        self.has_colours = False
        self.place = "an evening, step 10 of 20"
        self.visible: list[str] = []

    def write(self, text: str) -> None:
        lines = text.rpartition("\x1b[2J")[2].expandtabs().split("\n")
        self.visible = [line[at:at + _COLUMNS] for line in lines
                        for at in range(0, len(line) or 1, _COLUMNS)][-_ROWS:]


def _squeezed(text: str) -> str:
    """Drops what rendering may add or remove: spaces, line ends and markup."""
    return re.sub(r"[\s`*]", "", text)


class ScreenCheck:
    """`home` is a scratch directory for the learner's files."""

    def __init__(self, course: Course, exercise: Exercise, home: pathlib.Path) -> None:
        self._exercise = exercise
        self._window = _Window()
        mine = Mine(home / "mine", course)
        mine.open(exercise)
        self._session = Session(course, mine, self._window, home, [exercise])
        self._session.can_watch = True  # The key w may take a further row.

    def task(self) -> list[str]:
        """The first screen has the task's paragraph. Each rule is whole on some screen."""
        exercise = self._exercise
        self._session.verdict = self._session.question = None
        return self._check("the task", [exercise.task], exercise.rules)

    def failure(self, name: str, verdict: Verdict, difference: Difference | None) -> list[str]:
        """The first screen has the test's story, and what the test has found. `name` names the
        answer that has failed."""
        assert verdict.failed
        failed, session = verdict.failed, self._session
        session.verdict, session.difference, session.question = verdict, difference, None
        if report := claims.broken_rule(failed.message):  # The simulated kernel has no story.
            needed = [line for line in report if not re.match(r" |The (last )?calls", line)]
        elif failed.test == "sim":
            needed = [failed.message]
        else:
            story = self._exercise.stories.get(failed.test, claims.claim(failed.test))
            needed = [story, session.pages.finding(self._exercise, failed)]
        return self._check(f"the failure of {name}", needed)

    def question(self, question: Question) -> list[str]:
        """The first screen has each changed line and each option, and after an answer the rule."""
        session = self._session
        session.verdict, session.question = Verdict("done"), question
        needed = [*(line for line in question.change if line[0] != " "), *question.symptoms]
        session.answer = 0
        problems = self._check("the question", needed)
        session.answer = question.right % len(question.symptoms) + 1
        return problems + self._check("the question's answer", [*needed, question.rule])

    def _check(self, what: str, first: Iterable[str], anywhere: Iterable[str] = ()) -> list[str]:
        """Turns all screens of the main page. The texts `first` must be on the first one."""
        screens: list[str] = []
        with mock.patch.dict(os.environ, COLUMNS=str(_COLUMNS), LINES=str(_ROWS)):
            self._session.show()
            while not screens or self._session.pager.at:
                screens.append(_squeezed("".join(self._window.visible)))
                self._session.press("\n")
        title = _squeezed(self._exercise.id + self._exercise.title)
        return [*(f"{what}: the title is not on screen {number}"
                  for number, screen in enumerate(screens, 1) if not screen.startswith(title)),
                *(f"{what}: the first screen lacks {text!r}"
                  for text in first if _squeezed(text) not in screens[0]),
                *(f"{what}: no screen has all of {text!r}" for text in anywhere
                  if not any(_squeezed(text) in screen for screen in screens))]
