"""Runs the learner's server, client or relay, and limits how long the examiner waits for it.

No verdict may depend on how busy the machine is. So the time limits count the time that the program
sleeps and the CPU time that it uses, but not the time that it waits for a core. Only Linux shows
the difference, in /proc. Other systems have only a wall-clock limit."""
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
START_S = 8.0  # the time that a program may sleep before its first connection
CPU_LIMIT_S = 5.0  # the CPU time that a program may use in one wait
WALL_LIMIT_S = 120.0 if IS_LINUX else 10.0  # the wall-clock limit of one wait

# Positions in the lists of Program.stats().
STATE, USER_TICKS, SYSTEM_TICKS, VIRTUAL_BYTES = 0, 11, 12, 20

T = TypeVar("T")


class TimingMistake(Mistake):
    """A mistake that timing could cause. It counts only if a second run of the step also fails."""


class Skip(Exception):
    """The step can't be judged on this machine."""


class Program(Child):
    """The program under test. `sleep_limit_s` is the time that it may sleep in one wait()."""
    processes_max = 1000  # A relay may fork for each connection.

    def __init__(self, command: List[str], sleep_limit_s: float) -> None:
        super().__init__(command)
        self.sleep_limit_s = sleep_limit_s
        self.slept_s = 0.0  # the total of all waits
        self.printed: Deque[bytes] = collections.deque(maxlen=16)  # its last debug output
        self.lines: queue.Queue[bytes] = queue.Queue()  # a client's stdout
        self.unfinished = bytearray()  # the bytes of stdout after its last newline
        self.processes: List[pathlib.Path] = []  # the result of group() at the time `listed_at`
        self.listed_at = 0.0

    def run(self, *arguments: int, is_client: bool = False) -> None:
        """Starts the program. A client's stdout goes to `lines`; all other output to `printed`."""
        process = self.spawn([*self.command, *map(str, arguments)],
                             subprocess.PIPE if is_client else subprocess.STDOUT)
        self.listed_at = 0.0
        in_background(self.collect_output, process.stderr or process.stdout)
        if is_client:
            self.lines, self.unfinished = queue.Queue(), bytearray()
            in_background(split_lines, process.stdout, self.lines, self.unfinished)

    def collect_output(self, output: IO[bytes]) -> None:
        while line := output.readline(MIB):
            # The stack trace of Java or JavaScript would push the exception's name out.
            if not line.lstrip().startswith(b"at "):
                self.printed.append(line[:200].rstrip())

    def tell(self, line: bytes) -> None:
        """Writes to the program's stdin. Waits for a short line; a long one is sent in the
        background, because the pipe may be full."""
        assert self.process and self.process.stdin
        stdin = self.process.stdin

        def write() -> None:
            with contextlib.suppress(OSError, ValueError):  # The program has exited.
                stdin.write(line)
                stdin.flush()
        in_background(write).join(1 if len(line) < 512 else 0)

    def has_ended(self) -> bool:
        return not self.process or self.process.poll() is not None

    # --- Measurements from /proc ---

    def stats(self, of_threads: bool = False, age_s: float = 0.1) -> List[List[bytes]]:
        """For each process or thread, the fields of proc_pid_stat(5) from the third one on.
        Finding the processes is slow, so their list may be `age_s` old."""
        if time.monotonic() >= self.listed_at + age_s:
            self.processes, self.listed_at = self.group(), time.monotonic()
        stats = []
        for process in self.processes:
            with contextlib.suppress(OSError):  # The process has just exited.
                for task in os.listdir(process / "task") if of_threads else [""]:
                    path = f"{process}/task/{task}/stat" if task else f"{process}/stat"
                    with contextlib.suppress(OSError), open(path, "rb", 0) as file:
                        stats.append(file.read().rpartition(b") ")[2].split())
        return [stat for stat in stats if stat]

    def is_asleep(self) -> bool:
        """Returns whether no thread is runnable (R) or waits for the disk (D)."""
        return IS_LINUX and not any(stat[STATE] in b"RD" for stat in self.stats(of_threads=True))

    def cpu_s(self) -> float:
        """Returns the CPU time of all its processes; 0 outside Linux."""
        ticks = sum(int(stat[USER_TICKS]) + int(stat[SYSTEM_TICKS]) for stat in self.stats())
        return ticks / os.sysconf("SC_CLK_TCK") if ticks else 0

    def descriptors(self) -> List[str]:
        """Returns the target of each open file descriptor, such as "socket:[123]"."""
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
        """Returns the numbers of threads, of descriptors, and of MiB of virtual memory.

        The memory reveals the stacks of unjoined threads. It is 0 for a JVM, which frees direct
        buffers only when it must. A JVM is recognized by its open file lib/modules."""
        threads = len(self.stats(of_threads=True, age_s=0))
        descriptors = self.descriptors()
        is_java = any(target.endswith("/lib/modules") for target in descriptors)
        memory = 0 if is_java else sum(int(stat[VIRTUAL_BYTES]) for stat in self.stats())
        return [threads, len(descriptors), memory // MIB]

    # --- Waiting ---

    def wait(self, expected: str, attempt: Callable[[], T], sleep_limit_s: float = 0,
             cpu_limit_s: float = CPU_LIMIT_S) -> T:
        """Repeats `attempt`, which may block for POLL_S, and returns its first true result.

        Raises a Mistake that names `expected` if the program exits, sleeps too long, or uses more
        than `cpu_limit_s` of CPU time."""
        began = sampled_at = time.monotonic()
        give_up_at = self.slept_s + max(sleep_limit_s, self.sleep_limit_s)
        # These are observed before an attempt, and count only if that attempt still fails.
        was_asleep = had_ended = False
        cpu_before = None
        while not (result := attempt()):
            now = time.monotonic()
            if now < sampled_at + POLL_S:
                continue
            if had_ended:
                raise Mistake(f"expected {expected}")
            if was_asleep:
                self.slept_s += min(now - sampled_at, 3 * POLL_S)
            if now > self.next_check:
                self.check_resources()
            cpu_now = self.cpu_s()
            cpu_before = cpu_now if cpu_before is None else cpu_before
            if self.slept_s > give_up_at or now > began + WALL_LIMIT_S:
                raise TimingMistake(f"expected {expected}, but nothing happened")
            if cpu_now > cpu_before + cpu_limit_s:
                raise TimingMistake(f"expected {expected}, but it keeps the processor busy")
            sampled_at, was_asleep, had_ended = now, self.is_asleep(), self.has_ended()
        return result

    def settle(self) -> None:
        """Waits until the program has handled its input, and is asleep in two samples in a row.
        Gives up if it spins."""
        if not IS_LINUX:
            return time.sleep(0.1)
        enough_s, deadline = self.cpu_s() + CPU_LIMIT_S / 20, time.monotonic() + 10
        quiet = 0
        while quiet < 2 and self.cpu_s() < enough_s and time.monotonic() < deadline:
            time.sleep(POLL_S / 4)
            quiet = quiet + 1 if self.is_asleep() else 0

    def check_sleeps(self) -> None:
        """Raises Mistake if the program busy-waits.

        A spinning loop may block briefly, but is not asleep in several samples in a row. The wait
        gives a JIT compiler or a garbage collector time to finish."""
        def is_resting() -> bool:
            cpu_s, asleep = self.cpu_s(), [self.is_asleep()]
            for _ in range(5):
                time.sleep(POLL_S)
                asleep.append(self.is_asleep())
            return all(asleep) and self.cpu_s() < cpu_s + 2.5 * POLL_S
        self.wait("that it sleeps while there is nothing to do", is_resting,
                  sleep_limit_s=WALL_LIMIT_S, cpu_limit_s=CPU_LIMIT_S / 2)


def split_lines(output: io.BufferedReader, lines: queue.Queue[bytes],
                unfinished: bytearray) -> None:
    """Queues each line of `output`, and then b"". It stops early if ten lines are waiting or a line
    is too long, so that a program that prints without end blocks."""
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
