"""Finds the *subject* of a failed comparison in a test's source: the expression that it checks.

CppUnit reports only the two values and the line. The expression of the expected value is no part of
the subject, because it may be the exercise's solution. But the name of a constant explains a value,
so `ASSERT_EQUAL(kNoNode, node.leader_id())` has the subject `node.leader_id() == kNoNode`.
"""
import pathlib
import re

from learn.practice import functions
from learn.practice.functions import Token

# For each macro that compares two values, the index of the argument with the expected one.
_EXPECTED_AT = {"ASSERT_EQUAL": 0, "CPPUNIT_ASSERT_EQUAL": 0, "CPPUNIT_ASSERT_EQUAL_MESSAGE": 1,
                "CPPUNIT_ASSERT_LESS": 0, "CPPUNIT_ASSERT_LESSEQUAL": 0,
                "CPPUNIT_ASSERT_GREATER": 0, "CPPUNIT_ASSERT_GREATEREQUAL": 0}
_CONSTANT = re.compile(r"(\w+::)*k[A-Z]\w*")
_PLACE = re.compile(r"(\S+):(\d+):Assertion\n")


def subject_of(root: pathlib.Path, failure: str) -> str:
    """Returns the subject of the comparison that a test's report names; "" if it names none."""
    place = _PLACE.match(failure)
    if not place or not (root / place[1]).is_file():
        return ""
    return subjects_in((root / place[1]).read_text(encoding="utf-8")).get(int(place[2]), "")


def subjects_in(source: str) -> dict[int, str]:
    """Returns the subject for each line of each comparison. Of a macro that takes several lines,
    g++ reports the first, and clang the last. A subject in a helper function names that helper."""
    helpers = [one for one in functions.find(source) if not one.signature.startswith("TEST(")]
    tokens = functions.tokens(source)
    subjects = {}
    for at, macro in enumerate(tokens):
        if macro.text not in _EXPECTED_AT:
            continue
        arguments, end = _arguments(source, tokens[at + 1:])
        expected, subject = arguments[_EXPECTED_AT[macro.text]], arguments[-1]
        if "_EQUAL" in macro.text and _CONSTANT.fullmatch(expected):
            subject += f" == {expected}"
        for helper in helpers:
            if helper.start < macro.start < helper.end:
                subject += f", in {functions.name_of(helper.signature)}()"
        first, last = (source.count("\n", 0, offset) + 1 for offset in (macro.start, end))
        subjects.update(dict.fromkeys(range(first, last + 1), subject))
    return subjects


def _arguments(source: str, tokens: list[Token]) -> tuple[list[str], int]:
    """Returns a call's arguments, each on one line, and the offset of the call's end. `tokens`
    begins with its opening parenthesis."""
    arguments, depth = [""], 0
    for before, token in zip(tokens, tokens[1:]):
        depth += (token.text in ("(", "[", "{")) - (token.text in (")", "]", "}"))
        if depth < 0:
            return arguments, token.end
        if token.text == "," and depth == 0:
            arguments.append("")
            continue
        is_joined = before.end == token.start or before.text in ("(", "{") or (
            token.text in (".", "->") and before.text != ",")
        arguments[-1] += token.text if is_joined or not arguments[-1] else f" {token.text}"
    return arguments, len(source)
