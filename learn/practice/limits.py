"""Runs a program under resource limits, because it may loop, allocate, print or fork forever.

A learner's code has bugs. So each run has a limit for each resource that it could use up, and all
its processes are killed when it ends.
"""
from __future__ import annotations

import contextlib
import dataclasses
import os
import re
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import IO

from learn import processes

_POLL_SECONDS = 0.05
_CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f]|[\ufffe\uffff]")


@dataclasses.dataclass(frozen=True)
class Limits:
    cpu_seconds: int = 3          # of each process
    seconds: float = 20.0  # of wall-clock time, for the whole run
    memory_bytes: int = 1 << 30   # of each process
    output_bytes: int = 4 << 20   # on stdout and stderr together
    file_bytes: int = 256 << 20   # of each file
    processes: int = 200          # at the same time, in the program's process group
    until: str = ""  # if not empty: the run ends when stdout contains this text


# A hook that run() calls repeatedly while a program runs. If it raises an exception, the program is
# killed. checking.py replaces it, to cancel a check.
watch: Callable[[], None] = lambda: None


@dataclasses.dataclass(frozen=True)
class Finished:
    status: int | None  # the exit status; None if run() ended the program
    output: str         # stdout
    errors: str         # stderr
    reason: str = ""    # why run() ended the program


def run(command: list[str], limits: Limits = Limits(),
        environment: dict[str, str] | None = None,
        is_wanted: Callable[[], bool] = lambda: True) -> Finished:
    """Runs the command in a temporary directory until it exits, exceeds a limit, or `is_wanted()`
    returns False. `environment` is added to this process's environment."""
    deadline = time.monotonic() + limits.seconds
    reason = ""
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors, \
            _scratch_directory() as scratch:
        process = processes.start(
            _with_limits(command, limits), cwd=scratch, stdin=subprocess.DEVNULL,
            stdout=output, stderr=errors,
            env={**os.environ, "TMPDIR": scratch, "TEST_TMPDIR": scratch,
                 **(environment or {})})
        try:
            has_exited = False
            while not has_exited and not reason:
                has_exited = _exits_soon(process)
                watch()
                if limits.until and limits.until in _text(output, limits):
                    reason = f"it printed {limits.until}"
                elif not is_wanted():
                    reason = "it was not wanted any more"
                elif sum(os.fstat(file.fileno()).st_size
                         for file in (output, errors)) > limits.output_bytes:
                    reason = "it printed without end"
                elif time.monotonic() > deadline:
                    reason = (f"it did not end within {limits.seconds:.0f} s: a "
                              "deadlock, or an endless loop?")
                elif len(processes.group(process.pid)) > limits.processes:
                    reason = "it started processes without end"
        finally:
            # This also runs after Ctrl-C, and kills any child that the program has left behind.
            processes.end(process)
        return Finished(None if reason else process.returncode,
                        _text(output, limits), _text(errors, limits), reason)


@contextlib.contextmanager
def _scratch_directory() -> Iterator[str]:
    """A temporary directory. It is no error if the program leaves something that can't be
    removed."""
    directory = tempfile.TemporaryDirectory()
    try:
        yield directory.name
    finally:
        with contextlib.suppress(OSError):
            directory.cleanup()


def _exits_soon(process: subprocess.Popen[bytes]) -> bool:
    """Waits up to _POLL_SECONDS for the program's exit, and leaves its status to processes.end().

    Popen.wait() with a timeout would do, but if a signal's exception interrupts it, it may keep a
    lock for which the next wait() then waits forever.
    """
    deadline = time.monotonic() + _POLL_SECONDS
    while not os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
        if time.monotonic() > deadline:
            return False
        time.sleep(_POLL_SECONDS / 10)
    return True


def _text(file: IO[bytes], limits: Limits) -> str:
    """Returns the file's content so far, without moving the program's position in the file."""
    return plain(os.pread(file.fileno(), limits.output_bytes, 0).decode(
        "utf-8", "replace"))


def _with_limits(command: list[str], limits: Limits) -> list[str]:
    """Wraps the command in prlimit, which is part of util-linux.

    The hard CPU limit is a second above the soft one. The program then ends by SIGXCPU, which names
    the cause. With equal limits it would end by SIGKILL, which says only "Killed".
    """
    return ["prlimit", f"--cpu={limits.cpu_seconds}:{limits.cpu_seconds + 1}",
            f"--data={limits.memory_bytes}", f"--fsize={limits.file_bytes}",
            "--core=0", "--", *command]


def plain(text: str) -> str:
    """Removes control characters, which a terminal would interpret and XML forbids."""
    return _CONTROL.sub("", text)
