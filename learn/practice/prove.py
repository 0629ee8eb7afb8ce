#!/usr/bin/env python3
"""Validates the exercises of a stage, by building and running answers as a learner would.

  prove.py [--quick | --released] KITS_DIRECTORY [ID ...]

1. The starting code compiles, and fails at least one of the exercise's tests.
2. The course's functions pass all tests. So does each other answer that is known to be
   right, and the solution of the last release.
3. The closing question has exactly one right answer.
4. The exercise's own tests catch each known mistake.
5. In a terminal of 80x24, the failure of the starting code and of each known mistake is
   explained on its first screen.
6. Some test catches each generated mutant of the course's functions, unless equal.md
   explains why the mutant is right too. Such a mutant has something removed or swapped.
   --quick skips this step.

--released is the short form that CI runs for each push. It takes only the released solutions that
differ from today's, and runs the suites that their exercises name.

KITS_DIRECTORY has the stage's kits (see kit.bzl), such as bazel-bin/stage6_election.
"""
import argparse
import functools
import pathlib
import sys
import tempfile
import time
from collections.abc import Iterable

if not __package__:  # It was started by its path.
    sys.path[0] = str(pathlib.Path(__file__).resolve().parents[2])

from learn.practice import functions, migrating, mistakes, released, surviving_mutants, traces
from learn.practice.course import Course, Exercise, Failure
from learn.practice.kits import BuildError, Kits, Workbench, load_kits
from learn.practice.regression import RegressionSuites
from learn.practice.screen_check import ScreenCheck
from learn.practice.verdicts import Checker
from learn.practice.written import with_functions

Bodies = dict[str, str]  # of an exercise's functions, by signature


def released_answers(course: Course, exercise: Exercise,
                     solutions: released.Solutions) -> dict[str, Bodies]:
    """Returns the exercise's solution in `solutions`, migrated as a learner's file is, by a
    label; {} if it is the current one, or if the release lacks the exercise."""
    def code(bodies: Bodies) -> str:
        return functions.code_of("\n".join(map("".join, bodies.items())))

    bodies = {migrating.migrated(signature): migrating.migrated(body)
              for signature, body in solutions.get(exercise.id, {}).items()}
    if not bodies or code(bodies) == code(course.bodies(exercise)):
        return {}
    return {"the released solution": bodies}


class Prover:
    """Validates one exercise. `directory` has the stage's kits."""

    def __init__(self, course: Course, exercise: Exercise, directory: pathlib.Path,
                 bench: Workbench, solutions: released.Solutions) -> None:
        self.course = course
        self.exercise = exercise
        self.released = released_answers(course, exercise, solutions)
        self.directory = directory
        self.checker = Checker(course, exercise, self._kits(exercise.id), bench)

    def _kits(self, name: str) -> Kits:
        return load_kits((self.directory / f"practice_{name}.json").resolve(), self.exercise.stage)

    @functools.cached_property
    def core(self) -> Kits:
        """The kits of the Raft core's tests and of the simulator."""
        return self._kits("core")

    def failing(self, bodies: Bodies, tests: Iterable[str]) -> dict[str, str]:
        """Builds the bodies, runs the tests, and returns the message of each test that fails."""
        checker = self.checker
        text = mistakes.file_with(self.exercise, bodies)
        # Prepare the text as a learner's file is prepared: it may come from the last release.
        text = with_functions(self.course, self.exercise, text,
                              self.exercise.functions)
        programs = checker.build(text, checker.work / "mine.cc")
        results = {test: checker.run_test(programs, test) for test in tests}
        return {test: failed.message for test, failed in results.items() if failed}

    def prove_released(self) -> list[str]:
        """Checks that the released solution compiles, and passes the exercise's suites. Returns a
        line for each failure."""
        problems = []
        for name, bodies in self.released.items():
            written = {functions.key_of(signature) for signature in bodies}
            problems += [f"{name}: lacks {signature}, so it would lose its tick"
                         for signature in self.exercise.functions
                         if functions.key_of(signature) not in written]
            try:
                failed = self.failing(bodies, self.exercise.tests)
            except BuildError as error:
                problems.append(f"{name}: does not compile: see "
                                f"docs/authoring.md#released-solutions\n{str(error)[:2000]}")
                continue
            other = None if failed else RegressionSuites(self.checker).run_suites()
            if other:
                failed = {other.test: other.message}
            problems += [f"{name}: fails {test}: {message[:300]}"
                         for test, message in failed.items()]
        return problems

    def prove_right(self, answers: dict[str, Bodies]) -> list[str]:
        """Checks that each answer passes the exercise's tests and the regression suites. Returns a
        line for each failure."""
        problems = []
        for name, bodies in answers.items():
            failed = self.failing(bodies, self.exercise.tests)
            other = None if failed else RegressionSuites(self.checker).check(self.core).failed
            if other:
                failed = {other.test: other.message}
            problems += [f"{name}: fails {test}: {message[:300]}"
                      for test, message in failed.items()]
        return problems

    def prove_screens(self) -> list[str]:
        """Checks the screens that the starting code and each known mistake lead to."""
        course, exercise, checker = self.course, self.exercise, self.checker
        answers = {"the starting code": course.start(exercise),
                   **{one.name: one.bodies for one in mistakes.of(course, exercise)}}
        screens = ScreenCheck(course, exercise, checker.work)
        problems = []
        for name, verdict in surviving_mutants.verdicts_on(checker, answers, self.core):
            if verdict.failed:
                difference = traces.compare(checker, verdict.failed) if exercise.is_drawn else None
                problems += screens.failure(name, verdict, difference)
        return problems

    def prove(self, is_quick: bool) -> list[str]:
        """Returns a line for each problem with the exercise; [] if it is valid."""
        course, exercise = self.course, self.exercise
        if exercise.is_whole_file:  # Its parts are validated as exercises of their own.
            return self.prove_right(self.released)
        failed = self.failing(course.start(exercise), exercise.tests)
        problems = [] if failed else ["passes at the start"]
        problems += self.prove_right({
            "the course's functions": course.bodies(exercise), **self.released,
            **{one.name: one.bodies for one
               in mistakes.answers(course, exercise, exercise.right)}})
        # The closing question's mistake must fail `question_test`, and pass the tests for the wrong
        # options.
        if exercise.impossible_symptoms:
            asked = mistakes.asked_about(course, exercise)
            failed = self.failing(asked.bodies,
                                  [exercise.question_test, *exercise.impossible_symptoms])
            if [*failed] != [exercise.question_test]:
                problems.append(f"the last question: {asked.name} breaks "
                             + ", ".join(failed))
        problems += self.prove_screens()
        return problems + surviving_mutants.find(self.checker, self.core, is_quick)


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kits", type=pathlib.Path)
    parser.add_argument("ids", nargs="*", metavar="ID")
    extent = parser.add_mutually_exclusive_group()
    extent.add_argument("--quick", action="store_true")
    extent.add_argument("--released", action="store_true")
    options = parser.parse_args()
    directory = options.kits.resolve()
    course = Course(pathlib.Path(__file__).resolve().parent.parent.parent)
    chosen = [one for one in course.exercises + course.whole_files
              if one.stage == directory.name
              and (not options.ids or one.id in options.ids)]
    solutions = released.solutions(course.root, released.LAST_RELEASE)
    if options.released:
        chosen = [one for one in chosen if released_answers(course, one, solutions)]
    failures = 0
    with tempfile.TemporaryDirectory() as scratch:
        bench = Workbench(course, pathlib.Path(scratch))
        # Sort by file, because the exercises of one file share a precompiled header.
        for exercise in sorted(chosen, key=lambda one: one.file):
            began = time.monotonic()
            try:
                prover = Prover(course, exercise, directory, bench, solutions)
                if options.released:  # It compiles too little to gain from a precompiled header.
                    problems = prover.prove_released()
                else:
                    bench.precompile(prover.checker.kits, exercise.file)
                    problems = prover.prove(options.quick)
            except (BuildError, Failure) as error:
                problems = [str(error)[:2000]]
            if problems:
                failures += 1
            print(f"{exercise.id}: {'BAD' if problems else 'ok'}, "
                  f"{time.monotonic() - began:.0f} s", flush=True)
            for line in problems:
                print(f"    {line}", flush=True)
    print(f"{len(chosen) - failures} tests passed, {failures} failed")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
