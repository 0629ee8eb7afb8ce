"""Generates mutants for mutation testing: the course's functions with one small change each.

A mutant lacks a statement or half of a condition, has another comparison, or uses another field.
surviving_mutants.py runs the mutants, to see whether an exercise's tests catch them.
"""
import collections
import re
from collections.abc import Iterator

from learn.bzl_tables import course_glob
from learn.practice import functions
from learn.practice.course import Course, Exercise

# Building blocks for patterns. All patterns apply to a body on one line, as code_of() returns it.
# Parentheses with their content, nested up to four deep:
_ARGUMENTS = r"\((?:[^()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*\)"
# A braced initializer, nested up to two deep:
_FIELDS = r"\{(?:[^;{}]|\{[^;{}]*\})*\}"
# An operand of &&, || or ?:
_OPERAND = rf"(?:[<>!=]=|::|->|[^(){{}}&|?:;,=]|{_ARGUMENTS}|{_FIELDS})+"
# An expression, up to the next comma, semicolon or closing bracket:
_VALUE = rf"(?:[^(){{}};,]|{_ARGUMENTS}|{_FIELDS})+"
# The position at which an operand may begin:
_OPENS = r"(?:(?<=\()|(?<=&& )|(?<=\|\| )|(?<=return )|(?<= = ))"

# The mutation operators: a pattern, and one or more replacements. Some results don't compile.
_CHANGES = [(re.compile(pattern), replacements) for pattern, *replacements in (
    # Delete a statement.
    (rf"(?:^|(?<=[;{{}}] ))(?!CHECK)(?:[^;{{}}]|{_FIELDS})+;", ";"),
    # Make a condition constant, or skip a loop.
    (rf"\bif {_ARGUMENTS}", "if (true)"), (rf"\bif {_ARGUMENTS} {{", "if (false) {"),
    (rf"\b(for {_ARGUMENTS} {{)", r"\1 break;"),
    # Drop the left or the right operand of && or ||.
    (rf"{_OPENS}{_OPERAND} (?:&&|\|\|) ", ""),
    (rf" (?:&&|\|\|) {_OPERAND}", ""),
    # Replace `a ? b : c` with b, or with c.
    (rf"{_OPENS}{_OPERAND} \? ({_OPERAND}) : ({_OPERAND})", r"\1", r"\2"),
    # Change a comparison, drop "+ 1" or "- 1", and swap true with false and min with max.
    (" < ", " <= "), (" <= ", " < "), (" > ", " >= "), (" >= ", " > "),
    (" == ", " != "), (" != ", " == "), (r" [+-] 1\b", ""),
    (r"\btrue\b", "false"), (r"\bfalse\b", "true"),
    (r"\bmin\((?!\))", "max("), (r"\bmax\((?!\))", "min("),
    # Drop a designated initializer.
    (rf"(?<=[{{,])(?: ?\.\w+ = {_VALUE}),?", ""),
    # Swap the first two arguments of a call, except of min and max.
    (rf"(?<!min\()(?<!max\()(?<=\()({_VALUE}), ({_VALUE})(?=[,)])", r"\2, \1"))]
# Two more operators, which of() applies only to some functions.
_RETURN = re.compile(rf"\breturn {_VALUE};"), ["return true;", "return false;"]
_CHECK = re.compile(rf"\bCHECK{_ARGUMENTS};"), [""]
_CONTEXT_CHARS = 30  # of code before the change, in a mutant's description

_CLASS = re.compile(r"^(?:class|struct) (\w+)[^;{]*\{(.*?)^\};", re.M | re.S)
_MEMBER = re.compile(
    r"^ +(?:mutable )?([\w:]+(?:<[\w:, ]+>)?) (\w+)(?: = [^;()]*|\{[^;]*\})?;", re.M)


def code_of(body: str) -> str:
    """Returns the body on one line, without comments."""
    return " ".join(re.sub("//.*", "", body).split())


def of(course: Course, exercise: Exercise) -> Iterator[tuple[dict[str, str], str]]:
    """Yields each distinct mutant as {signature: mutated body}, with a description."""
    fields = _fields(course, exercise.stage)
    known = set()  # the bodies so far, as tokens, so that layout makes no difference
    for name, shipped in course.solution(exercise).items():
        body = code_of(shipped.body)
        known.add(functions.code_of(body))
        changes = list(_CHANGES)
        if name.startswith("bool "):
            changes.append(_RETURN)
        # Most CHECKs state preconditions that no test violates. So one is deleted only if the
        # task asks for it.
        if "CHECK" in exercise.task:
            changes.append(_CHECK)
        # Replace a field with another one, except as a designator or in a call.
        changes += [(re.compile(rf"(?<![{{,] \.)(?<!{{\.)\b{field}\b(?!\()"), others)
                    for field, others in fields.items() if field in body]
        for pattern, replacements in changes:
            for found in _matches(pattern, body):
                for replacement in replacements:
                    new = found.expand(replacement)
                    mutant = body[:found.start()] + new + body[found.end():]
                    if functions.code_of(mutant) not in known:
                        known.add(functions.code_of(mutant))
                        before = body[max(0, found.start() - _CONTEXT_CHARS):found.start()]
                        yield {name: mutant}, f"{before}[{found[0]} -> {new}]"


def _matches(pattern: re.Pattern[str], body: str) -> Iterator[re.Match[str]]:
    """Yields all matches, also overlapping ones, except those inside a CHECK."""
    at = 0
    while found := pattern.search(body, at):
        at = found.start() + 1
        if not re.search(r"\bCHECK\([^;]*$", body[:at]):
            yield found


def _fields(course: Course, stage: str) -> dict[str, list[str]]:
    """Maps each field of the stage's classes to the fields that a mutant may use instead: in each
    class that has the field, the next field of the same type."""
    found: dict[str, list[str]] = collections.defaultdict(list)
    for path in course_glob(course.root / stage, "**/*.h"):
        for _, inside in _CLASS.findall(path.read_text(encoding="utf-8")):
            by_type = collections.defaultdict(list)
            for kind, member in _MEMBER.findall(inside):
                by_type[kind].append(member)
            for members in by_type.values():
                for field, other in zip(members, members[1:] + members[:1]):
                    if other not in (field, *found[field]):
                        found[field].append(other)
    return found
