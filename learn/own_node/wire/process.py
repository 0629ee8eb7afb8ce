"""The learner's program, and how long the examiner waits for it.

No verdict may depend on how busy the machine is. So patience is not measured by the clock: it runs
out while the program sleeps, or while it uses the processor, but not while it waits for a core.
Only Linux shows the difference, in /proc. Elsewhere the clock has to do."""
from __future__ import annotations

import collections
import contextlib
import io
import os
import pathlib
import queue
import subprocess
import threading
import time
from typing import IO, Callable, Deque, List, TypeVar

from learn.own_node.program import IS_LINUX, LINE_BYTES_MAX, Child
from learn.own_node.verdict import Mistake

MIB = 1 << 20
POLL_S = 0.01
START_S = 8.0  # of sleep, until its first connection
WORK_S = 5.0   # of processor time, for one thing that the examiner waits for
CLOCK_S = 120.0 if IS_LINUX else 10.0

T = TypeVar("T")


class Doubt(Mistake):
    """A mistake that rests on timing. It counts only if a second run of the step shows it again."""


class Skip(Exception):
    """The step can't be judged on this machine."""


class Program(Child):
    processes_max = 1000  # A relay may fork for each connection.

    def __init__(self, command: List[str], patience_s: float) -> None:
        super().__init__(command)
        self.patience_s = patience_s
        self.slept_s = 0.0  # in all waits
        self.printed: Deque[bytes] = collections.deque(maxlen=16)  # its last debug output
        self.lines: queue.Queue[bytes] = queue.Queue()  # a client's stdout
        self.unfinished = bytearray()  # what follows the last newline there
        self.processes: List[pathlib.Path] = []
        self.listed_at = 0.0

    def run(self, *arguments: int, is_client: bool = False) -> None:
        process = self.spawn([*self.command, *map(str, arguments)],
                             subprocess.PIPE if is_client else subprocess.STDOUT)
        self.listed_at = 0.0
        in_background(self.keep, process.stderr or process.stdout)
        if is_client:
            self.lines, self.unfinished = queue.Queue(), bytearray()
            in_background(split_lines, process.stdout, self.lines, self.unfinished)

    def keep(self, output: IO[bytes]) -> None:
        while line := output.readline(MIB):
            # The stack trace of Java or JavaScript would push the exception's name out.
            if not line.lstrip().startswith(b"at "):
                self.printed.append(line[:200].rstrip())

    def tell(self, line: bytes) -> None:
        """A short line is in its stdin when this returns. A long one may have to wait for room."""
        assert self.process and self.process.stdin
        stdin = self.process.stdin

        def write() -> None:
            with contextlib.suppress(OSError, ValueError):  # It has ended.
                stdin.write(line)
                stdin.flush()
        in_background(write).join(1 if len(line) < 512 else 0)

    def has_ended(self) -> bool:
        return not self.process or self.process.poll() is not None

    # --- What /proc shows ---

    def stats(self, of_threads: bool = False, age_s: float = 0.1) -> List[List[bytes]]:
        """For each process or thread, the fields of proc_pid_stat(5) from the third one on.
        Finding the processes is slow, so their list may be `age_s` old."""
        if time.monotonic() >= self.listed_at + age_s:
            self.processes, self.listed_at = self.group(), time.monotonic()
        stats = []
        for process in self.processes:
            with contextlib.suppress(OSError):  # It has just ended.
                for task in os.listdir(process / "task") if of_threads else [""]:
                    path = f"{process}/task/{task}/stat" if task else f"{process}/stat"
                    with contextlib.suppress(OSError), open(path, "rb", 0) as file:
                        stats.append(file.read().rpartition(b") ")[2].split())
        return [stat for stat in stats if stat]

    def is_asleep(self) -> bool:
        return IS_LINUX and not any(stat[0] in b"RD" for stat in self.stats(of_threads=True))

    def worked_s(self) -> float:
        ticks = sum(int(stat[11]) + int(stat[12]) for stat in self.stats())
        return ticks and ticks / os.sysconf("SC_CLK_TCK")

    def descriptors(self) -> List[str]:
        targets = []
        for process in self.group():
            with contextlib.suppress(OSError):
                for link in (process / "fd").iterdir():
                    with contextlib.suppress(OSError):
                        targets.append(os.readlink(link))
        return targets

    def sockets(self) -> int:
        return sum(target.startswith("socket:") for target in self.descriptors())

    def footprint(self) -> List[int]:
        """Threads, descriptors, and MiB of virtual memory, which has each unjoined thread's
        stack. A JVM's memory does not count: it frees direct buffers only when it must."""
        threads = len(self.stats(of_threads=True, age_s=0))
        descriptors = self.descriptors()
        is_java = any(target.endswith("/lib/modules") for target in descriptors)
        memory = 0 if is_java else sum(int(stat[20]) for stat in self.stats())
        return [threads, len(descriptors), memory // MIB]

    # --- Waiting ---

    def wait(self, wish: str, attempt: Callable[[], T], patience_s: float = 0,
             work_s: float = WORK_S) -> T:
        """Repeats `attempt`, which may block for POLL_S, until its result is true."""
        began = looked = time.monotonic()
        give_up_at = self.slept_s + max(patience_s, self.patience_s)
        # Each is observed before an attempt, and counts if that attempt still fails.
        was_asleep = had_ended = False
        worked_before = None
        while not (result := attempt()):
            now = time.monotonic()
            if now < looked + POLL_S:
                continue
            if had_ended:
                raise Mistake(f"expected {wish}")
            self.slept_s += was_asleep * min(now - looked, 3 * POLL_S)
            if now > self.next_look:
                self.look()
            worked = self.worked_s()
            worked_before = worked if worked_before is None else worked_before
            if self.slept_s > give_up_at or now > began + CLOCK_S:
                raise Doubt(f"expected {wish}, but nothing happened")
            if worked > worked_before + work_s:
                raise Doubt(f"expected {wish}, but it keeps the processor busy")
            looked, was_asleep, had_ended = now, self.is_asleep(), self.has_ended()
        return result

    def settle(self) -> None:
        """Lets the program deal with all that it has received. One that spins is never done."""
        if not IS_LINUX:
            return time.sleep(0.1)
        enough_s, deadline = self.worked_s() + WORK_S / 20, time.monotonic() + 10
        quiet = 0
        while quiet < 2 and self.worked_s() < enough_s and time.monotonic() < deadline:
            time.sleep(POLL_S / 4)
            quiet = quiet + 1 if self.is_asleep() else 0

    def check_sleeps(self) -> None:
        """A loop that spins may block for a moment, but is not asleep at every look. A compiler or
        a garbage collector finishes."""
        def is_resting() -> bool:
            worked_s, asleep = self.worked_s(), [self.is_asleep()]
            for _ in range(5):
                time.sleep(POLL_S)
                asleep.append(self.is_asleep())
            return all(asleep) and self.worked_s() < worked_s + 2.5 * POLL_S
        self.wait("that it sleeps while there is nothing to do", is_resting, CLOCK_S, WORK_S / 2)


def split_lines(output: io.BufferedReader, lines: queue.Queue[bytes],
                unfinished: bytearray) -> None:
    """An empty line is the end. What prints without end has to wait."""
    while lines.qsize() < 10 and len(unfinished) < LINE_BYTES_MAX and (piece := output.read1(MIB)):
        *ends, rest = piece.split(b"\n")
        for end in ends:
            line = bytes(unfinished) + end + b"\n"
            unfinished.clear()
            lines.put(line)
        unfinished += rest
    if unfinished:
        lines.put(bytes(unfinished))
    lines.put(b"")


def in_background(function: Callable[..., None], *arguments: object) -> threading.Thread:
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread
