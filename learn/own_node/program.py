"""A process of the learner's program, on Linux, a Mac or Windows. It may do anything:
hang, print or allocate without end, and leave others behind."""
from __future__ import annotations

import contextlib
import os
import pathlib
import queue
import shlex
import subprocess
import sys
import time
from typing import IO, List, Optional

from learn import processes
from learn.own_node.verdict import NoAnswer

IS_LINUX = sys.platform == "linux"
LOOK_S = 1.0  # at what it uses, while it answers
LINE_BYTES_MAX = 4 << 20
MEMORY_BYTES_MAX = 4 << 30  # of each process: what it uses, not what it reserves; on Linux


def split(words: List[str]) -> List[str]:
    """A command, which was given as one word or as several. On Windows, cmd.exe does not
    know the quotes '…', and paths have backslashes."""
    if len(words) == 1 or words[0].startswith("'"):
        words = shlex.split(words[0]) if os.name != "nt" else [
            word.strip('"') for word in shlex.split(" ".join(words).strip("'"), posix=False)]
    name, is_set, _ = words[0].partition("=")  # LOG=debug python3 my_node.py
    return ["env"] * bool(is_set and name.isidentifier()) + words


class Child:
    """A command's process, with all that it starts."""
    processes_max = 200

    def __init__(self, command: List[str]) -> None:
        self.command = command
        self.process: Optional[subprocess.Popen[bytes]] = None

    def spawn(self, words: List[str], errors: Optional[int]) -> subprocess.Popen[bytes]:
        try:
            self.process = processes.start(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                           stderr=errors)
        except OSError as error:
            raise NoAnswer(f"{self.command[0]} does not start: {error.strerror}") from None
        self.next_look = time.monotonic() + LOOK_S
        return self.process

    def kill(self) -> None:
        if self.process:
            processes.end(self.process)
            with contextlib.suppress(OSError):  # What it has not read is lost.
                self.process.stdin.close()  # type: ignore[union-attr]
            self.process = None

    def group(self) -> List[pathlib.Path]:
        """Its processes' directories in /proc, which only Linux has."""
        return processes.group(self.process.pid) if IS_LINUX and self.process else []

    def look(self) -> None:
        """At what it uses, with those that it has started. Only Linux tells."""
        self.next_look = time.monotonic() + LOOK_S
        members, pages = self.group(), 0
        for entry in members:
            with contextlib.suppress(OSError):
                _, resident, shared, *_ = (entry / "statm").read_text("ascii").split()
                pages = max(pages, int(resident) - int(shared))
        if len(members) > self.processes_max:
            raise NoAnswer("the program keeps starting processes")
        if pages and pages * os.sysconf("SC_PAGE_SIZE") > MEMORY_BYTES_MAX:
            raise NoAnswer(f"the program uses more than {MEMORY_BYTES_MAX / 2**30:g} GiB of memory")

    def how_it_ended(self) -> str:
        assert self.process
        try:
            status = self.process.wait(3)
        except subprocess.TimeoutExpired:
            return "the program has closed its output"
        if status < 0:
            return f"the program was killed by signal {-status}"
        return f"the program exited with status {status}"


def read_lines(output: IO[bytes], lines: queue.Queue[bytes]) -> None:
    """An empty line is the end. What prints without end has to wait."""
    line = b"\n"
    while line.endswith(b"\n") and lines.qsize() < 10:
        line = output.readline(LINE_BYTES_MAX)
        lines.put(line)
    if line:
        lines.put(b"")
