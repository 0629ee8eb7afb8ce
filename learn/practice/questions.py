"""One question after an exercise is done: what happens without this rule?

The learner sees a change that removes one rule from the course's function, and three
symptoms. One of them can show now. That a test passes would not rule a symptom out, so
the exercise's tests.md says which ones never show.
"""
import dataclasses
import difflib
import random
import re

from learn.practice import mistakes, tapes
from learn.practice.course import Course, Exercise, Shipped
from learn.practice.kits import BuildError
from learn.practice.verdicts import Checker, Failed


@dataclasses.dataclass(frozen=True)
class Question:
    change: list[str]         # the function's lines, each after a "-", a "+" or a space
    rule: str
    symptoms: list[str]
    right: int                # the place of the one that can show, from 1
    failed: Failed            # the test that shows it
    difference: tapes.Difference | None


def options(exercise: Exercise) -> tuple[list[str], int]:
    """The symptoms, always in the same order, and the place of the right one."""
    symptoms = [exercise.without, *exercise.stay_true.values()]
    random.Random(exercise.task).shuffle(symptoms)
    return symptoms, symptoms.index(exercise.without) + 1


def change_of(course: Course, exercise: Exercise, mistake: mistakes.Mistake) -> list[str]:
    """Without the comments: they would give the answer."""
    def code(name: str, body: str) -> list[str]:
        lines = re.sub("//.*", "", Shipped("", name, body).text).split("\n")
        return [line.rstrip() for line in lines if line.strip()]

    return [line for name, body in course.bodies(exercise).items()
            for line in [*difflib.unified_diff(
                code(name, body), code(name, mistake.bodies[name]), n=len(body))][3:]]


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
    return Question(change_of(checker.course, exercise, mistake), mistake.rule,
                    *options(exercise), failed, difference)
