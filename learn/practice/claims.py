"""A test as its reader sees it: the claim, and the lines that prove it."""
import dataclasses
import pathlib
import re

from learn.practice import functions

_SCENARIO = re.compile(r"(^|_)[A-Zk]_\d\d(?=_|$)")
_FIGURE = re.compile(r"_fig_(\d+)(_.*)?$")
_SECTION = re.compile(r"_((?:[2-9]|\d\d)(?:_\d+)*)$")  # §1 has no rules
# A test's name has no apostrophe.
_OWNER = re.compile(r"\b(leader|follower|term)s (?=(copy|entry|last|later|read|"
                    r"snapshot)\b)")
_PLACE = re.compile(r"^(\S+?):(\d+):", re.MULTILINE)
# Where a test begins to say why it fails: see tests/support/test_main.cc.
_ASSERTION = re.compile(r"(?:\S+:\d+:|##.*## : )(?:Assertion|Error)$", re.MULTILINE)
# What a function prints need not end with a newline.
_REPORT = re.compile(
    r"^(?:\S+:\d+:|##.*## : )(?:Assertion|Error)$|^terminate called "
    r"|(?:\.?/.*?)?(?:common|tests|stage\d\w*)/\S+?:\d+: CHECK failed: "
    r"|raft::\S+: its process ended |^error: ", re.MULTILINE)
_ENDED = re.compile(r"^raft::\S+: its process ended ")
_CHECK = re.compile(r"CHECK failed: (.*)")
_SIGNAL = re.compile(r"its process ended by a signal: (.*)")
# What CppUnit says of a failed assertion.
_PART = re.compile(r"- (Expected|Actual|Expression) *:? ?(.*)")
_REPORT_LINES_MAX = 8
_LINE_MAX = 300


def claim(test: str) -> str:
    """`one vote a term (§5.2)` for election_paper_test.one_vote_a_term_5_2."""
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
    name = _OWNER.sub(r"\1's ", name.replace("_", " "))
    name = re.sub(r"\bc old new\b", "C_old,new", name)
    return re.sub(r"\bc new\b", "C_new", name) + place


@dataclasses.dataclass(frozen=True)
class Source:
    """A test's function: its first line's number, its text, and its file's."""
    path: str
    line: int
    comment: str
    text: str
    file: str = ""


def source(root: pathlib.Path, test: str) -> Source | None:
    """Where the test is written."""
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


def failing_line(said: str, suite: str) -> int | None:
    """The line in the suite's file that a failure names."""
    for path, line in _PLACE.findall(said):
        if path.endswith(f"/{suite}.cc"):
            return int(line)
    return None


def report(errors: str) -> tuple[str, str]:
    """What the function has printed on stderr, and what the test says then."""
    found = _REPORT.search(errors)
    start = found.start() if found else len(errors)
    return errors[:start].strip(), errors[start:].strip()


def message(said: str) -> str:
    """What a failed assertion says, without where and in which test."""
    lines = [line for line in said.split("\n")
             if line.strip() and not _ASSERTION.match(line)
             and not line.startswith("Test name:")]
    text = short([_ENDED.sub("The test's process ended ", line)
                  for line in lines[:_REPORT_LINES_MAX]])
    # The trap of -fsanitize=bounds (see kits.py), on x86-64 and on ARM.
    text = re.sub("Illegal instruction|Trace/breakpoint trap", r"\g<0>: is an index outside its array?", text)
    return text.replace("CPU time limit exceeded", "CPU time limit exceeded: an "
                        "endless loop, or too many steps?")


def finding(said: str) -> str:
    """How a test has failed. Its own words, if it has any, say more than its condition."""
    if not is_wrong_answer(said):
        return message(said)
    words, parts = [], {}
    for line in message(said).split("\n")[1:]:
        if part := _PART.fullmatch(line):
            parts[part[1]] = part[2]
        else:
            words.append(line.removeprefix("- "))
    lines = [" ".join(words)] if words else []
    if "Actual" in parts:
        lines += [f"The test expects: {parts.get('Expected') or '(nothing)'}",
                  f"But it finds:     {parts['Actual'] or '(nothing)'}"]
    elif not words:
        lines.append(f"The test expects this to be true: {parts.get('Expression', '')}")
    return "\n".join(["It fails here:", *lines])


def is_trial(test: str) -> bool:
    """Whether the simulated kernel judges it: see tests/kernel/trial.h."""
    return test.split(".")[0].endswith("_trial_test")


def broken_rule(said: str) -> list[str]:
    """What a trial reports: the rule, the system calls, and why; or the calls, and the crash."""
    calls, crashes, crash = said.partition("\nYour function gets no further:\n")
    if crashes:
        return f"{calls.removeprefix('error: ')}{crashes}{message(crash)}".split("\n")
    report = _ASSERTION.split(said)[0].strip()
    if not report.startswith("error: This rule is broken"):
        return []
    return report.removeprefix("error: ").split("\n")


def end_of_process(said: str) -> str:
    """Why a process has ended before its test did: the last CHECK that failed, or
    a signal. Nothing if it has not."""
    checks = [f"CHECK({condition})" for condition in _CHECK.findall(said)]
    return (checks or _SIGNAL.findall(said) or [""])[-1]


def errors(said: str) -> list[str]:
    """The lines of a build that name its errors; all lines if none does."""
    lines = [line for line in said.split("\n") if line.strip()]
    return [line for line in lines if "ERROR: " in line or "error: " in line] or lines


def is_wrong_answer(said: str) -> bool:
    """Or did the test end before it could compare anything?"""
    return said.split("\n")[0].endswith(":Assertion")


def short(lines: list[str]) -> str:
    """A function may print a megabyte without a newline."""
    return "\n".join(line if len(line) <= _LINE_MAX else line[:_LINE_MAX] + "\u2026"
                     for line in lines)


def _marked(test: Source, failing: int) -> set[int]:
    """The failing line; or those that call the function in which it is."""
    lines = list(enumerate(test.text.split("\n"), test.line))
    if test.line <= failing <= lines[-1][0]:
        return {failing}
    for one in functions.find(test.file):
        first, last = (test.file.count("\n", 0, at) + 1 for at in (one.start, one.end))
        if first <= failing <= last:
            call = re.compile(rf"\b{functions.name_of(one.signature)}\(")
            return {number for number, line in lines if call.search(line)}
    return set()


def marked_lines(test: Source, failing: int | None,
                 lines_max: int) -> list[str]:
    """The test's lines, with a mark at the failing one."""
    marked = _marked(test, failing) if failing else set()
    failing = min(marked, default=None)
    lines = [f"{chr(0x2717) if number in marked else ' '} {number:4}  {line}"
             for number, line in enumerate(test.text.split("\n"), test.line)]
    if len(lines) > lines_max and failing:
        at = failing - test.line
        first = max(0, min(at - lines_max // 2, len(lines) - lines_max))
        lines = lines[first:first + lines_max]
    return lines[:lines_max]
