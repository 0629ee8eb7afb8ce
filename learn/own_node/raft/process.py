"""The process of a learner's node: a line goes in, and a line comes back."""
from __future__ import annotations

import contextlib
import os
import pathlib
import queue
import subprocess
import sys
import threading
import time
from typing import List

from learn.own_node.program import Child, read_lines
from learn.own_node.verdict import NoAnswer

ANSWER_S = 60  # `go run` compiles first, and the machine may be busy
HINT_S = 4
POLL_S = 0.1


class Process(Child):
    """A node.Program."""
    patience_s = float(ANSWER_S)  # It is less after each silence, but enough for the
    slowest_s = 0.0               # slowest answer of all.

    def __init__(self, command: List[str], directory: pathlib.Path) -> None:
        super().__init__(command)
        self.directory = str(directory)
        directory.mkdir()

    def start(self, file_blocks_max: int = 0) -> None:
        words, errors = self.command, None
        if file_blocks_max and os.name != "nt":
            words = ["sh", "-c", f'ulimit -f {file_blocks_max}; exec "$@"', "sh", *words]
            errors = subprocess.DEVNULL
        output = self.spawn(words, errors).stdout
        self.lines: queue.Queue[bytes] = queue.Queue()
        threading.Thread(target=read_lines, args=(output, self.lines), daemon=True).start()
        self.has_answered = False  # Before, it may say why it does not start.

    def write(self, line: str) -> None:
        assert self.process and self.process.stdin
        if self.has_answered and not self.lines.empty() and self.lines.queue[0]:
            raise NoAnswer("it printed an extra line, which responds to no event: "
                           + self.lines.get().decode("utf-8", "replace").strip())
        with contextlib.suppress(OSError):  # The end of its output says so, too.
            self.process.stdin.write(line.encode() + b"\n")
            self.process.stdin.flush()

    def read(self) -> str:
        timeout_s = max(Process.patience_s, 1 + 4 * Process.slowest_s)
        waited_s = 0.0
        while True:
            try:
                line = self.lines.get(timeout=POLL_S)
                break
            except queue.Empty:
                waited_s += POLL_S
            self.look()
            if waited_s >= timeout_s:
                raise NoAnswer(self.describe_silence(timeout_s))
            if waited_s - POLL_S < HINT_S <= waited_s:
                print("No response yet. Is the program still compiling, or does it not flush its "
                      "output?", file=sys.stderr)
        Process.slowest_s = max(Process.slowest_s, waited_s)
        self.has_answered = True
        if time.monotonic() > self.next_look:
            self.look()
        if not line:
            raise NoAnswer(self.how_it_ended())
        answer = line.decode("utf-8-sig", "replace").strip()
        if not answer.startswith("{"):
            # Java says on stdout why it does not start.
            with contextlib.suppress(subprocess.TimeoutExpired):
                if self.process.wait(2):  # type: ignore[union-attr]
                    time.sleep(POLL_S)
                    rest = b"".join(self.lines.queue).decode("utf-8", "replace").strip()
                    raise NoAnswer(f"{self.how_it_ended()}. It says: {answer} {rest}")
        return answer

    def describe_silence(self, timeout_s: float) -> str:
        """An answer that waits in the program's memory comes with the end of its input."""
        assert self.process and self.process.stdin
        Process.patience_s = min(Process.patience_s, 20) / 2
        with contextlib.suppress(OSError, queue.Empty):
            self.process.stdin.close()
            if self.lines.get(timeout=3):
                return "the program flushes its output too late. Flush it after each line"
        return (f"no response for {timeout_s:g} s. A node prints one line for each event, and "
                "flushes its output")
