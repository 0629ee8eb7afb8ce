"""Types the commands of a page's console blocks into a shell, and compares their output.

A console block is Markdown's ```console, in which "$ " begins a command, "> " continues it, and the
other lines are its expected output. A block marked "nightly" builds or takes long, and shows only
an excerpt of the output. tests/chapters.py has the details.
"""
from __future__ import annotations

import contextlib
import os
import pathlib
import re
import shlex
import socket
import tempfile
import time
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from learn import ports
from learn.path import shell_session
from learn.path.shell_session import Terminal

DEADLINE_S = 20            # for one command
NIGHTLY_DEADLINE_S = 1800  # for a command that builds

# Input for a running command: pairs of a pattern to wait for, and the keys to type then.
Keys = Iterable[tuple[re.Pattern[str], str]]


class Block(NamedTuple):
    """A fenced code block of a page."""
    line: int  # of its opening fence, from 1
    info: str  # the text after the opening fence, such as "console eventually"
    lines: list[str]
    section: str = ""  # the heading above it


class Command(NamedTuple):
    """A command of a console block, with its line in the page and the output that the page
    shows."""
    line: int
    text: str
    output: list[str]


def is_slow(block: Block) -> bool:
    return block.info.endswith("nightly")


def commands_of(block: Block) -> list[Command]:
    """Splits a console block into its commands. REQUIRES: its first line is a command."""
    commands: list[Command] = []
    for number, line in enumerate(block.lines, block.line + 1):
        if line.startswith("$ "):
            commands.append(Command(number, line[2:], []))
        elif line.startswith("> ") and not commands[-1].output:
            last = commands.pop()
            commands.append(last._replace(text=last.text + "\n" + line[2:]))
        else:
            commands[-1].output.append(line)
    return commands


class Ports(ports.Ports):
    """The reserved ports that a session uses in place of the pages' 7001-7005 and 7101-7105. The
    replacement for 7100 is not reserved, so that a server without SO_REUSEADDR can bind it."""

    def reserve(self, base: int) -> bool:
        """Also refuses a base whose 7100 is taken, for example by an earlier run's TIME-WAIT."""
        try:
            with socket.socket() as probe:
                probe.bind(("127.0.0.1", base + 100))
        except OSError:
            return False
        return super().reserve(base)

    def in_command(self, command: str) -> str:
        """Replaces the pages' ports in a command with ours, also in 700$id and 700{1,2}."""
        for usual in (700, 710):
            # `base` is our port for 7000, a multiple of ten. All digits but the last are replaced.
            ours = self.base // 10 + usual - 700
            command = re.sub(rf"(?<!\d){usual}(?=\d(?!\d)|[${{])", str(ours),
                             command)
        return command

    def undo_in_output(self, text: str) -> str:
        """Replaces our ports in a command's output with the pages' ports."""
        # A server prints a sample command for the client. At an unusual port that command has one
        # more option, which the pages don't show.
        for option in (f"--server 127.0.0.1:{self.base + 1}",
                       f"--base-port {self.base}"):
            text = text.replace(f"{option} put greeting", "put greeting")
        return re.sub(
            r"(?<=127\.0\.0\.1:)\d+",
            lambda port: (str(int(port[0]) - self.base + 7000)
                          if 0 < int(port[0]) - self.base < 200 else port[0]),
            text)


# A wrapper script for a stage's server or client, which makes it use the session's ports.
PROGRAM = """#!/bin/bash
for option in "$@"; do
  case $option in
    --) break ;;
    --base-port* | --server | --server=* | --cluster*) exec {program} "$@" ;;
  esac
done
exec {program} --base-port {base} "$@"
"""

# A wrapper script for any other program. For a test suite, it passes the suite's filter.
TESTS = """#!/bin/bash
exec {program} {suite} "$@"
"""

# A stand-in for bazel. It runs prebuilt programs, and passes other commands on to the real Bazel,
# if the session has one.
BAZEL = """#!/bin/bash
program=${2#//}
if [[ $1 == run && -f {bin}/${program/://} ]]; then
  shift 2
  if [[ ${1-} == -- ]]; then shift; fi
  BUILD_WORKING_DIRECTORY=$PWD exec {bin}/"${program/://}" "$@"
fi
if [[ ! "{bazel}" ]]; then
  if [[ $* =~ ^build(\\ //stage[a-z0-9_]*:(server|client))+$ ]]; then exit; fi
  echo "only a block that is marked nightly has Bazel for: $*"
  exit 99
fi
if [[ $1 == run ]]; then set -- run "--run_under=env BUILD_WORKING_DIRECTORY=$PWD" "${@:2}"; fi
cd "{root}" && exec "{bazel}" "$@"
"""


def write_script(path: pathlib.Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(0o755)


class Session(shell_session.ShellSession):
    """A shell in a temporary directory, which has links to the source tree and wrappers for the
    prebuilt `programs`. `bazel` is the path of the real Bazel, or ""."""

    def __init__(self, root: pathlib.Path, programs: list[pathlib.Path], scratch: pathlib.Path,
                 ports: Ports, bazel: str) -> None:
        self.ports = ports
        self.home = home = scratch / "home"
        home.mkdir()
        for path in root.iterdir():
            if (path.is_dir() or os.access(path, os.X_OK)) and not path.name.startswith(
                    (".", "bazel-", "raft-data", "raft-experiment-")):
                (home / path.name).symlink_to(path)
        for program in programs:
            script = PROGRAM if program.name in ("server", "client") else TESTS
            suite = f"::{program.name}::" if program.name.endswith("_test") else ""
            write_script(home / "bazel-bin" / program.parent.name / program.name, script.format(
                program=shlex.quote(str(program)), base=ports.base, suite=suite))
        write_script(scratch / "bin/bazel",
                     BAZEL.replace("{bin}", str(home / "bazel-bin"))
                     .replace("{root}", str(root)).replace("{bazel}", bazel))
        self.files = set(os.listdir(home))  # at the start, to detect files that commands leave
        environment = {name: value for name, value in os.environ.items()
                       if not name.startswith(("BUILD_", "BASH_", "RAFT_")) and name != "CI"}
        environment.update(PATH=f"{scratch / 'bin'}:{os.environ['PATH']}",
                           TMPDIR=str(scratch), LC_ALL="C.UTF-8", BROWSER="true",
                           no_proxy="127.0.0.1", BASE_PORT=str(ports.base))
        if not bazel:
            environment.update(HOME=str(scratch))
        super().__init__(home, environment)

    def run(self, text: str, deadline: float, keys: Keys = ()) -> Terminal | None:
        """Runs a command, and types the `keys` while it runs. Returns the terminal that it printed
        to, or None if the deadline has passed."""
        if not self.wait_until(self.is_at_prompt, deadline):
            return None
        terminal = self.start(self.ports.in_command(text))
        for pattern, typed in keys:
            if not self.wait_until(lambda: pattern.search(self.read(terminal)), deadline):
                return None
            self.type(typed)
        return terminal if self.wait_until(self.is_at_prompt, deadline) else None

    def read(self, terminal: Terminal) -> str:
        """Returns the terminal's text as a page would show it."""
        return with_single_spaces(self.ports.undo_in_output(terminal.text()))


@contextlib.contextmanager
def session_in(root: pathlib.Path, programs: list[pathlib.Path],
               bazel: str = "") -> Iterator[Session]:
    """Yields a Session, and kills all its processes afterwards. Each of the `programs` must be in a
    directory with its stage's name."""
    with (tempfile.TemporaryDirectory(prefix="chapter-") as scratch,
          contextlib.ExitStack() as cleanup):
        reserved = Ports()
        cleanup.callback(reserved.release)
        session = Session(root, programs, pathlib.Path(scratch), reserved, bazel)
        cleanup.callback(session.close)
        yield session


def pattern_of(lines: list[str]) -> re.Pattern[str]:
    """Turns a page's expected output into a regular expression, in which "…" is a wildcard."""
    pattern = ""
    for line in lines:
        if line.strip() == "…":
            pattern += r"(?:.*\n)*?"
        else:
            parts = " ".join(line.split()).split("…")
            pattern += ".*".join(map(re.escape, parts)) + r"\n"
    return re.compile(pattern)


def with_single_spaces(text: str) -> str:
    """Collapses each run of spaces into one, strips each line, and ends it with a newline."""
    return "".join(" ".join(line.split()) + "\n"
                   for line in text.rstrip("\n").split("\n")) if text else ""


def is_in_background(command: str) -> bool:
    return re.search(r"&\s*(done\s*)?$", command) is not None


def keys_of(output: list[str]) -> Keys:
    """Yields the input that the expected output shows, each with the output that precedes it."""
    for number, line in enumerate(output):
        if line == "^C":
            yield pattern_of(output[:number]), "\x03"
        elif line.startswith("raft> "):  # the prompt of the course's client
            yield pattern_of(output[:number] + ["raft>"]), line[len("raft> "):] + "\n"


def run_command(session: Session, command: Command, block: Block) -> str | None:
    """Runs the command. Returns None if its output is as the page says, and else the output. In a
    block marked "eventually", the command is repeated until it matches or time is up."""
    deadline = time.monotonic() + (NIGHTLY_DEADLINE_S if is_slow(block) else DEADLINE_S)
    pattern = pattern_of([line for line in command.output if line != "^C"])
    while terminal := session.run(command.text, deadline, keys_of(command.output)):
        if is_in_background(command.text):
            fits = session.wait_until(
                lambda: pattern.match(session.read(session.terminals[-1])), deadline)
        elif not is_slow(block):
            fits = bool(pattern.fullmatch(session.read(terminal)))
        elif command.output:
            fits = bool(pattern.search(session.read(terminal)))
        else:
            fits = session.statuses()[-1] == 0  # the command's exit status
        if fits:
            return None
        if not block.info.endswith("eventually") or time.monotonic() > deadline:
            return session.read(terminal)
        time.sleep(0.01)
    return session.read(session.terminals[-1]) + "and it did not end in time\n"
