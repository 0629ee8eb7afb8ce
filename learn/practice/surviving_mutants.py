"""Mutation testing for an exercise: finds wrong answers that its tests don't catch.

It runs the exercise's known mistakes, and the mutants that mutants.py generates. A mutant
*survives* if it passes all that a learner's answer must pass. Then either a test is missing, or the
mutant is equivalent to the solution, and the exercise's equal.md must say why.
"""
from __future__ import annotations

import os
import pathlib
import re
from collections.abc import Iterator

from learn.practice import mistakes, mutants
from learn.practice.kits import BuildError, Kits
from learn.practice.regression import RegressionSuites
from learn.practice.verdicts import Checker, Verdict
from learn.practice.written import head_name

# This environment variable selects a mutant by its number; 0 selects the course's function.
_CHOSEN = "PRACTICE_MUTANT"
# Finds the number of a mutant that does not compile, in the compiler's output.
_NOT_COMPILED = re.compile(r"^mutant_(\d+):.*(?:error: (?!jump to case)|required from)", re.M)
# By number, from 1: a mutant's bodies by signature, and its description. Known mistakes are first.
Mutants = dict[int, tuple[dict[str, str], str]]


def find(checker: Checker, core: Kits | None = None, only_known: bool = False) -> list[str]:
    """Returns a line for each surviving mutant that equal.md does not excuse, and for each item of
    equal.md that excuses no survivor. `core` has the kits of the regression suites; without it,
    only the exercise's suites run. `only_known` skips the generated mutants."""
    # The solution's bodies, each on one line and without comments, as the mutants' are.
    bodies = [mutants.code_of(one.body) for one
              in checker.course.solution(checker.exercise).values()]
    # For each item of equal.md, the bodies that it excuses: one for each occurrence of `old`.
    reasons = {(why, old, new): {body[:at.start()] + new + body[at.end():]
                                 for body in bodies
                                 for at in re.finditer(re.escape(old), body)}
               for why, old, new in checker.exercise.equivalent_mutants}
    candidates, programs = _build(checker, only_known)
    found, used = [], set()
    try:
        for number, (changed, change) in candidates.items():
            os.environ[_CHOSEN] = str(number)
            if checker.run_tests(programs).state != "done":
                continue
            if number <= len(checker.exercise.wrong):
                found.append(f"passes the exercise's own tests: {change}")
                continue
            excuses = {one for one, equal in reasons.items() if equal & {*changed.values()}}
            used |= excuses
            if excuses:
                continue
            suites = RegressionSuites(checker)
            failure = suites.check(core).failed if core else suites.run_suites()
            if not failure:
                found.append(f"passes: {change}")
    finally:
        os.environ.pop(_CHOSEN, None)
    return found + [f"no mutant passes with {one}" for one in reasons
                    if one not in used and not only_known]


def verdicts_on(checker: Checker, answers: dict[str, dict[str, str]],
                core: Kits) -> Iterator[tuple[str, Verdict]]:
    """Yields each answer's name and verdict. `answers` has their bodies by name, and `core` is as
    for find(). Until the next one is yielded, the checker's programs run that answer."""
    candidates = {number: (bodies, name)
                  for number, (name, bodies) in enumerate(answers.items(), 1)}
    programs = checker.build(_source_with(checker, candidates), checker.work / "mutants.cc")
    try:
        for number, (_, name) in candidates.items():
            os.environ[_CHOSEN] = str(number)
            verdict = checker.run_tests(programs)
            yield name, verdict if verdict.failed else RegressionSuites(checker).check(core)
    finally:
        os.environ.pop(_CHOSEN, None)


def _build(checker: Checker, only_known: bool) -> tuple[Mutants, dict[str, pathlib.Path]]:
    """Builds all mutants into the same programs, which saves a compilation for each. Drops the
    generated mutants that don't compile. Returns the others, and the programs by suite."""
    course, exercise = checker.course, checker.exercise
    known = [(one.bodies, one.name)
             for one in mistakes.answers(course, exercise, exercise.wrong)]
    candidates = dict(enumerate([*known, *(() if only_known else mutants.of(course, exercise))], 1))
    while True:
        try:
            source = _source_with(checker, candidates)
            return candidates, checker.build(source, checker.work / "mutants.cc")
        except BuildError as error:
            invalid = set(map(int, _NOT_COMPILED.findall(str(error)))) & set(candidates)
            if not invalid or min(invalid) <= len(known):
                raise
            candidates = {number: mutant for number, mutant in candidates.items()
                          if number not in invalid}


def _source_with(checker: Checker, candidates: Mutants) -> str:
    """Returns a learner's file in which each function switches on the number of the mutant."""
    text = (f'#include "{head_name(checker.exercise.file)}"\nnamespace raft {{\n'
            f'static const int chosen = std::atoi(std::getenv("{_CHOSEN}"));\n')
    for name, shipped in checker.course.solution(checker.exercise).items():
        text += f"{name} {{\nswitch (chosen) {{\n"
        for number, (bodies, _) in candidates.items():
            if name in bodies:
                end = "return;" if name.startswith("void ") else "std::abort();"
                text += (f'case {number}: {{\n#line 1 "mutant_{number}"\n{bodies[name]}\n'
                         f"}} {end}\n")
        text += f'#line 1 "course"\ndefault: break;\n}}\n{shipped.body}}}\n'
    return text + "}\n"
