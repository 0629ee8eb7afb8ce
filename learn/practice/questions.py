"""The closing question of an exercise: what happens without this rule?

The learner sees a change that removes one rule from the course's function, and three symptoms, of
which one is now possible. A passing test would not prove a symptom impossible, so the exercise's
tests.md lists the impossible ones.
"""
from __future__ import annotations

import dataclasses
import difflib
import re

from learn.practice import mistakes, traces
from learn.practice.course import Course, Exercise, Shipped
from learn.practice.kits import BuildError
from learn.practice.verdicts import Checker, Failed


@dataclasses.dataclass(frozen=True)
class Question:
    change: list[str]  # a diff: each line begins with "-", "+" or a space
    rule: str  # the rule that the change removes
    symptoms: list[str]
    right: int  # the number of the possible symptom, from 1
    failed: Failed  # the test that the change fails
    difference: traces.Difference | None  # between that test's traces with and without the change


def options(exercise: Exercise) -> tuple[list[str], int]:
    """Returns the symptoms in the order of tests.md, and the right one's number, from 1."""
    return list(exercise.symptoms), exercise.symptoms.index(exercise.symptom) + 1


def change_of(course: Course, exercise: Exercise, mistake: mistakes.Mistake) -> list[str]:
    """Returns the diff from the course's functions to the mistake, with full context. Comments
    are removed, because they would give the answer away."""
    def code(name: str, body: str) -> list[str]:
        function = Shipped(comment="", signature=name, body=body).text  # as C++ source
        lines = re.sub("//.*", "", function).split("\n")
        return [line.rstrip() for line in lines if line.strip()]

    change = []
    for name, body in course.bodies(exercise).items():
        diff = difflib.unified_diff(code(name, body), code(name, mistake.bodies[name]), n=len(body))
        change += list(diff)[3:]  # without the two file names and the line "@@"
    return change


def excerpt(change: list[str], context: int) -> list[str]:
    """Returns a diff's changed lines, each with `context` lines before and after it. An ellipsis
    stands for the lines that are left out between them."""
    changed = [at for at, line in enumerate(change) if line[0] != " "]
    kept = [at for at in range(len(change)) if any(abs(at - one) <= context for one in changed)]
    lines = [change[kept[0]]]
    for before, at in zip(kept, kept[1:]):
        lines += [change[at]] if at == before + 1 else ["   \u2026", change[at]]
    return lines


def ask(checker: Checker, turn: int) -> Question | None:
    """Returns the exercise's question, or None if it has none. For a whole file, `turn` selects one
    of its exercises. Takes a second or two, because it builds and tests the mistake."""
    parts = checker.course.parts(checker.exercise)
    exercise = parts[turn % len(parts)]
    if not exercise.impossible_symptoms:
        return None
    mistake = mistakes.asked_about(checker.course, exercise)
    text = mistakes.file_with(exercise, mistake.bodies)
    try:
        programs = checker.build(text, checker.work / "question.cc")
    except BuildError:
        return None
    failed = checker.run_test(programs, exercise.question_test, checker.trace)
    if failed is None:
        return None
    difference = traces.compare(checker, failed) if exercise.is_drawn else None
    return Question(change_of(checker.course, exercise, mistake), mistake.rule,
                    *options(exercise), failed, difference)
