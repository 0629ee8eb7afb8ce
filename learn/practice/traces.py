"""Compares the trace of a test run with the learner's functions to a trace with the course's.

A trace lists the inputs and outputs of each RaftNode; trace_recorder.cc writes it. The Raft core is
deterministic, so the same inputs give the same outputs. The first difference between the two traces
therefore shows where the learner's function has decided differently. The order in which a node
sends to different receivers is no decision, because the network may change it anyway.
"""
from __future__ import annotations

import contextlib
import dataclasses
import json
import pathlib
from typing import Any

from learn.practice import claims, limits
from learn.practice.kits import BuildError
from learn.practice.verdicts import TRACE_VARIABLE, Checker, Failed

Event = dict[str, Any]
_TIME = ("clock", "ticks")  # an event's number, and the ticks since the event before it
_LIMITS = limits.Limits(cpu_seconds=10, seconds=20.0)


@dataclasses.dataclass(frozen=True)
class Difference:
    """The learner's trace, the course's, and the index of the first event that differs. If a
    process ended before its test did, `mine_end` or `course_end` says why."""
    mine: list[Event]
    course: list[Event]
    at: int
    mine_end: str = ""
    course_end: str = ""


def read(path: pathlib.Path) -> list[Event]:
    """Returns the trace's events. The last item is {"calls": N}, unless the process was killed.
    N counts the calls of a RaftNode's tick(), receive() and take_output()."""
    events: list[Event] = []
    # The file may be missing, and its last line may be incomplete.
    with contextlib.suppress(FileNotFoundError, ValueError):
        with open(path, encoding="utf-8", errors="replace") as lines:
            events.extend(map(json.loads, lines))
    return events


def first_difference(mine: list[Event], course: list[Event]) -> int | None:
    """Returns the index of the first event that differs, or None if the traces are equal."""
    for at, (one, other) in enumerate(zip(mine, course)):
        if one != other:
            return at
    return None if len(mine) == len(course) else min(len(mine), len(course))


def compare(checker: Checker, failed: Failed) -> Difference | None:
    """Reruns the failed test with the course's functions, and compares the traces. Returns None if
    there is no trace, or no difference in what a node does."""
    mine, calls = _without_calls(read(checker.trace))
    if not mine:
        return None
    folder = checker.work / "course"
    folder.mkdir(parents=True, exist_ok=True)
    program = folder / failed.kit.program
    trace = checker.work / "course.jsonl"
    trace.unlink(missing_ok=True)
    try:
        # Always link again, because the course may have changed since the last check.
        checker.bench.link(checker.kits, failed.kit, objects={}, result=program)
    except BuildError:
        return None
    # An assertion has ended the learner's run early, so end the course's trace at the same call.
    until = {"PRACTICE_CALLS": str(calls)} if calls else {}
    done = limits.run([str(program), *failed.arguments], _LIMITS,
                      {TRACE_VARIABLE: str(trace), **until})
    course, _ = _without_calls(read(trace))
    mine, course = _with_sorted_sends(mine), _with_sorted_sends(course)
    at = first_difference(mine, course)
    if at is not None and all(_is_input(trace, at) for trace in (mine, course)):
        return None  # The test delivers messages in another order, so the rest can't be compared.
    if done.status is None and at == len(course):
        return None  # A limit has cut the course's trace short.
    return None if at is None else Difference(
        mine, course, at, claims.end_of_process(failed.message),
        claims.end_of_process(done.errors))


def _is_input(events: list[Event], at: int) -> bool:
    return at < len(events) and events[at].get("event") == "receive"


def _with_sorted_sends(events: list[Event]) -> list[Event]:
    """Sorts the messages that a node sends at once by receiver. The fields _TIME stay in place."""
    batches: list[list[Event]] = []  # An event that is no send is a batch of its own.
    for event in events:
        before = batches[-1][-1] if batches else {}
        are_sends = before.get("event") == event.get("event") == "send"
        if not (are_sends and before["node"] == event["node"] and "ticks" not in event):
            batches.append([])
        batches[-1].append(event)
    result: list[Event] = []
    for batch in batches:
        for place, event in zip(batch, sorted(batch, key=lambda one: one.get("to", 0))):
            result.append({name: value for name, value in event.items() if name not in _TIME}
                          | {name: place[name] for name in _TIME if name in place})
    return result


def _without_calls(events: list[Event]) -> tuple[list[Event], int]:
    """Splits the result of read() into the events and the number of calls (0 if it is unknown)."""
    last = events[-1] if events else {}
    return (events[:-1], last["calls"]) if "calls" in last else (events, 0)
