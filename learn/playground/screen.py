"""The playground in a terminal: commands and their stories scroll by, and one table stays below.

Where the input or the output is no terminal, nothing is erased, and each line has its table.
"""
import contextlib
import importlib
import io
import shutil
import sys

from learn.playground import transcript
from learn.playground.engine import Cluster, Engine
from learn.playground.table import Table
from learn.practice.terminal import Terminal

_LEAVING = ("quit", "q", "exit")


class Screen:
    def __init__(self, terminal: Terminal, engine: Engine) -> None:
        self._terminal = terminal
        self._engine = engine
        self._cluster: Cluster | None = None  # as the last table has shown it
        self._rows_to_erase = 0  # of that table, and of the prompt below it

    def converse(self) -> None:
        """Takes lines of commands until the learner leaves."""
        if isinstance(sys.stdin, io.TextIOWrapper):
            sys.stdin.reconfigure(errors="replace")
        while (line := self._read_line()).lower() not in _LEAVING:
            self.run(line)

    def take_over(self, cluster: Cluster) -> None:
        """Lets the learner go on from where a script has left the engine."""
        self._cluster = cluster
        self._terminal.write("\n")
        self.run("")
        self.converse()

    def run(self, line: str) -> None:
        """Carries out the commands of a line, and shows what they have caused."""
        terminal = self._terminal
        reports = self._engine.run(line)
        if not reports and not terminal.clears:
            return
        told = [text for report in reports
                for text in transcript.lines_of(report, terminal.width, terminal.paint)]
        before = self._cluster
        self._cluster = reports[-1]["cluster"] if reports else before
        table = []
        # The help needs the whole window.
        if self._cluster and not any(report["help"] for report in reports):
            paint = terminal.paint if terminal.has_colours else None
            table = ["", *Table(self._cluster, terminal.width, paint).lines(before), ""]
        erase = f"\r\x1b[{self._rows_to_erase}A\x1b[J" if self._rows_to_erase else ""
        terminal.write(erase + "".join(f"{text}\n" for text in told + table))
        self._rows_to_erase = len(table) if terminal.clears else 0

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
