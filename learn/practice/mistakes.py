"""The known answers to an exercise: the course's functions with some code replaced.

Most are mistakes that break one rule. They come from the exercise's folder wrong/, and from the
mutants in tests/sim/mutants/mutants.bzl. The exercise's tests must catch them. Once the learner has
passed, the closing question (questions.py) asks about one of them. The answers in the folder right/
must pass.
"""
from __future__ import annotations

import dataclasses
from collections.abc import Sequence

from learn import bzl_tables
from learn.practice.course import Course, Exercise, Failure
from learn.practice.folders import Answer
from learn.practice.written import head_name


@dataclasses.dataclass(frozen=True)
class Mistake:
    """A known answer with its complete code. answers() also uses this class for right answers."""
    name: str
    rule: str  # the rule that the answer breaks
    bodies: dict[str, str]        # of the functions, by signature
    noticed_by: tuple[str, ...]  # the tests known to catch it, as "suite.case"


def of(course: Course, exercise: Exercise) -> list[Mistake]:
    """Returns the exercise's known mistakes: those in wrong/, and the mutants whose changes are all
    within the exercise's functions."""
    found = answers(course, exercise, exercise.wrong)
    files = exercise.file, course.path(exercise.stage, exercise.file).name
    for mutant in bzl_tables.mutants():
        if mutant.file in files and mutant.is_in(exercise.stage):
            bodies = _with_changes(mutant.changes, course.bodies(exercise))
            # A mutant is a valid answer if only tests that a right answer may fail catch it.
            is_allowed = mutant.killed_by and {*mutant.killed_by} <= {*exercise.not_required}
            if bodies and not is_allowed:
                found.append(Mistake(mutant.name, mutant.rule, bodies, tuple(mutant.killed_by)))
    return found


def asked_about(course: Course, exercise: Exercise) -> Mistake:
    """Returns the closing question's mistake: the first one that the exercise's question_test is
    known to catch, or else the first of all."""
    known = of(course, exercise)
    if not known:
        raise Failure(f"exercise {exercise.id} has no known mistake")
    return next((one for one in known if exercise.question_test in one.noticed_by), known[0])


def answers(course: Course, exercise: Exercise, known: Sequence[Answer]) -> list[Mistake]:
    """Applies an exercise's `wrong` or `right` answers to the course's functions."""
    found = []
    solution = course.bodies(exercise)
    for rule, changes, whole, _ in known:
        bodies = _with_changes(changes, solution | whole)
        if bodies is None or bodies.keys() != solution.keys():
            raise Failure(f"exercise {exercise.id}: its function has no code for "
                          f"\"{rule}\"")
        found.append(Mistake(rule, rule, bodies, ()))
    return found


def file_with(exercise: Exercise, bodies: dict[str, str]) -> str:
    """Returns the text of a learner's file that has these function bodies, by signature."""
    written = "\n".join(f"{name} {{\n{body}}}\n" for name, body in bodies.items())
    return (f'#include "{head_name(exercise.file)}"\n\nnamespace raft {{\n\n'
            f"{written}\n}}  // namespace raft\n")


def _with_changes(changes: Sequence[tuple[str, str]],
             bodies: dict[str, str]) -> dict[str, str] | None:
    """Applies the (find, replace) pairs to the bodies. Returns None if no body has some `find`."""
    changed = dict(bodies)
    for find, replace in changes:
        name = next((one for one, body in changed.items() if find in body), None)
        if name is None:
            return None
        changed[name] = changed[name].replace(find, replace)
    return changed
