"""Answers that we know: an exercise's functions with some code replaced.

Most lack one rule. They are the mutants of tests/sim/mutants.bzl, and an exercise's
folder wrong/. Its tests must notice them, and a learner who has done it is asked what
one of them does. Those in its folder right/ must pass.
"""
import dataclasses
from collections.abc import Sequence
from typing import Any

from learn.practice.course import Course, Exercise, Failure
from learn.practice.folders import Answer
from learn.practice.written import head_name


@dataclasses.dataclass(frozen=True)
class Mistake:
    name: str
    rule: str                     # that is gone
    bodies: dict[str, str]        # of the functions, by signature
    noticed_by: tuple[str, ...]   # tests, as "suite.case"


def of(course: Course, exercise: Exercise) -> list[Mistake]:
    """Those whose rule stands in one of the exercise's functions."""
    found = answers(course, exercise, exercise.wrong)
    table: dict[str, Any] = {}
    exec((course.root / "tests/sim/mutants.bzl").read_text(encoding="utf-8"), table)
    stage = int(exercise.id.split(".")[0])
    files = exercise.file, course.path(exercise.stage, exercise.file).name
    for mutant in table["MUTANTS"]:
        if mutant["file"] in files and mutant["since"] <= stage <= mutant["until"]:
            bodies = _without(mutant["changes"], course.bodies(exercise))
            # If only tests that are not required notice it, it is just another way.
            is_allowed = mutant["killed_by"] and {*mutant["killed_by"]} <= {*exercise.one_way}
            if bodies and not is_allowed:
                found.append(Mistake(mutant["name"], mutant["rule"], bodies,
                                     tuple(mutant["killed_by"])))
    return found


def asked_about(course: Course, exercise: Exercise) -> Mistake:
    """One by which the claim that the exercise is about is no longer true."""
    known = of(course, exercise)
    if not known:
        raise Failure(f"exercise {exercise.id} has no known mistake")
    return next((one for one in known if exercise.about in one.noticed_by), known[0])


def answers(course: Course, exercise: Exercise, known: Sequence[Answer]) -> list[Mistake]:
    """An exercise's `wrong` or `right`, with all of their code."""
    found = []
    solution = course.bodies(exercise)
    for rule, changes, whole in known:
        bodies = _without(changes, solution | whole)
        if bodies is None or bodies.keys() != solution.keys():
            raise Failure(f"exercise {exercise.id}: its function has no code for "
                          f"\"{rule}\"")
        found.append(Mistake(rule, rule, bodies, ()))
    return found


def file_with(exercise: Exercise, bodies: dict[str, str]) -> str:
    """A learner's file that has these functions."""
    written = "\n".join(f"{name} {{\n{body}}}\n" for name, body in bodies.items())
    return (f'#include "{head_name(exercise.file)}"\n\nnamespace raft {{\n\n'
            f"{written}\n}}  // namespace raft\n")


def _without(changes: Sequence[tuple[str, str]],
             bodies: dict[str, str]) -> dict[str, str] | None:
    """The bodies without the rule; nothing if a part of it is elsewhere."""
    changed = dict(bodies)
    for find, replace in changes:
        name = next((one for one, body in changed.items() if find in body), None)
        if name is None:
            return None
        changed[name] = changed[name].replace(find, replace)
    return changed
