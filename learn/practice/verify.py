"""./practice verify: checks many exercises and prints a table, for teachers and for CI."""
import argparse
import dataclasses
import pathlib
import re
import sys

from learn import junit
from learn.practice import claims, functions, limits
from learn.practice.course import Course, Exercise, Failure
from learn.practice.kits import Bazel, BuildError, Workbench
from learn.practice.mine import Mine, Source
from learn.practice.progress import Progress
from learn.practice.regression import RegressionSuites
from learn.practice.unseen import UnseenVerdicts
from learn.practice.verdicts import Checker, Verdict
from learn.practice.written import find_in

# The table's text for each state of a Verdict.
_STATE_LABELS = {"missing": "not begun", "unwritten": "not written", "done": "done",
          "compiler": "does not compile", "failed": "wrong",
          "broken": "can't be checked"}


def verify(course: Course, mine: Mine, arguments: list[str],
           directory: pathlib.Path) -> int:
    """Checks the exercises that `arguments` select, without interaction. The JUnit file's path is
    relative to `directory`. Returns the exit status: 0 if all are done."""
    parser = argparse.ArgumentParser(
        prog="./practice verify",
        description="Checks exercises. The exit status is 0 if all are done.")
    parser.add_argument("exercises", nargs="*", default=["all"], metavar="WHICH",
                        help="6.4, 3.1-3.12, 6, or all")
    parser.add_argument("--junit", metavar="FILE",
                        help="also write the results as JUnit XML")
    options = parser.parse_args(arguments)
    chosen = [one for text in options.exercises for one in course.pick(text)]
    path = directory / options.junit if options.junit else None
    if path and not path.parent.is_dir():
        raise Failure(f"there is no directory {path.parent}")
    if not any(mine.path.glob("stage*")):
        # An unpacked ZIP file may have put the stages into a subfolder.
        if nested := next(mine.path.glob("[!.]*/**/stage*"), None):
            raise Failure(f"the work is in {nested.parent}: move all of that to {mine.path}")
    bazel, bench = Bazel(course.root), Workbench(course, mine.build)
    table = junit.Verdicts(path, "practice") if path else None
    done = 0
    chosen = list(dict.fromkeys(chosen))
    for exercise in chosen:
        verdict = _verdict(course, mine, exercise, bazel, bench)
        done += verdict.state == "done"
        reason = _reason(exercise, verdict)
        print(f"{exercise.id:5} {_STATE_LABELS[verdict.state]:17} {exercise.title}"
              + (f": {reason}" if reason else ""), flush=True)
        if table and verdict.state == "done":
            table.add(exercise.stage, f"{exercise.id} {exercise.title}", report="")
        elif table:
            details = verdict.failed.message if verdict.failed else verdict.message
            # XML forbids control characters.
            table.add(exercise.stage, f"{exercise.id} {exercise.title}", limits.plain(details),
                      f"{_STATE_LABELS[verdict.state]}{': ' if reason else ''}{reason}")
    if table:
        table.write()
    stages = {one.stage for one in chosen}
    if done < len(chosen) and (warning := course.warning_if_changed(*stages)):
        print(warning, file=sys.stderr)
    print(f"{done} of {len(chosen)} done")
    return 0 if done == len(chosen) else 1


def _verdict(course: Course, mine: Mine, exercise: Exercise, bazel: Bazel,
             bench: Workbench) -> Verdict:
    """Checks the exercise as a save does, with the same effect on the learner's progress. Builds
    nothing for an exercise that was never begun."""
    file = mine.file(exercise)
    try:
        text = Source.read(file).text if file.exists() else ""
        present = find_in(text, exercise)
        # An unfinished function is there, but unbalanced brackets hide it from find_in().
        if not all(name in present or functions.is_unfinished(text, name)
                   for name in exercise.functions):
            return Verdict("missing")
        checker = Checker(course, exercise,
                          bazel.build(exercise.stage, exercise.id), bench)
        with bench.locked():
            verdict = checker.check(file)
        if verdict.state == "done":
            core = bazel.build(exercise.stage, "core")
            with bench.locked():
                verdict = dataclasses.replace(RegressionSuites(checker).check(core),
                                              unjudged=verdict.unjudged)
        if verdict.state == "done":
            Progress(mine).mark_done(exercise, checker.written)
        elif verdict.state == "failed":
            Progress(mine).mark_wrong(exercise, checker.written)
        UnseenVerdicts(mine).forget(exercise)
        return verdict
    except (BuildError, Failure) as problem:
        return Verdict("broken", message=str(problem))


def _reason(exercise: Exercise, verdict: Verdict) -> str:
    """Returns a one-line explanation of the verdict for the table, or ""."""
    if verdict.state == "failed" and verdict.failed:
        if verdict.failed.test == "sim":
            return "the simulator finds a bug"
        # Only a test of socket code has such a report. Its last line explains the failure.
        report = claims.broken_rule(verdict.failed.message)
        claim = exercise.claim(verdict.failed.test)
        return report[-1] if report else f"a test fails, which expects this: {claim}"
    if verdict.state in ("compiler", "broken"):
        return re.sub(".*error: ", "", claims.errors(verdict.message)[0],
                      flags=re.IGNORECASE)
    return next((f"on real sockets only. {why}" for why in verdict.unjudged.values()), "")
