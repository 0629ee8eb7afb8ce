"""An interactive bash at a terminal, into which commands.py types a page's commands.

Each command is typed as it stands, and nothing is typed between two commands. So job
numbers, history expansion and `isatty` work as for a reader. Each command prints to
a terminal of its own, which tells its output from that of earlier background jobs.
"""
from __future__ import annotations

import os
import pathlib
import re
import select
import signal
import subprocess
import termios
import time
from typing import Callable

# Before each prompt, the shell prints the last exit status. Then it reads the name of the next
# command's terminal, and redirects its output there.
PROMPT_COMMAND = ('echo "status $?" >/dev/tty; read -r next_terminal; '
                  'exec >"$next_terminal" 2>&1')

# The shell's reports about its jobs, which the pages leave out.
JOB_REPORT = re.compile(
    r"(?:^\n)?^\[\d+\](?: \d+|[-+ ] +(?:Aborted|Done|Exit \d+|Killed|Stopped|Terminated)\b.*)\n",
    re.MULTILINE)
ESCAPE_SEQUENCE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")


class ShellEnded(Exception):
    """The shell has exited."""


class Terminal:
    """A pseudo-terminal, and all that has been printed to it."""

    def __init__(self) -> None:
        self.master, self.slave = os.openpty()
        os.set_blocking(self.master, False)
        self.printed = b""

    def fileno(self) -> int:
        return self.master

    def receive(self) -> bool:
        """Reads the output that has arrived. Returns False once no process has the terminal
        open."""
        try:
            while True:
                self.printed += os.read(self.master, 1 << 16)
        except OSError as error:
            return isinstance(error, BlockingIOError)

    def close_slave(self) -> None:
        """Closes our copy of the slave end, so that only the programs keep the terminal open."""
        if self.slave >= 0:
            os.close(self.slave)
        self.slave = -1

    def text(self) -> str:
        """Returns the text that a reader sees, without escape sequences and reports about jobs. A
        carriage return starts a line over."""
        text = ESCAPE_SEQUENCE.sub("", self.printed.decode("utf-8", "replace"))
        text = re.sub(r".*\r", "", re.sub(r"\r+\n", "\n", text))
        return JOB_REPORT.sub("", text)


class ShellSession:
    def __init__(self, directory: pathlib.Path, environment: dict[str, str]) -> None:
        # The shell's own terminal, which takes the input and shows the exit statuses.
        self.keyboard = Terminal()
        modes = termios.tcgetattr(self.keyboard.slave)
        modes[3] &= ~termios.ECHO  # Index 3 holds the local modes.
        termios.tcsetattr(self.keyboard.slave, termios.TCSANOW, modes)
        self.terminals = [self.keyboard]
        self.prompts_needed = 1  # the first prompt, and one after each command so far
        # `export -n` keeps shells that a command starts from inheriting PROMPT_COMMAND.
        self.shell = subprocess.Popen(
            ["bash", "--noprofile", "--norc", "--noediting", "-i"], cwd=directory,
            env={**environment, "PS1": "", "PS2": "", "HISTFILE": "", "TERM": "xterm",
                 "PAGER": "cat", "GIT_PAGER": "cat",  # Nobody could quit a pager.
                 "PROMPT_COMMAND": "export -n PROMPT_COMMAND; " + PROMPT_COMMAND},
            stdin=self.keyboard.slave, stdout=self.keyboard.slave,
            stderr=self.keyboard.slave, start_new_session=True)
        self.keyboard.close_slave()

    def start(self, command: str) -> Terminal:
        """Types a command, and returns its terminal. REQUIRES: is_at_prompt()."""
        for terminal in self.terminals:
            terminal.close_slave()
        terminal = Terminal()
        self.terminals.append(terminal)
        self.prompts_needed += 1
        self.type(f"{os.ttyname(terminal.slave)}\n{command}\n")
        return terminal

    def type(self, keys: str) -> None:
        os.write(self.keyboard.master, keys.encode())

    def statuses(self) -> list[int]:
        """Returns the exit status that the shell has reported before each prompt so far."""
        return [int(one) for one in re.findall(rb"status (\d+)\r", self.keyboard.printed)]

    def is_at_prompt(self) -> bool:
        return len(self.statuses()) >= self.prompts_needed

    def wait_until(self, is_true: Callable[[], object], deadline: float) -> bool:
        """Receives output until the condition holds. False at the deadline."""
        while True:
            # Read the keyboard first: once a status is there, the command's output is complete.
            for terminal in list(self.terminals):
                if not terminal.receive():
                    if terminal is self.keyboard:
                        raise ShellEnded()
                    self.terminals.remove(terminal)
                    os.close(terminal.master)
            if is_true():
                return True
            if time.monotonic() >= deadline:
                return False
            select.select(self.terminals, [], [], max(0, deadline - time.monotonic()))

    def close(self) -> None:
        """Kills the shell, and each process in its session."""
        for entry in pathlib.Path("/proc").glob("[0-9]*"):
            try:
                if os.getsid(int(entry.name)) == self.shell.pid:
                    os.kill(int(entry.name), signal.SIGKILL)
            except ProcessLookupError:
                pass
        self.shell.wait()
        for terminal in self.terminals:
            terminal.close_slave()
            os.close(terminal.master)
