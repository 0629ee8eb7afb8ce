"""Reads and produces recordings: runs of the playground as a page of the course shows them.

    ```playground 6
    > cluster 3; nominate 1; cut 1
    > put color blue    Node 1 stores entry 2.  → no answer yet

      node role      term vote  entry 1    2     store
      …
    ```

The number is the stage. A line with one command is followed by its story. A line with several
commands is only set-up, and has no story. A comment follows two spaces and a "#".
"""
from __future__ import annotations

import dataclasses
import re
from collections.abc import Iterator

from learn import markdown
from learn.playground import transcript
from learn.playground.engine import Cluster, Engine, Report
from learn.playground.table import Table
from learn.practice.course import Failure

_WIDTH = 77  # so that a recording still fits 80 columns when it is indented
_WORDS = r"\S+(?: \S+)*"
_SCRIPT_LINE = re.compile(rf"> ({_WORDS}(?:  # {_WORDS})?)")


@dataclasses.dataclass(frozen=True)
class Recording:
    line: int  # the line number of its opening fence in the page, from 1
    stage: int
    lines: list[str]

    @property
    def script(self) -> list[str]:
        """Returns the lines of commands, with their comments but without their output."""
        return [typed[1] for line in self.lines if (typed := _SCRIPT_LINE.match(line))]

    def said_after(self, comment: str) -> list[str]:
        """Returns the output of each command that has this comment."""
        return re.findall(rf"(?m)^> .*  {re.escape(comment)}(.*\n(?: .*\n)*)",
                          "\n".join(self.lines) + "\n")


def find(text: str) -> Iterator[Recording]:
    """Yields the recordings in the Markdown of a page."""
    for block in markdown.parse(text):
        if recorded := of_block(block):
            yield recorded


def of_block(block: markdown.Block) -> Recording | None:
    """Returns the recording that the block is, if it is one."""
    fence = re.fullmatch(r"playground (\d)", block.info)
    return Recording(block.start + 1, int(fence[1]), block.lines) if fence else None


@dataclasses.dataclass(frozen=True)
class Take:
    """The result of running a script (lines of commands) in an engine."""
    told: list[Report]  # a report for each line of the script
    before: Cluster | None = None  # the cluster at the start, if this script continues another

    @property
    def cluster(self) -> Cluster:
        return self.told[-1]["cluster"]

    def as_on_a_page(self) -> list[str]:
        """Returns the lines of the recording: the commands with their stories, and the table. The
        first table of logs has the legend, because the pages' text leaves the notation to it."""
        # The lambda leaves out the colours. The table marks the rows that differ from `before`.
        stories = [line.removeprefix("  ") for report in self.told
                   for line in transcript.lines_of(report, _WIDTH + 2, lambda _, text: text)]
        table = Table(self.cluster, _WIDTH)
        legend = table.legend() if self.cluster["has_logs"] and not self.before else []
        return [*stories, "", *table.rows(self.before), *legend]


def play(engine: Engine, script: list[str], before: Take | None = None) -> Take:
    """Runs the script, and returns its reports. Raises Failure if a line is invalid or too long."""
    told = []
    for line in script:
        if len(f"> {line}") > _WIDTH:
            raise Failure(f"this line is too long for a terminal: {line}")
        reports = engine.run(line)
        if not reports or reports[-1]["mistake"]:
            raise Failure(f"{line}: {reports[-1]['mistake'] if reports else 'this is no command'}")
        report = reports[-1]
        report["command"] = line
        if len(reports) > 1:
            report["story"], report["answers"] = [], []
        told.append(report)
    return Take(told, before.cluster if before else None)
