#!/usr/bin/env python3
"""Is each exercise one? Builds and runs what a learner would.

  prove.py [--quick] KITS_DIRECTORY [ID ...]

1. At its start an exercise compiles, and one of its tests fails.
2. With the course's functions in the learner's file, all its tests pass. So they
   do with each other answer that is known to be right, and with what a learner
   has written with an earlier release.
3. The last question has one right answer.
4. The exercise's own tests notice each known mistake.
5. Some test notices whatever is left out of the course's functions, or exchanged.
   What none does is as right, and equal.md says why. --quick leaves this out.

KITS_DIRECTORY has the kits of a stage, as bazel-bin/stage6_election.
"""
import argparse
import collections
import pathlib
import sys
import tempfile
import time
from collections.abc import Iterable

if not __package__:  # It was started by its path.
    sys.path[0] = str(pathlib.Path(__file__).resolve().parents[2])

from learn.practice import functions, mistakes, released, unnoticed
from learn.practice.course import Course, Exercise, Failure
from learn.practice.kits import BuildError, Workbench, load_kits
from learn.practice.rest import Rest
from learn.practice.verdicts import Checker
from learn.practice.written import with_functions

Bodies = dict[str, str]  # of an exercise's functions, by signature


class Prover:
    def __init__(self, course: Course, exercise: Exercise, directory: pathlib.Path,
                 bench: Workbench, earlier: dict[str, released.Solutions]) -> None:
        self.course = course
        self.exercise = exercise
        self.earlier = earlier  # what releases had as solutions
        kits, self.core = (
            load_kits((directory / f"practice_{name}.json").resolve(), exercise.stage)
            for name in (exercise.id, "core"))
        self.checker = Checker(course, exercise, kits, bench)

    def failing(self, bodies: Bodies, tests: Iterable[str]) -> dict[str, str]:
        """What each of the tests says that fails with these functions."""
        checker = self.checker
        text = mistakes.file_with(self.exercise, bodies)
        # As a learner's: what the course had earlier has today's name.
        text = with_functions(self.course, self.exercise, text,
                              self.exercise.functions)
        programs = checker.build(text, checker.work / "mine.cc")
        return {test: failed.said for test in tests
                if (failed := checker.run_test(programs, test))}

    def released_answers(self) -> dict[str, Bodies]:
        """Those that differ from today's solution."""
        def code(bodies: Bodies) -> str:
            return functions.code_of("\n".join(map("".join, bodies.items())))

        known = {code(self.course.bodies(self.exercise))}
        found = {}
        for release, solutions in self.earlier.items():
            bodies = solutions.get(self.exercise.id, {})
            if bodies and code(bodies) not in known:
                known.add(code(bodies))
                found[f"the solution of {release}"] = bodies
        return found

    def prove_right(self, answers: dict[str, Bodies]) -> list[str]:
        """What fails of that which must pass, with all that "Done" needs."""
        wrong = []
        for name, bodies in answers.items():
            failed = self.failing(bodies, self.exercise.tests)
            if not failed and (other := Rest(self.checker).check(self.core).failed):
                failed = {other.test: other.said}
            wrong += [f"{name}: fails {test}: {said[:300]}"
                      for test, said in failed.items()]
        return wrong

    def prove(self, is_quick: bool) -> list[str]:
        """What is wrong."""
        course, exercise = self.course, self.exercise
        if exercise.is_whole_file:  # its parts are proved
            return self.prove_right(self.released_answers())
        failed = self.failing(course.start(exercise), exercise.tests)
        wrong = [] if failed else ["passes at the start"]
        wrong += self.prove_right({
            "the course's functions": course.bodies(exercise), **self.released_answers(),
            **{one.name: one.bodies for one
               in mistakes.answers(course, exercise, exercise.right)}})
        if exercise.stay_true:
            asked = mistakes.asked_about(course, exercise)
            failed = self.failing(asked.bodies, [exercise.about, *exercise.stay_true])
            if [*failed] != [exercise.about]:
                wrong.append(f"the last question: {asked.name} breaks "
                             + ", ".join(failed))
        return wrong + unnoticed.find(self.checker, self.core, is_quick)


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kits", type=pathlib.Path)
    parser.add_argument("ids", nargs="*", metavar="ID")
    parser.add_argument("--quick", action="store_true")
    options = parser.parse_args()
    directory = options.kits.resolve()
    course = Course(pathlib.Path(__file__).resolve().parent.parent.parent)
    chosen = [one for one in course.exercises + course.whole_files
              if one.stage == directory.name
              and (not options.ids or one.id in options.ids)]
    earlier = {release: released.solutions(course.root, release)
               for release in released.RELEASES}
    for release, solutions in earlier.items():
        if not solutions:
            print(f"not checked: this clone does not have the release {release}")
    count: collections.Counter[bool] = collections.Counter()
    with tempfile.TemporaryDirectory() as scratch:
        bench = Workbench(course, pathlib.Path(scratch))
        # Those of a file together: they share a precompiled header.
        for exercise in sorted(chosen, key=lambda one: one.file):
            began = time.monotonic()
            try:
                prover = Prover(course, exercise, directory, bench, earlier)
                bench.precompile(prover.checker.kits, exercise.file)
                wrong = prover.prove(options.quick)
            except (BuildError, Failure) as error:
                wrong = [str(error)[:2000]]
            count[not wrong] += 1
            print(f"{exercise.id}: {'BAD' if wrong else 'ok'}, "
                  f"{time.monotonic() - began:.0f} s", flush=True)
            for line in wrong:
                print(f"    {line}", flush=True)
    print(f"{count[True]} tests passed, {count[False]} failed")
    return 1 if count[False] else 0


if __name__ == "__main__":
    sys.exit(main())
