"""One question after an exercise is done: what happens without this rule?

The learner sees the course's function, with one rule gone, and three claims. One
of them is no longer true. That a test passes would not make its claim true, so
exercises.bzl says which claims stay so.
"""
import dataclasses
import random
import re

from learn.practice import mistakes, tapes
from learn.practice.course import Shipped
from learn.practice.kits import BuildError
from learn.practice.verdicts import Checker, Failed


@dataclasses.dataclass(frozen=True)
class Question:
    text: str                 # of the function that lacks a rule
    rule: str
    tests: tuple[str, ...]    # their claims are offered
    failed: Failed            # the one that is no longer true
    difference: tapes.Difference | None

    @property
    def right(self) -> int:
        """The place of the right answer, from 1."""
        return self.tests.index(self.failed.test) + 1


def without_comments(text: str) -> str:
    """They would say which rule is gone."""
    lines = re.sub("//.*", "", text).split("\n")
    return "\n".join(line.rstrip() for line in lines if line.strip())


def ask(checker: Checker, turn: int) -> Question | None:
    """The exercise's question, if it has one; of a whole file, that of one of its
    exercises. Takes a second or two: it builds and runs the function that lacks
    the rule."""
    parts = checker.course.parts(checker.exercise)
    exercise = parts[turn % len(parts)]
    if not exercise.stay_true:
        return None
    mistake = mistakes.asked_about(checker.course, exercise)
    text = mistakes.file_with(exercise, mistake.bodies)
    try:
        programs = checker.build(text, checker.work / "question.cc")
    except BuildError:
        return None
    failed = checker.run_test(programs, exercise.about, checker.tape)
    if failed is None:
        return None
    difference = tapes.compare(checker, failed) if exercise.is_drawn else None
    offered = [exercise.about, *exercise.stay_true]
    random.Random(mistake.name).shuffle(offered)
    solution = checker.course.bodies(exercise)
    changed = [Shipped("", name, body) for name, body in mistake.bodies.items()
               if body != solution[name]]
    return Question("\n".join(without_comments(one.text) for one in changed),
                    mistake.rule, tuple(offered), failed, difference)
