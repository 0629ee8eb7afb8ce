"""Extracts what the learner may know about a function of the course without seeing its code.

A function's *contract* is the comment at its declaration, and the comment above its definition. The
later hints also come from the course's function: first the names that it uses, then its comments.
"""
from __future__ import annotations

import dataclasses
import pathlib
import re

from learn.bzl_tables import course_glob
from learn.practice import functions
from learn.practice.course import Course, Exercise, Shipped

_HEADING = re.compile(r"\w+\.cc: ")  # begins a comment on a whole group of declarations
# Names that are too common to be a hint.
_KEYWORDS = set("""auto bool break case char const constexpr continue default
    double else enum false float for if int long new nullptr return short size_t
    sizeof static static_cast string struct switch true unsigned using void
    while std move begin end size empty min max Index Term NodeId""".split())


@dataclasses.dataclass(frozen=True)
class Declaration:
    """The place where a header declares a function, and the comment above that place."""
    header: str
    line: int
    comment: str


def declaration(course: Course, stage: str, signature: str) -> Declaration | None:
    """Finds the function's declaration in the headers of the stage, common/journal or common/net.
    Returns None if it has none."""
    owner = functions.owner_of(signature)
    # A declaration inside a class lacks the prefix "Class::".
    wanted = functions.key_of(re.sub(r"\b\w+::(?=\w+\()", "", signature, count=1))
    folders = [stage, "common/journal", "common/net"]
    headers = [path for folder in folders for path in course_glob(course.root / folder, "**/*.h")]
    for header in sorted(headers):
        text = header.read_text(encoding="utf-8")
        if owner and not re.search(rf"\b(class|struct) {owner} ", text):
            continue
        start = _find_declaration(text, functions.name_of(signature), wanted)
        if start is not None:
            comment = functions.comment_above(text, start)
            return Declaration(str(header.relative_to(course.root)),
                               text.count("\n", 0, start) + 1,
                               "" if _HEADING.match(comment) else comment)
    return None


def _find_declaration(text: str, name: str, wanted: str) -> int | None:
    """Returns the offset of the declaration whose functions.key_of() is `wanted`, or None."""
    for found in re.finditer(rf"^ *[\w:<>,&* ]*\b{name}\((?:{{}}|[^;{{])*",
                             text, re.MULTILINE):
        if functions.key_of(found[0]) == wanted:
            return found.start()
    return None


def contract(course: Course, exercise: Exercise, signature: str) -> str:
    """Returns the comment lines that say what the function must do."""
    declared = declaration(course, exercise.stage, signature)
    shipped = course.solution(exercise)[signature]
    parts = [declared.comment if declared else "", shipped.comment]
    return "\n".join(part for part in parts if part)


def places(course: Course, exercise: Exercise) -> list[str]:
    """Returns where the exercise's functions are declared, each as
    `stage6_election/raft/raft_node.h:173`."""
    found = [declaration(course, exercise.stage, signature)
             for signature in exercise.functions]
    return list(dict.fromkeys(f"{place.header}:{place.line}"
                              for place in found if place))


def helpers(course: Course, exercise: Exercise) -> list[Shipped]:
    """Returns the file-local functions that the course's solution calls, without their bodies. No
    header declares them, but the learner can call them too."""
    text = course.read(exercise.stage, exercise.file)
    called = {token.text for shipped in course.solution(exercise).values()
              for token in functions.tokens(shipped.body)}
    # A parameter hides a function of its name.
    called -= {token.text for name in exercise.functions
               for token in functions.tokens(name)}
    # A function is_hidden if it is in an unnamed namespace.
    return [Shipped(functions.comment_above(text, one.start), one.signature, body="")
            for one in functions.find(text)
            if one.is_hidden and functions.name_of(one.signature) in called]


def names_used(shipped: Shipped) -> list[str]:
    """Returns the members, functions, types and constants that the course's function uses."""
    # In the result of code_of(), a call is "name (".
    code = re.sub(r'"[^"]*"', "", functions.code_of(shipped.body))
    own = {token.text for token in functions.tokens(shipped.signature)}
    own |= set(re.findall(r"constexpr [\w: ]+ (k\w+) =", code))
    # A local variable can look like a call: `Backoff backoff(...)`, or a lambda.
    own |= set(re.findall(r"\b(?!return |else )\w+ (\w+) (?:\(|= \[)", code))
    names = re.findall(r"\b(?:[a-z]\w* \(|[a-z]\w*_\b|k?[A-Z]\w+)", code)
    return [name.replace(" (", "()") for name in dict.fromkeys(names)
            if name.split()[0] not in _KEYWORDS | own]


def comments_of(shipped: Shipped) -> str:
    """Returns the function's body with only its comments; "..." replaces each run of code."""
    kept: list[str] = []
    for line in shipped.body.splitlines():
        code, slashes, comment = line.partition("//")
        if slashes:
            kept.append(" " * (len(line) - len(line.lstrip())) + slashes + comment)
        elif code.strip() and kept[-1:] != ["  ..."]:
            kept.append("  ...")
    return "\n".join(kept)


def relative(path: pathlib.Path, root: pathlib.Path) -> str:
    """Returns the path relative to `root`, or unchanged if it is outside `root`."""
    return str(path.relative_to(root) if path.is_relative_to(root) else path)
