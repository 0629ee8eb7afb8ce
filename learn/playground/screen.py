"""The playground in a terminal: commands and their stories scroll by, and one table stays below.

Where the input or the output is no terminal, nothing is erased, and each line has its table.
"""
import contextlib
import importlib
import io
import shutil
import sys

from learn.playground import transcript
from learn.playground.engine import Cluster, Engine, Report, Verdict
from learn.playground.table import Table
from learn.practice.terminal import Terminal


class Screen:
    """A subclass may know more words, and may show more below the table."""

    # The words that end converse(), and what it then returns.
    _leaving = {"quit": "q", "q": "q", "exit": "q"}

    def __init__(self, terminal: Terminal, engine: Engine) -> None:
        self._terminal = terminal
        self._engine = engine
        self._cluster: Cluster | None = None  # as the last table has shown it
        self._verdict: Verdict = {"state": "none", "text": ""}
        self._rows_to_erase = 0  # of that table, and of the prompt below it

    def converse(self) -> str:
        """Takes lines of commands until the learner leaves."""
        if isinstance(sys.stdin, io.TextIOWrapper):
            with contextlib.suppress(io.UnsupportedOperation):  # It has been read from.
                sys.stdin.reconfigure(errors="replace")
        while (line := self._read_line()).lower() not in self._leaving:
            self.obey(line)
        return self._leaving[line.lower()]

    def take_over(self, cluster: Cluster) -> None:
        """Lets the learner go on from where a script has left the engine."""
        self._cluster = cluster
        self._terminal.write("\n")
        self.run("")
        self.converse()

    def obey(self, line: str) -> None:
        """Does what the learner has typed."""
        self.run(line)

    def run(self, line: str) -> None:
        """Carries out the commands of a line, and shows what they have caused."""
        self._tell(self._engine.run(line))

    def _tell(self, reports: list[Report]) -> None:
        terminal = self._terminal
        if not reports and not terminal.clears:
            return
        told = [text for report in reports
                for text in transcript.lines_of(report, terminal.width, terminal.paint)]
        before = self._cluster
        if reports:
            self._cluster, self._verdict = reports[-1]["cluster"], reports[-1]["verdict"]
        if any(report["help"] for report in reports):  # It needs the whole window.
            self._draw(told, self._below_help())
        else:
            self._draw(told, self._standing(before))

    def _standing(self, before: Cluster | None = None) -> list[str]:
        """The table, and what belongs to it."""
        if not self._cluster:
            return []
        terminal = self._terminal
        table = Table(self._cluster, terminal.width,
                      terminal.paint if terminal.has_colours else None)
        return ["", *table.rows(before), *self._below(table), ""]

    def _below(self, table: Table) -> list[str]:
        return [*table.snapshots(), "", *table.legend()]

    def _below_help(self) -> list[str]:
        return []

    def _draw(self, told: list[str], standing: list[str]) -> None:
        """`told` stays in the window, and `standing` until the next call."""
        erase = f"\r\x1b[{self._rows_to_erase}A\x1b[J" if self._rows_to_erase else ""
        self._terminal.write(erase + "".join(f"{text}\n" for text in told + standing))
        self._rows_to_erase = len(standing) if self._terminal.clears else 0

    def _read_line(self) -> str:
        """At the end of the input, that is "quit"."""
        if not self._terminal.is_interactive:
            return (sys.stdin.readline() or "quit").strip()
        with contextlib.suppress(ImportError):
            importlib.import_module("readline")  # It gives input() a history and the arrow keys.
        try:
            line = input(transcript.PROMPT)
        except EOFError:
            self._terminal.write("\n")
            return "quit"
        if self._terminal.clears:
            typed = len(transcript.PROMPT + line)
            self._rows_to_erase += 1 + typed // shutil.get_terminal_size().columns
        return line.strip()
