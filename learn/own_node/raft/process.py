"""Runs a learner's Raft node as a child process, which prints one line for each line of input."""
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

from learn import processes, utf8
from learn.own_node.program import Child, read_lines
from learn.own_node.verdict import NoAnswer

ANSWER_S = 60  # the time limit of a response: `go run` compiles first, and the machine may be busy
HINT_S = 4  # After this long without a response, read() prints a hint.
LATE_OUTPUT_S = 3  # the time that a silent program gets to exit
POLL_S = 0.1


class Process(Child):
    """Implements node.Program with a child process."""
    # All instances share these. The time limit shrinks each time that it expires, but read()
    # always allows several times as long as the slowest response so far.
    time_limit_s = float(ANSWER_S)
    slowest_s = 0.0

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
        # The lines of its output. The last element is b"".
        self.lines: queue.Queue[bytes] = queue.Queue()
        threading.Thread(target=read_lines, args=(output, self.lines), daemon=True).start()
        # Extra lines before the first response may explain a failure to start.
        self.has_answered = False

    def write(self, line: str) -> None:
        assert self.process and self.process.stdin
        if self.has_answered and not self.lines.empty() and self.lines.queue[0]:
            raise NoAnswer("it printed an extra line, which responds to no event: "
                           + self.lines.get().decode("utf-8", "replace").strip())
        with contextlib.suppress(OSError):  # If the program has exited, read() reports that.
            self.process.stdin.write(line.encode() + b"\n")
            self.process.stdin.flush()

    def read(self) -> str:
        timeout_s = max(Process.time_limit_s, 1 + 4 * Process.slowest_s)
        waited_s = 0.0
        while True:
            try:
                line = self.lines.get(timeout=POLL_S)
                break
            except queue.Empty:
                waited_s += POLL_S
            self.check_resources()
            if waited_s >= timeout_s:
                raise NoAnswer(self.describe_silence(timeout_s))
            if waited_s - POLL_S < HINT_S <= waited_s:
                print("No response yet. Is the program still compiling, or does it not end its "
                      "response with a newline and flush it?", file=sys.stderr)
        Process.slowest_s = max(Process.slowest_s, waited_s)
        self.has_answered = True
        if time.monotonic() > self.next_check:
            self.check_resources()
        if not line:
            raise NoAnswer(self.how_it_ended())
        answer = line.decode("utf-8-sig", "replace").strip()
        if not answer.startswith("{"):
            # Java says on stdout why it does not start. So if the program fails within two
            # seconds, report all that it has printed.
            with contextlib.suppress(subprocess.TimeoutExpired):
                if self.process.wait(2):  # type: ignore[union-attr]
                    time.sleep(POLL_S)
                    rest = b"".join(self.lines.queue).decode("utf-8", "replace").strip()
                    raise NoAnswer(f"{self.how_it_ended()}. It says: {answer} {rest}")
        try:
            return utf8.decode(line).strip()
        except utf8.NotUtf8:
            raise NoAnswer("its output is not UTF-8") from None

    def describe_silence(self, timeout_s: float) -> str:
        """Explains a missing response, by the output that appears when the program ends."""
        assert self.process and self.process.stdin
        Process.time_limit_s = min(Process.time_limit_s, 20) / 2
        # Most programs exit at the end of their input, and then flush their output.
        with contextlib.suppress(OSError):
            self.process.stdin.close()
        output = self.late_output()
        if not output:
            processes.kill(self.process)  # This ends a line that the program has begun.
            output = self.late_output()
        if output.endswith(b"\n"):
            return ("the program flushes its output too late, or waits for more input. Respond to "
                    "each line at once, and flush the response")
        if output:
            return ("the program's response does not end with a newline. Print one after each "
                    "response, and then flush the output")
        return (f"no response for {timeout_s:g} s. A node prints one line for each event, and "
                "flushes its output")

    def late_output(self) -> bytes:
        """Returns the next line of output, which may lack its newline, or b"" if none comes."""
        try:
            return self.lines.get(timeout=LATE_OUTPUT_S)
        except queue.Empty:
            return b""
