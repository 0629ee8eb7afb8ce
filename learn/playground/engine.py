"""The engine's process, and its reports. report.h describes their fields."""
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
    is_stored: bool
    is_committed: bool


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
    members: list[int]
    new_members: list[int]
    is_disk_hung: bool


class Cluster(TypedDict):
    nodes: list[Node]
    cuts: list[dict[str, int]]  # from, to
    delay_ms: int
    delays: list[dict[str, int]]  # from, to, ms
    has_logs: bool
    has_elections: bool


class Answer(TypedDict):
    command: str
    is_late: bool
    outcome: str
    text: str


class Verdict(TypedDict):
    state: str
    text: str


class Report(TypedDict):
    command: str
    mistake: str
    story: list[dict[str, str]]  # text
    answers: list[Answer]
    help: list[dict[str, str]]  # form, meaning
    cluster: Cluster
    verdict: Verdict
    is_forced: bool


class Engine:
    """Runs within `with`. What the learner's functions print goes to the file `output`."""

    def __init__(self, program: pathlib.Path, output: pathlib.Path) -> None:
        self._output = output
        with open(output, "wb") as file:
            self._process = processes.start([str(program)], stdin=subprocess.PIPE,
                                            stdout=subprocess.PIPE, stderr=file)

    def __enter__(self) -> "Engine":
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None,
                 trace: TracebackType | None) -> None:
        with contextlib.suppress(BrokenPipeError), self._process:  # It closes the pipes.
            processes.kill(self._process)

    def run(self, line: str) -> list[Report]:
        """A report for each command of the line, up to the first mistake."""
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
