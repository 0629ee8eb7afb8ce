"""Runs the playground's engine, a C++ program that simulates a cluster, as a child process.

The engine returns a JSON report for each command. report.h describes the fields of these types."""
from __future__ import annotations

import contextlib
import json
import pathlib
import subprocess
from types import TracebackType
from typing import TypedDict

from learn import processes
from learn.practice.course import Failure


class Entry(TypedDict):
    index: int
    term: int
    kind: str
    key: str
    value: str
    client: str
    serial: int
    is_stored: bool
    is_committed: bool


class Session(TypedDict):
    client: str
    serial: int
    index: int
    result: str


class Node(TypedDict):
    id: int
    is_running: bool
    role: str
    term: int
    vote: int
    commit_index: int
    snapshot_index: int
    snapshot: dict[str, str]
    log: list[Entry]
    store: dict[str, str]
    sessions: list[Session]
    members: list[int]
    new_members: list[int]
    is_disk_hung: bool


class Cluster(TypedDict):
    nodes: list[Node]
    cuts: list[dict[str, int]]  # each with the keys "from" and "to"
    delay_ms: int
    delays: list[dict[str, int]]  # each with the keys "from", "to" and "ms"
    notes: list[dict[str, str]]  # sentences, each under the key "text"
    has_logs: bool
    has_elections: bool


class Answer(TypedDict):
    command: str
    is_late: bool
    outcome: str
    text: str


class Verdict(TypedDict):
    state: str  # "open", "won" or "lost"; "none" without a goal
    text: str


class Report(TypedDict):
    command: str
    mistake: str
    story: list[dict[str, str]]  # sentences, each under the key "text"
    answers: list[Answer]
    help: list[dict[str, str]]  # each with the keys "form" and "meaning"
    details: str  # of "help COMMAND", with a line for each paragraph
    cluster: Cluster
    verdict: Verdict
    is_forced: bool


class Engine:
    """A context manager for the engine's process. The output of the learner's functions goes to the
    file `output`."""

    def __init__(self, program: pathlib.Path, output: pathlib.Path) -> None:
        self._output = output
        with open(output, "wb") as file:
            self._process = processes.start([str(program)], stdin=subprocess.PIPE,
                                            stdout=subprocess.PIPE, stderr=file)

    def __enter__(self) -> "Engine":
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None,
                 trace: TracebackType | None) -> None:
        # Leaving the `with` of a Popen closes its pipes.
        with contextlib.suppress(BrokenPipeError), self._process:
            processes.kill(self._process)

    def run(self, line: str) -> list[Report]:
        """Runs the commands of the line, up to the first invalid one. Returns a report for each."""
        assert self._process.stdin and self._process.stdout
        try:
            self._process.stdin.write(line.replace("\n", " ").encode(errors="replace") + b"\n")
            self._process.stdin.flush()
            answer = self._process.stdout.readline()
        except BrokenPipeError:
            answer = b""
        if not answer.endswith(b"\n"):
            raise Failure(f"the playground has ended unexpectedly: see {self._output}")
        reports: list[Report] = json.loads(answer.decode(errors="replace"))
        return reports
