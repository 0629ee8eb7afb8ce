"""Finds and extracts functions in the text of a learner's file.

A *course function* is one that the course also has, so the learner's version replaces it. Any other
function is a *helper* that the learner has added.
"""
import pathlib
import re
from collections.abc import Iterable

from learn.practice import functions, signatures
from learn.practice.course import Course, Exercise


def head_name(file: str) -> str:
    """Returns the include path of the generated header that a learner's file begins with (see
    Course.head()). Its name differs from that of the course's header, which it includes."""
    return f"course/{pathlib.Path(file).stem}_head.h"


def find_in(text: str, exercise: Exercise) -> dict[str, functions.Function]:
    """Returns those of the exercise's functions that the text has, by signature."""
    return find_named(text, exercise.functions)


def find_named(text: str, names: Iterable[str]) -> dict[str, functions.Function]:
    """Returns the functions with these signatures that the text has, by signature. A function with
    an outdated signature also counts, but the current one is preferred."""
    written = [one for one in functions.find(text) if not one.is_hidden]
    present = {signatures.current_key(one): one for one in written}
    present.update({one.key: one for one in written})
    keys = {name: functions.key_of(name) for name in names}
    return {name: present[key] for name, key in keys.items() if key in present}


def courses_functions(course: Course, exercise: Exercise,
                      text: str) -> list[functions.Function]:
    """Returns the text's course functions: those that the course's file has or had, and any other
    member of that file's classes, which the course may have renamed."""
    shipped = course.shipped(exercise.stage, exercise.file)
    keys = {functions.key_of(name) for name in shipped}
    owners = {functions.owner_of(name) for name in shipped} - {""}
    return [one for one in functions.find(text) if not one.is_hidden and
            (signatures.current_key(one) in keys
             or functions.owner_of(one.signature) in owners)]


def written_for(course: Course, exercise: Exercise, text: str,
                selected: Iterable[functions.Function] = ()) -> str:
    """Returns the code of the exercise's functions, or of `selected`, preceded by the helpers that
    they call, directly or indirectly."""
    wanted = list(selected or find_in(text, exercise).values())
    count = len(wanted)
    course_starts = {function.start
                     for function in wanted + courses_functions(course, exercise, text)}
    unused_helpers = {functions.name_of(function.signature): function
                      for function in functions.find(text) if function.start not in course_starts}
    for function in wanted:  # The loop appends to the list that it iterates over.
        for token in functions.tokens(text[function.start:function.end]):
            if token.text in unused_helpers:
                wanted.append(unused_helpers.pop(token.text))
    helpers = sorted(wanted[count:], key=lambda function: function.start)
    return "\n\n".join(text[function.start:function.end] for function in helpers + wanted[:count])


def with_functions(course: Course, exercise: Exercise, text: str,
                   names: Iterable[str]) -> str:
    """Returns the text with only the course functions in `names`: the others belong to other
    exercises, which may be unfinished. Spaces replace them, so that lines and columns stay."""
    kept = {function.key for function in find_named(text, names).values()}
    for function in courses_functions(course, exercise, text):
        if function.key not in kept:
            blank = re.sub(r"[^\r\n]", " ", text[function.start:function.end])
            text = text[:function.start] + blank + text[function.end:]
    return text


def is_unwritten(body: str) -> bool:
    """Whether the code still calls practice::not_written_yet()."""
    return "not_written_yet" in {token.text for token in functions.tokens(body)}


def is_at_start(course: Course, exercise: Exercise, text: str) -> bool:
    """Whether the text has all of the exercise's functions, each still with its starting code."""
    start = course.start(exercise)
    present = find_in(text, exercise)
    return len(present) == len(start) and all(
        functions.is_same_code(text[one.body_start:one.body_end], start[name])
        for name, one in present.items())
