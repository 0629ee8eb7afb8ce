"""Answers with a mistake in one place, made of the course's own functions.

A statement or half of a condition is left out, a comparison turned round, a field taken
for another one. If tests notice none of this, they can't fail: see unnoticed.py.
"""
import collections
import re
from collections.abc import Iterator

from learn.practice import functions
from learn.practice.course import Course, Exercise

_ARGUMENTS = r"\((?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*\)"
_FIELDS = r"\{(?:[^;{}]|\{[^;{}]*\})*\}"
_OPERAND = rf"(?:[<>!=]=|::|->|[^(){{}}&|?:;,=]|{_ARGUMENTS}|{_FIELDS})+"
_VALUE = rf"(?:[^(){{}};,]|{_ARGUMENTS}|{_FIELDS})+"
_OPENS = r"(?:(?<=\()|(?<=&& )|(?<=\|\| )|(?<=return )|(?<= = ))"

# What is found, and what may stand there instead. Some of it does not compile.
_CHANGES = [(re.compile(found), others) for found, *others in (
    # A statement is left out, or a condition not looked at.
    (rf"(?:^|(?<=[;{{}}] ))(?!CHECK)(?:[^;{{}}]|{_FIELDS})+;", ";"),
    (rf"\bif {_ARGUMENTS}", "if (true)"), (rf"\bif {_ARGUMENTS} {{", "if (false) {"),
    (rf"\b(for {_ARGUMENTS} {{)", r"\1 break;"),
    (rf"{_OPENS}{_OPERAND} (?:&&|\|\|) ", ""),
    (rf" (?:&&|\|\|) {_OPERAND}", ""),
    (rf"{_OPENS}{_OPERAND} \? ({_OPERAND}) : ({_OPERAND})", r"\1", r"\2"),
    # A small thing is another one.
    (" < ", " <= "), (" <= ", " < "), (" > ", " >= "), (" >= ", " > "),
    (" == ", " != "), (" != ", " == "), (r" [+-] 1\b", ""),
    (r"\btrue\b", "false"), (r"\bfalse\b", "true"),
    (r"\bmin\((?!\))", "max("), (r"\bmax\((?!\))", "min("),
    # A field or an argument.
    (rf"(?<=[{{,])(?: ?\.\w+ = {_VALUE}),?", ""),
    (rf"(?<!min\()(?<!max\()(?<=\()({_VALUE}), ({_VALUE})(?=[,)])", r"\2, \1"))]
_RETURN = re.compile(rf"\breturn {_VALUE};"), ["return true;", "return false;"]
_CHECK = re.compile(rf"\bCHECK{_ARGUMENTS};"), [""]

_CLASS = re.compile(r"^(?:class|struct) (\w+)[^;{]*\{(.*?)^\};", re.M | re.S)
_MEMBER = re.compile(
    r"^ +(?:mutable )?([\w:]+(?:<[\w:, ]+>)?) (\w+)(?: = [^;()]*|\{[^;]*\})?;", re.M)


def code_of(body: str) -> str:
    """On one line, without comments."""
    return " ".join(re.sub("//.*", "", body).split())


def of(course: Course, exercise: Exercise) -> Iterator[tuple[dict[str, str], str]]:
    """For each the function's body, by its signature, and what was changed."""
    fields = _fields(course, exercise.stage)
    known = set()
    for name, shipped in course.solution(exercise).items():
        body = code_of(shipped.body)
        known.add(functions.code_of(body))
        changes = [*_CHANGES, *[_RETURN] * name.startswith("bool "),
                   # As a rule it says what callers keep: nothing can break that.
                   *[_CHECK] * ("CHECK" in exercise.task)]
        changes += [(re.compile(rf"(?<![{{,] \.)(?<!{{\.)\b{one}\b(?!\()"), others)
                    for one, others in fields.items() if one in body]
        for pattern, others in changes:
            for found in _each(pattern, body):
                for other in others:
                    new = found.expand(other)
                    mutant = body[:found.start()] + new + body[found.end():]
                    if functions.code_of(mutant) not in known:
                        known.add(functions.code_of(mutant))
                        before = body[max(0, found.start() - 30):found.start()]
                        yield {name: mutant}, f"{before}[{found[0]} -> {new}]"


def _each(pattern: re.Pattern[str], body: str) -> Iterator[re.Match[str]]:
    """All places, also those in one another, but for what is in a CHECK."""
    at = 0
    while found := pattern.search(body, at):
        at = found.start() + 1
        if not re.search(r"\bCHECK\([^;]*$", body[:at]):
            yield found


def _fields(course: Course, stage: str) -> dict[str, list[str]]:
    """For each field, the next one of its type in its class."""
    found: dict[str, list[str]] = collections.defaultdict(list)
    for path in [*sorted(course.root.glob(f"{stage}/**/*.h")),
                 *sorted(course.root.glob(f"operations/{stage}/**/*.h"))]:
        for _, inside in _CLASS.findall(path.read_text(encoding="utf-8")):
            by_type = collections.defaultdict(list)
            for kind, member in _MEMBER.findall(inside):
                by_type[kind].append(member)
            for members in by_type.values():
                for one, other in zip(members, members[1:] + members[:1]):
                    if other not in (one, *found[one]):
                        found[one].append(other)
    return found
