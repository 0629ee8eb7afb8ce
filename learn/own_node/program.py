"""Runs the learner's program as a child process, on Linux, macOS or Windows.

The program may hang, print or allocate without end, or leave other processes behind."""
from __future__ import annotations

import contextlib
import errno
import os
import pathlib
import queue
import shlex
import shutil
import subprocess
import sys
import time
from typing import IO, List, Optional

from learn import processes
from learn.own_node.verdict import NoAnswer

IS_LINUX = sys.platform == "linux"
CHECK_INTERVAL_S = 1.0  # the interval between checks of the program's memory and processes
LINE_BYTES_MAX = 4 << 20
# The limit on each process's resident memory, without its shared pages. Only Linux checks it.
MEMORY_BYTES_MAX = 4 << 30
# The suffixes of source files, for advice to a learner who names one as the command.
INTERPRETERS = {".py": "py" if os.name == "nt" else "python3", ".js": "node"}
COMPILED_SUFFIXES = ".cc", ".cpp", ".go", ".java", ".rs"


def split(words: List[str]) -> List[str]:
    """Returns the arguments of a command that was given as one quoted word, or as several.

    On Windows, cmd.exe does not remove single quotes, and paths contain backslashes."""
    if len(words) == 1 or words[0].startswith("'"):
        words = shlex.split(words[0]) if os.name != "nt" else [
            word.strip('"') for word in shlex.split(" ".join(words).strip("'"), posix=False)]
    name, equals, _ = words[0].partition("=")
    sets_variable = equals and name.isidentifier()  # as in: LOG=debug python3 my_node.py
    return ["env", *words] if sets_variable else words


def quote(words: List[str]) -> str:
    """Returns a command as the learner's shell takes it."""
    return subprocess.list2cmdline(words) if os.name == "nt" else shlex.join(words)


class Child:
    """A child process, together with the processes that it starts."""
    processes_max = 200

    def __init__(self, command: List[str]) -> None:
        self.command = command
        self.process: Optional[subprocess.Popen[bytes]] = None

    def spawn(self, words: List[str], errors: Optional[int]) -> subprocess.Popen[bytes]:
        """Starts the process, with pipes for stdin and stdout. `errors` is Popen's stderr."""
        try:
            self.process = processes.start(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                           stderr=errors)
        except OSError as error:
            raise NoAnswer(f"{self.command[0]} does not start: "
                           + why_no_start(self.command[0], error)) from None
        self.next_check = time.monotonic() + CHECK_INTERVAL_S
        return self.process

    def kill(self) -> None:
        if self.process:
            processes.end(self.process)
            # The pipe may still hold input that nobody will read.
            with contextlib.suppress(OSError):
                self.process.stdin.close()  # type: ignore[union-attr]
            self.process = None

    def group(self) -> List[pathlib.Path]:
        """Returns the directories in /proc of the program's processes; none outside Linux."""
        return processes.group(self.process.pid) if IS_LINUX and self.process else []

    def check_resources(self) -> None:
        """Raises NoAnswer if the program uses too many processes or too much memory (Linux). The
        next check is due at the time `next_check`."""
        self.next_check = time.monotonic() + CHECK_INTERVAL_S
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


def why_no_start(name: str, error: OSError) -> str:
    """Explains why the system can't execute the program `name`, and says what to do.

    The system's own error misleads: "No such file" may be about a script's interpreter."""
    file = pathlib.Path(shutil.which(name) or name)
    try:
        with open(file, "rb") as content:
            first_line = content.readline(200).rstrip(b"\n").decode("utf-8", "replace")
    except OSError:
        return str(error.strerror)
    if file.suffix in COMPILED_SUFFIXES:
        return "it is source code. Compile it, and name the compiled program"
    interpreter = INTERPRETERS.get(file.suffix)
    advice = f". Start it with its interpreter: {interpreter} {name}" if interpreter else ""
    if error.errno == errno.EACCES and not os.access(file, os.X_OK):
        return f"it is not executable{advice or f'. Run: chmod +x {name}'}"
    if error.errno == errno.ENOEXEC:
        return f"it has no #! line, and is no program for this system{advice}"
    if not os.path.dirname(name) and not shutil.which(name):
        return f"it is not in the PATH{advice or f'. Write ./{name}'}"
    if first_line.startswith("#!") and first_line.endswith("\r"):
        return f"its #! line has a Windows line end{advice}"
    if first_line.startswith("#!"):
        return f"the interpreter in its line {first_line} does not start{advice}"
    return f"{error.strerror}{advice}"


def read_lines(output: IO[bytes], lines: queue.Queue[bytes]) -> None:
    """Queues each line of `output`, and then b"". It stops early if ten lines are waiting, so that
    a program that prints without end blocks."""
    line = b"\n"
    while line.endswith(b"\n") and lines.qsize() < 10:
        line = output.readline(LINE_BYTES_MAX)
        lines.put(line)
    if line:
        lines.put(b"")
