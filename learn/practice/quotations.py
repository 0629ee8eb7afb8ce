"""Finds each place where an exercise or an experiment quotes code that the course no longer has.

    python3 -m learn.practice.quotations

prints them all, each with its file and line. The exit status is 1 if there are any.
"""
import pathlib
import sys
from collections.abc import Iterator

from learn.practice import breaking, claims, experiments, functions, mistakes, mutants
from learn.practice.course import TABLE, Course, Exercise, Failure


def _where(course: Course, file: pathlib.Path, quotation: str) -> str:
    """Returns FILE:LINE of the quotation's first line, or of the file's if it is not found."""
    first = quotation.strip().partition("\n")[0]
    lines = file.read_text("utf-8").split("\n")
    number = next((number for number, line in enumerate(lines, 1) if first in line), 1)
    return f"{file.relative_to(course.root)}:{number}"


def in_exercise(course: Course, exercise: Exercise, folder: pathlib.Path) -> Iterator[str]:
    """Yields a complaint for each stale quotation in the exercise's folder."""
    tests = *exercise.tests, exercise.question_test, *exercise.impossible_symptoms
    for test in dict.fromkeys(tests):
        if claims.source(course.root, test) is None:
            yield f"{_where(course, folder / 'tests.md', test)}: there is no test {test}"

    source = course.path(exercise.stage, exercise.file)
    shipped = course.shipped(exercise.stage, exercise.file) if source.exists() else {}
    missing = [name for name in exercise.functions if name not in shipped]
    for name in missing:
        where = _where(course, folder / "start.cc", functions.name_of(name) + "(")
        yield f"{where}: {source.relative_to(course.root)} has no function {name}"
    if not missing:
        yield from _in_answers(course, exercise, folder)


def _in_answers(course: Course, exercise: Exercise, folder: pathlib.Path) -> Iterator[str]:
    """Checks wrong/, right/ and equal.md. REQUIRES: the course has the exercise's functions."""
    solution = "".join(course.bodies(exercise).values())
    for answer in *exercise.wrong, *exercise.right:
        try:
            mistakes.answers(course, exercise, [answer])
        except Failure:
            stale = [old for old, _ in answer.changes if old not in solution]
            for old in stale or [""]:
                yield f"{_where(course, answer.file, old)}: this no longer fits the solution"
    for _, old, _ in exercise.equivalent_mutants:
        if old not in mutants.code_of(solution):
            yield f"{_where(course, folder / 'equal.md', old)}: the solution has no `{old}`"


def _in_experiments(course: Course) -> Iterator[str]:
    table = pathlib.Path(experiments.__file__).resolve()
    for experiment in experiments.EXPERIMENTS:
        try:
            breaking.changed_files(course, experiment.changes)
        except (Failure, OSError) as problem:
            where = _where(course, table, f'name="{experiment.name}"')
            yield f"{where}: {problem}"


def in_course(course: Course) -> Iterator[str]:
    """Yields a complaint for each stale quotation of all exercises and experiments."""
    for exercise in course.exercises:
        yield from in_exercise(course, exercise, TABLE.parent / "exercises" / exercise.id)
    yield from _in_experiments(course)


def main() -> int:
    complaints = list(in_course(Course(pathlib.Path(__file__).resolve().parents[2])))
    for complaint in complaints:
        print(complaint)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
