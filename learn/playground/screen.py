"""The playground in a terminal. Commands and their stories scroll by, and one table of the nodes
stays below them.

If the input or the output is not a terminal, nothing is erased, and a table follows each line.
"""
import contextlib
import io
import itertools
import shutil
import sys
from collections.abc import Collection

from learn import utf8
from learn.playground import prompt, transcript
from learn.playground.engine import Cluster, Engine, Report, Verdict
from learn.playground.table import Table
from learn.practice.course import Failure
from learn.practice.terminal import Terminal


class Screen:
    """A subclass may handle more commands, and may show more lines below the table."""

    # The words that end interact(), each with the value that interact() then returns.
    _exit_words = {"quit": "q", "q": "q", "exit": "q"}
    # The commands that a subclass handles in handle_line(), which gets each of them alone.
    _own_words: Collection[str] = ()

    def __init__(self, terminal: Terminal, engine: Engine) -> None:
        self._terminal = terminal
        self._engine = engine
        self._cluster: Cluster | None = None  # as the last table has shown it
        # The engine's last verdict on a mission or on Raft's guarantees, for subclasses.
        self._verdict: Verdict = {"state": "none", "text": ""}
        self._rows_to_erase = 0  # of that table, and of the prompt below it
        self._has_mistake = False  # whether the engine has refused a command of the current line

    def interact(self) -> str:
        """Reads and runs lines of commands until the learner leaves. Returns a value of
        _exit_words."""
        if isinstance(sys.stdin, io.TextIOWrapper):
            # reconfigure() fails if stdin has already been read from.
            with contextlib.suppress(io.UnsupportedOperation):
                sys.stdin.reconfigure(errors="replace")
        while True:
            # Text that is pasted in one piece may have several lines.
            for line in self._read_line().splitlines() or [""]:
                if key := self._carry_out(line):
                    if self._terminal.is_interactive:
                        self._terminal.drop_keys()  # The rest of a pasted text is for no screen.
                    return key

    def _carry_out(self, line: str) -> str:
        """Handles the line's commands, up to a mistake or a word of _exit_words. Returns that
        word's value, or else ""."""
        self._has_mistake = False
        words = {*self._exit_words, *self._own_words}
        for part in _parts_of(line, words):
            word = _first_word(part)
            if word in words and word != part.lower():
                self._refuse(part, f"The command {word} takes no further words.")
                break
            if word in self._exit_words:
                return self._exit_words[word]
            with prompt.undisturbed(self._terminal):
                self.handle_line(part)
            if self._has_mistake:
                break
        return ""

    def _refuse(self, command: str, why: str) -> None:
        terminal = self._terminal
        self._draw([terminal.paint("blue", transcript.PROMPT + command),
                    *(terminal.paint("red", line) for line in terminal.wrap(why, indent=4))],
                   self._table_lines())

    def take_over(self, cluster: Cluster) -> None:
        """Lets the learner go on from where a script has left the engine."""
        self._cluster = cluster
        self._terminal.write("\n")
        self.run("")  # An empty line only redraws the table.
        self.interact()

    def handle_line(self, line: str) -> None:
        """Handles a line that the learner has typed. A subclass may intercept its own commands
        here."""
        self.run(line)

    def run(self, line: str) -> None:
        """Carries out the commands of a line, and shows what they have caused."""
        self._show_reports(self._engine.run(line))

    def _show_reports(self, reports: list[Report]) -> None:
        terminal = self._terminal
        if not reports and not terminal.can_clear:
            return
        permanent = [text for report in reports
                for text in transcript.lines_of(report, terminal.width, terminal.paint)]
        before = self._cluster
        if reports:
            self._cluster, self._verdict = reports[-1]["cluster"], reports[-1]["verdict"]
            self._has_mistake = bool(reports[-1]["mistake"])
        # The help needs the whole window, so it has no table.
        if any(report["help"] for report in reports):
            self._draw(permanent, self._below_help())
        else:
            self._draw(permanent, self._table_lines(before))

    def _table_lines(self, before: Cluster | None = None) -> list[str]:
        """Returns the table and the lines below it. Rows that differ from `before` are marked."""
        if not self._cluster:
            return []
        terminal = self._terminal
        table = Table(self._cluster, terminal.width,
                      terminal.paint if terminal.has_colours else None)
        return ["", *table.rows(before), *self._below(table), ""]

    def _below(self, table: Table) -> list[str]:
        return [*table.snapshots(), *table.sessions(), *self._election_hint(table.cluster), "",
                *table.legend()]

    def _election_hint(self, cluster: Cluster) -> list[str]:
        """Says how to get a leader once a cluster is without one. A learner would otherwise wait
        for a timeout, as with real servers."""
        running = [node for node in cluster["nodes"] if node["is_running"]]
        has_had_election = cluster["has_elections"] and any(node["term"] for node in running)
        if not has_had_election or any(node["role"] == "leader" for node in running):
            return []
        return self._terminal.wrap("No node leads, and no election begins until you say so: type "
                                   "nominate N.")

    def _below_help(self) -> list[str]:
        """Returns the lines to show below the help, in place of the table."""
        return []

    def _draw(self, permanent: list[str], temporary: list[str]) -> None:
        """Erases the previous call's `temporary` lines, and prints both lists."""
        erase = f"\r\x1b[{self._rows_to_erase}A\x1b[J" if self._rows_to_erase else ""
        self._terminal.write(erase + "".join(f"{text}\n" for text in permanent + temporary))
        self._rows_to_erase = len(temporary) if self._terminal.can_clear else 0

    def _read_line(self) -> str:
        """Returns the next line, or "quit" at the end of the input. Raises Failure if a script is
        not UTF-8."""
        if not self._terminal.is_interactive:
            try:
                return utf8.decode(sys.stdin.buffer.readline() or b"quit")
            except utf8.NotUtf8:
                raise Failure("the script on stdin is not UTF-8; save it as UTF-8") from None
        line = prompt.read_line(self._terminal, self._redraw)
        if self._terminal.can_clear:
            columns = shutil.get_terminal_size().columns
            self._rows_to_erase += sum(1 + len(row.expandtabs()) // columns
                                       for row in (transcript.PROMPT + line).split("\n"))
        return line

    def _redraw(self) -> None:
        """Draws the table below whatever another program has printed."""
        self._rows_to_erase = 0
        self._draw([], self._table_lines())


def _parts_of(line: str, words: set[str]) -> list[str]:
    """Splits a line so that each command that begins with one of `words` is a part of its own. The
    commands between them stay together. Drops the comment. An empty line is one empty part."""
    if not line.strip():
        return [""]
    commands = filter(None, (command.strip() for command in line.partition("#")[0].split(";")))
    parts: list[str] = []
    for is_word, group in itertools.groupby(commands, lambda one: _first_word(one) in words):
        parts += group if is_word else ["; ".join(group)]
    return parts


def _first_word(command: str) -> str:
    """Returns it in lower case; "" if there is none."""
    return "".join(command.lower().split()[:1])
