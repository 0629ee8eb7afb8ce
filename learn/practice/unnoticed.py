"""Can the tests of an exercise fail? Runs answers that have one mistake: those that are
known, and those of mutants.py.

One that passes all that a learner's answer must pass is as right as the course's, and
the exercise's equal.md says why; or a claim has no test.
"""
import os
import pathlib
import re

from learn.practice import mistakes, mutants
from learn.practice.kits import BuildError, Kits
from learn.practice.rest import Rest
from learn.practice.verdicts import Checker
from learn.practice.written import head_name

_CHOSEN = "PRACTICE_MUTANT"  # its number in the program; 0 is the course's function
_NOT_COMPILED = re.compile(r"^mutant_(\d+):.*(?:error: (?!jump to case)|required from)", re.M)
# By number: bodies, by the function's signature, and what is wrong.
Wrong = dict[int, tuple[dict[str, str], str]]


def find(checker: Checker, core: Kits | None = None, only_known: bool = False) -> list[str]:
    """The mutants that pass without a reason, and the reasons that none needs. Without
    the core, its tests are left out."""
    bodies = [mutants.code_of(one.body) for one
              in checker.course.solution(checker.exercise).values()]
    # A reason is about one place in the function, or about all that look so.
    reasons = {(why, old, new): {body[:at.start()] + new + body[at.end():]
                                 for body in bodies
                                 for at in re.finditer(re.escape(old), body)}
               for why, old, new in checker.exercise.equal}
    made, programs = _build(checker, only_known)
    found, used = [], set()
    try:
        for number, (changed, change) in made.items():
            os.environ[_CHOSEN] = str(number)
            if checker.run_tests(programs).state != "done":
                continue
            if number <= len(checker.exercise.wrong):
                found.append(f"passes the exercise's own tests: {change}")
                continue
            excuses = {one for one, equal in reasons.items() if equal & {*changed.values()}}
            used |= excuses
            rest = Rest(checker)
            if not excuses and not (rest.check(core).failed if core else rest.run_suites()):
                found.append(f"passes: {change}")
    finally:
        os.environ.pop(_CHOSEN, None)
    return found + [f"no mutant passes with {one}" for one in reasons
                    if one not in used and not only_known]


def _build(checker: Checker, only_known: bool) -> tuple[Wrong, dict[str, pathlib.Path]]:
    """Those that compile, all in one program: so none costs a compilation."""
    course, exercise = checker.course, checker.exercise
    known = [(one.bodies, one.name)
             for one in mistakes.answers(course, exercise, exercise.wrong)]
    made = dict(enumerate([*known, *(() if only_known else mutants.of(course, exercise))], 1))
    while True:
        try:
            return made, checker.build(_text(checker, made), checker.work / "mutants.cc")
        except BuildError as error:
            wrong = set(map(int, _NOT_COMPILED.findall(str(error)))) & set(made)
            if not wrong or min(wrong) <= len(known):
                raise
            made = {number: one for number, one in made.items() if number not in wrong}


def _text(checker: Checker, made: Wrong) -> str:
    text = (f'#include "{head_name(checker.exercise.file)}"\nnamespace raft {{\n'
            f'static const int chosen = std::atoi(std::getenv("{_CHOSEN}"));\n')
    for name, shipped in checker.course.solution(checker.exercise).items():
        text += f"{name} {{\nswitch (chosen) {{\n"
        for number, (bodies, _) in made.items():
            if name in bodies:
                end = "return;" if name.startswith("void ") else "std::abort();"
                text += (f'case {number}: {{\n#line 1 "mutant_{number}"\n{bodies[name]}\n'
                         f"}} {end}\n")
        text += f'#line 1 "course"\ndefault: break;\n}}\n{shipped.body}}}\n'
    return text + "}\n"
