"""Runs a program that may do anything: loop, allocate, print or fork for ever.

What a learner writes has bugs. Each run has a limit for each thing that it could
use up, and all its processes are gone when it ends.
"""
import contextlib
import dataclasses
import os
import re
import subprocess
import tempfile
import time
from collections.abc import Callable
from typing import IO

from learn import processes

_POLL_SECONDS = 0.05
_CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f]|[\ufffe\uffff]")


@dataclasses.dataclass(frozen=True)
class Limits:
    cpu_seconds: int = 3          # of each process
    seconds: float = 20.0         # by the clock, of all of them
    memory_bytes: int = 1 << 30   # of each process
    output_bytes: int = 4 << 20   # on stdout and stderr together
    file_bytes: int = 256 << 20   # of each file
    processes: int = 200
    until: str = ""               # ends it, too, when it prints this on stdout


# Is called again and again while a program runs. What it raises ends the program.
watch: Callable[[], None] = lambda: None


@dataclasses.dataclass(frozen=True)
class Finished:
    status: int | None  # None: ended by a limit, which `reason` names
    output: str
    errors: str
    reason: str = ""


def run(command: list[str], limits: Limits = Limits(),
        environment: dict[str, str] | None = None,
        is_wanted: Callable[[], bool] = lambda: True) -> Finished:
    """Runs the command to its end, or until it passes a limit, or is not wanted. It has
    a directory of its own."""
    deadline = time.monotonic() + limits.seconds
    reason = ""
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors, \
            tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as scratch:
        process = processes.start(
            _with_limits(command, limits), cwd=scratch, stdin=subprocess.DEVNULL,
            stdout=output, stderr=errors,
            env={**os.environ, "TMPDIR": scratch, "TEST_TMPDIR": scratch,
                 **(environment or {})})
        try:
            while process.returncode is None and not reason:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(_POLL_SECONDS)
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
            # Also when Ctrl-C has come, and what the program has left behind.
            processes.end(process)
        return Finished(None if reason else process.returncode,
                        _text(output, limits), _text(errors, limits), reason)


def _text(file: IO[bytes], limits: Limits) -> str:
    """What the program has written so far. Its own place in the file stays."""
    return plain(os.pread(file.fileno(), limits.output_bytes, 0).decode(
        "utf-8", "replace"))


def _with_limits(command: list[str], limits: Limits) -> list[str]:
    """prlimit is a part of util-linux, as mount is.

    A second lies between the signal that names the limit and the one that says
    "Killed" only: with one limit for both, the latter comes first.
    """
    return ["prlimit", f"--cpu={limits.cpu_seconds}:{limits.cpu_seconds + 1}",
            f"--data={limits.memory_bytes}", f"--fsize={limits.file_bytes}",
            "--core=0", "--", *command]


def plain(text: str) -> str:
    """Without what a terminal takes for a command, and XML refuses."""
    return _CONTROL.sub("", text)
