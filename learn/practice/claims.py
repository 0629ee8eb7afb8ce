"""Prepares a C++ test and its failure for display to the learner.

A test's *claim* is its name, written as a sentence. This module derives the claim, finds the test's
source, and parses the output of a failed test. A `failure` is the text of that output, and `test`
is a name like "suite.case".
"""
from __future__ import annotations

import dataclasses
import itertools
import pathlib
import re

from learn.practice import crashes, functions

# The id of a scenario (a row of tests/SCENARIOS.md), such as "E_07", in a test's name.
_SCENARIO = re.compile(r"(^|_)[A-Zk]_\d\d(?=_|$)")
# A test's name may end with a figure or a section of the paper: "_fig_8", "_5_2".
_FIGURE = re.compile(r"_fig_(\d+)(_.*)?$")
_SECTION = re.compile(r"_((?:[2-9]|\d\d)(?:_\d+)*)$")  # §1 has no rules
# Finds possessives such as "leaders entry", because a test's name has no apostrophe.
_POSSESSIVE = re.compile(r"\b(leader|follower|term)s (?=(copy|entry|last|later|read|"
                    r"snapshot)\b)")
_FILE_AND_LINE = re.compile(r"^(\S+?):(\d+):", re.MULTILINE)
# The line with which CppUnit begins to report a failure: see tests/support/test_main.cc.
_ASSERTION = re.compile(r"(?:\S+:\d+:|##.*## : )(?:Assertion|Error)$", re.MULTILINE)
# The start of any report of a failure. It may be in the middle of a line, because the output of the
# learner's function need not end with a newline.
_REPORT = re.compile(
    r"^(?:\S+:\d+:|##.*## : )(?:Assertion|Error)$|^terminate called "
    r"|(?:\.?/.*?)?(?:common|tests|stage\d\w*)/\S+?:\d+: CHECK failed: "
    r"|/\S+/c\+\+/\S+:\d+: .*Assertion '"
    r"|raft::\S+: its process ended |^error: ", re.MULTILINE)
_ENDED = re.compile(r"^raft::\S+: its process ended ")
# Precedes a failed assertion of the standard library: a header, and a template's long signature.
_IN_LIBRARY = re.compile(r"^/\S+/c\+\+/\S+:\d+: .*(?=Assertion ')")
_CALLS = re.compile(r"The (last )?calls \(seed ")  # heads the table of a trial's system calls
_CHECK = re.compile(r"CHECK failed: (.*)")
_SIGNAL = re.compile(r"its process ended by a signal: (.*)")
# One detail in CppUnit's report of a failed assertion, such as "- Expected: 1".
_PART = re.compile(r"- (Expected|Actual|Expression) *:? ?(.*)")
_REPORT_LINES_MAX = 8
_LINE_MAX = 300  # characters
_CROSS = "\u2717"


def claim(test: str) -> str:
    """Turns a test's name into a sentence: `one vote a term (§5.2)` for
    election_paper_test.one_vote_a_term_5_2."""
    name = _SCENARIO.sub("", test.split(".")[-1]).strip("_")
    place = ""
    figure, section = _FIGURE.search(name), _SECTION.search(name)
    if figure:
        rest = (figure[2] or "").strip("_")
        rest = rest.replace("append_entries", "AppendEntries").replace("_", " ")
        place = f" (Fig. {figure[1]}{', ' if rest else ''}{rest})"
        name = name[:figure.start()]
    elif section:
        place = f" (\u00a7{section[1].replace('_', '.')})"
        name = name[:section.start()]
    name = _POSSESSIVE.sub(r"\1's ", name.replace("_", " "))
    # These are the paper's names for the joint and the new configuration (section 6).
    name = re.sub(r"\bc old new\b", "C_old,new", name)
    return re.sub(r"\bc new\b", "C_new", name) + place


@dataclasses.dataclass(frozen=True)
class Source:
    """The source code of one test."""
    path: str       # from the course's root
    line: int       # of its TEST(...), from 1
    comment: str    # above it, on one line
    text: str       # of the test alone
    file: str = ""  # the text of the whole file


def source(root: pathlib.Path, test: str) -> Source | None:
    """Finds the source of the test "suite.case". Returns None if there is no such test."""
    suite, _, case = test.partition(".")
    for path in (root / "tests").glob(f"*/{suite}.cc"):
        text = path.read_text(encoding="utf-8")
        start = text.find(f"TEST({case}) {{")
        if start < 0:
            return None
        end = text.index("\n}", start) + 2
        above = functions.comment_above(text, start).replace("\n", " ")
        return Source(str(path.relative_to(root)), text.count("\n", 0, start) + 1,
                      above, text[start:end], text)
    return None


def failing_line(failure: str, suite: str) -> int | None:
    """Returns the first line of the suite's file that the failure names, or None."""
    for path, line in _FILE_AND_LINE.findall(failure):
        if path.endswith(f"/{suite}.cc"):
            return int(line)
    return None


def report(errors: str) -> tuple[str, str]:
    """Splits a test's stderr into the learner's own output and the report of the failure."""
    found = _REPORT.search(errors)
    start = found.start() if found else len(errors)
    return errors[:start].strip(), errors[start:].strip()


def message(failure: str) -> str:
    """Returns the failure's message, shortened, and without the location and the test's name. A
    crash or an exception is explained first."""
    lines = [line for line in failure.split("\n")
             if line.strip() and not _ASSERTION.match(line)
             and not line.startswith("Test name:")]
    text = short([_ENDED.sub("The test's process ended ", _IN_LIBRARY.sub("", line))
                  for line in lines[:_REPORT_LINES_MAX]])
    return text if is_wrong_answer(failure) else crashes.explained(text)


def finding(failure: str) -> str:
    """Describes the failure for the learner. For a comparison, shows its message, its subject
    (see tests/support/subject.h) and both values. For a condition, shows its message, and the
    condition too unless the message is a sentence, which ends with a full stop."""
    if not is_wrong_answer(failure):
        return message(failure)
    message_lines, parts = [], {}
    heading, *details = message(failure).split("\n")
    for line in details:
        if part := _PART.fullmatch(line):
            parts[part[1]] = part[2]
        else:
            message_lines.append(line.removeprefix("- "))
    lines = [" ".join(["It fails here:", *message_lines])]
    if subject := heading.partition("equality assertion failed: ")[2]:
        lines.append(f"The test checks:  {subject}")
    if "Actual" in parts:
        lines += [f"The test expects: {parts.get('Expected') or '(nothing)'}",
                  f"But it finds:     {parts['Actual'] or '(nothing)'}"]
    elif "Expression" in parts and not lines[0].endswith("."):
        lines.append(f"The test expects this to be true: {parts['Expression']}")
    return "\n".join(lines)


def is_trial(test: str) -> bool:
    """Whether the test is a *trial*: a randomized test of socket code against the simulated kernel.
    See tests/kernel/trial.h."""
    return test.split(".")[0].endswith("_trial_test")


def broken_rule(failure: str) -> list[str]:
    """Returns the lines of a trial's report: the broken rule, the system calls and an explanation;
    or the system calls and the crash. Returns [] for any other failure."""
    calls, divider, crash = failure.partition("\nYour function gets no further:\n")
    if divider:
        return f"{calls.removeprefix('error: ')}{divider}{message(crash)}".split("\n")
    report = _ASSERTION.split(failure)[0].strip()
    if not report.startswith("error: This rule is broken"):
        return []
    return report.removeprefix("error: ").split("\n")


def with_calls_last(report: list[str]) -> list[str]:
    """Moves the table of system calls to the end of a result of broken_rule()."""
    for at, line in enumerate(report):
        if _CALLS.match(line):
            rows = list(itertools.takewhile(lambda row: row.startswith(" "), report[at + 1:]))
            return [*report[:at], *report[at + 1 + len(rows):], "", line, *rows]
    return report


def end_of_process(failure: str) -> str:
    """Returns why a process ended before its test did: the last failed CHECK, or else a signal.
    Returns "" if the output names neither."""
    checks = [f"CHECK({condition})" for condition in _CHECK.findall(failure)]
    return (checks or _SIGNAL.findall(failure) or [""])[-1]


def errors(output: str) -> list[str]:
    """Returns the lines of a build's output that name errors; all lines if none does."""
    lines = [line for line in output.split("\n") if line.strip()]
    return [line for line in lines if "ERROR: " in line or "error: " in line] or lines


def is_wrong_answer(failure: str) -> bool:
    """Whether an assertion failed, as opposed to a crash, an exception or a limit."""
    return failure.split("\n")[0].endswith(":Assertion")


def short(lines: list[str]) -> str:
    """Joins the lines and truncates long ones: a function may print a megabyte in one line."""
    return "\n".join(line if len(line) <= _LINE_MAX else line[:_LINE_MAX] + "\u2026"
                     for line in lines)


def _marked(test: Source, failing: int) -> set[int]:
    """Returns the numbers of the test's lines to mark: the failing line, or, if that line is in a
    helper function, the lines that call the helper."""
    lines = list(enumerate(test.text.split("\n"), test.line))
    if test.line <= failing <= lines[-1][0]:
        return {failing}
    for helper in functions.find(test.file):
        first, last = (test.file.count("\n", 0, at) + 1 for at in (helper.start, helper.end))
        if first <= failing <= last:
            call = re.compile(rf"\b{functions.name_of(helper.signature)}\(")
            return {number for number, line in lines if call.search(line)}
    return set()


def marked_lines(test: Source, failing: int | None,
                 lines_max: int) -> list[str]:
    """Returns up to `lines_max` numbered lines of the test, with a cross at the failing line."""
    marked = _marked(test, failing) if failing else set()
    failing = min(marked, default=None)
    lines = [f"{_CROSS if number in marked else ' '} {number:4}  {line}"
             for number, line in enumerate(test.text.split("\n"), test.line)]
    if len(lines) > lines_max and failing:
        at = failing - test.line
        first = max(0, min(at - lines_max // 2, len(lines) - lines_max))
        lines = lines[first:first + lines_max]
    return lines[:lines_max]
