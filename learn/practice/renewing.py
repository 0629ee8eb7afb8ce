"""Brings the tasks and the starting code in a learner's files up to date.

An exercise's task is a comment above its function. The comment and the function are each replaced
only if they are still as a release wrote them, so nothing that the learner wrote is lost.
released_starts.txt has the digests of the texts that a stored file may have, by exercise. After a
release, add those of its texts:

    python3 -m learn.practice.renewing
"""
import functools
import hashlib
import pathlib
import re

from learn.practice import released, written
from learn.practice.course import Course, Exercise
from learn.practice.functions import Function
from learn.practice.mine import Mine, Source, comment_above

_DIGESTS = pathlib.Path(__file__).with_name("released_starts.txt")
_COMMENT = re.compile(r"(?:^//.*\n)+\Z", re.MULTILINE)


def renew(mine: Mine) -> None:
    """Updates each untouched task and each untouched function in the learner's files."""
    digests = _read_digests()
    for exercise in mine.course.exercises:
        if exercise.id in digests and mine.text(exercise):
            mine.change(exercise, "is renewed",
                        functools.partial(_renewed, mine.course, exercise, digests[exercise.id]))


def _read_digests() -> dict[str, set[str]]:
    rows = (line.split() for line in _DIGESTS.read_text(encoding="ascii").splitlines())
    return {number: set(rest) for number, *rest in rows}


def _renewed(course: Course, exercise: Exercise, digests: set[str], source: Source) -> str:
    """Returns the file's text with the exercise updated. `digests` identify its released texts."""
    text = source.text
    found = written.find_in(text, exercise)
    for name, function in sorted(found.items(), key=lambda one: -one[1].start):
        comment, code = _parts_of(text, function)
        # A task begins with the exercise's id. Without it, the function came from an exercise for
        # a whole file, such as 3.all, which gives no starting code. So it stays blank.
        if not comment.startswith(f"// {exercise.id} "):
            continue
        before = text[:function.start - len(comment)]
        if _digest(comment) in digests:
            comment = comment_above(course, exercise, name).replace("\n", source.newline)
        if _digest(code) in digests:
            code = f"{name} {{\n{course.start(exercise)[name]}}}".replace("\n", source.newline)
        text = before + comment + code + text[function.end:]
    return text


def _parts_of(text: str, function: Function) -> tuple[str, str]:
    """Returns the comment directly above the function, and the function's own text."""
    comment = _COMMENT.search(text[:function.start])
    return comment[0] if comment else "", text[function.start:function.end]


def _digest(text: str) -> str:
    """Hashes the text without whitespace, which an editor may have changed."""
    return hashlib.sha256("".join(text.split()).encode("utf-8", "replace")).hexdigest()[:10]


def main() -> None:
    """Adds the digests of the last release's texts to released_starts.txt."""
    course = Course(pathlib.Path(__file__).resolve().parents[2])
    if not released.can_check(course.root, released.LAST_RELEASE):
        raise SystemExit(f"{_DIGESTS.name} needs the last release; nothing was changed")
    digests = _read_digests()
    for number, text in released.opened_files(course.root, released.LAST_RELEASE).items():
        for function in written.find_in(text, course.get(number)).values():
            digests.setdefault(number, set()).update(map(_digest, _parts_of(text, function)))
    lines = [" ".join([one.id, *sorted(digests[one.id])]) + "\n"
             for one in course.exercises if one.id in digests]
    _DIGESTS.write_text("".join(lines), encoding="ascii")


if __name__ == "__main__":
    main()
