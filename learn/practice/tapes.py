"""The tape of a test: what went into each RaftNode, and what came out.

tape.cc writes it. The core knows no clock and no thread, so the same inputs give
the same outputs. Where the learner's tape and the course's part, the learner's
function has decided otherwise.
"""
import contextlib
import dataclasses
import json
import pathlib
from typing import Any

from learn.practice import claims, limits
from learn.practice.kits import BuildError
from learn.practice.verdicts import Checker, Failed

Event = dict[str, Any]
_LIMITS = limits.Limits(cpu_seconds=10, seconds=20.0)


@dataclasses.dataclass(frozen=True)
class Difference:
    """Two tapes, and the index of the first event that differs. Where a process has
    ended before its test did, `..._end` says why."""
    mine: list[Event]
    course: list[Event]
    at: int
    mine_end: str = ""
    course_end: str = ""


def read(path: pathlib.Path) -> list[Event]:
    """The events, and behind them the number of calls, unless the process was
    killed. A last line that was cut off is left out."""
    events: list[Event] = []
    # No file, or half a line.
    with contextlib.suppress(FileNotFoundError, ValueError):
        with open(path, encoding="utf-8", errors="replace") as lines:
            events.extend(map(json.loads, lines))
    return events


def first_difference(mine: list[Event], course: list[Event]) -> int | None:
    """None if the tapes are equal."""
    for at, (one, other) in enumerate(zip(mine, course)):
        if one != other:
            return at
    return None if len(mine) == len(course) else min(len(mine), len(course))


def compare(checker: Checker, failed: Failed) -> Difference | None:
    """Runs the test once more, with the course's functions. None where there is
    no tape, or no difference."""
    mine, calls = _without_calls(read(checker.tape))
    if not mine:
        return None
    folder = checker.work / "course"
    folder.mkdir(parents=True, exist_ok=True)
    program = folder / failed.kit.program
    tape = checker.work / "course.jsonl"
    tape.unlink(missing_ok=True)
    try:
        # Each time: the course may have changed since the last one.
        checker.bench.link(checker.kits, failed.kit, {}, program)
    except BuildError:
        return None
    # An assertion has stopped the learner's node: the course's goes no further.
    until = {"PRACTICE_CALLS": str(calls)} if calls else {}
    done = limits.run([str(program), *failed.arguments], _LIMITS,
                      {"PRACTICE_TAPE": str(tape), **until})
    course, _ = _without_calls(read(tape))
    at = first_difference(mine, course)
    if done.status is None and at == len(course):
        return None  # a busy machine: only the end of the tape is missing
    return None if at is None else Difference(
        mine, course, at, claims.end_of_process(failed.said),
        claims.end_of_process(done.errors))


def _without_calls(events: list[Event]) -> tuple[list[Event], int]:
    last = events[-1] if events else {}
    return (events[:-1], last["calls"]) if "calls" in last else (events, 0)
