"""Starts and ends a learner's processes, on Linux, a Mac or Windows.

start() gives a program a process group of its own, and end() kills that group. guard() also
covers processes that leave the group, and a host that is killed before it can call end().

own_node/bridge runs this file's text with python3 -c. It is also in raft-exam.pyz, the conformance
tests as one file for learners to download. So it imports only the standard library of Python 3.8.
"""
from __future__ import annotations

import contextlib
import os
import pathlib
import select
import signal
import subprocess
import sys
from typing import Any, List

MARK = "RAFT_HOST"  # the environment variable by which guard() recognizes processes


def start(command: List[str], **options: Any) -> subprocess.Popen[bytes]:
    """Starts a program in a new process group. `options` are passed to Popen."""
    return subprocess.Popen(command, start_new_session=True, **options)


def kill(process: subprocess.Popen[bytes]) -> None:
    """Sends SIGKILL to the program and to the processes that it has started."""
    with contextlib.suppress(OSError):  # The program has already exited.
        if os.name == "nt":
            subprocess.run(["taskkill", "/F", "/T", "/PID", str(process.pid)],
                           capture_output=True, check=False)
        else:
            os.killpg(process.pid, signal.SIGKILL)


def end(process: subprocess.Popen[bytes]) -> None:
    """Kills the program, and waits for its exit status."""
    kill(process)
    process.wait()


def group(leader: int) -> List[pathlib.Path]:
    """Returns the directories in /proc of the processes in the group of `leader`."""
    members = []
    for process in _all_processes():
        with contextlib.suppress(OSError):  # The process has exited.
            if os.getpgid(process) == leader:
                members.append(pathlib.Path(f"/proc/{process}"))
    return members


def _all_processes() -> List[int]:
    """Returns the ids of all processes; none without /proc, which only Linux has."""
    names = os.listdir("/proc") if os.path.isdir("/proc") else []
    return [int(name) for name in names if name.isdigit()]


def exit_on_signals() -> None:
    """Turns a signal, such as a time limit's, into SystemExit, so that callers can call end()."""
    for stop in signal.SIGTERM, signal.SIGHUP:
        if signal.getsignal(stop) != signal.SIG_IGN:  # nohup ignores SIGHUP.
            signal.signal(stop, lambda number, _: sys.exit(128 + number))


def guard(*pipes: int, becomes_program: bool = False) -> None:
    """Forks a watchdog that kills the learner's processes when their host ends, even by kill -9.

    The host is a conformance test (exam.py), or a node of a real cluster (own_raft_node.cc). This
    function sets an environment variable that all later descendants inherit, even in a new session.
    The watchdog kills every process that has it.

    The host has ended when the other end of one of `pipes` is closed. Without `pipes`, the host is
    the calling process.

    The watchdog can't see the variable in a process that is still starting, and a node may end just
    then. So a caller that `becomes_program`, by exec, gets a new session, and the watchdog also
    kills every process in that session."""
    if becomes_program:
        os.setsid()
    ours = () if pipes else os.pipe()  # Only the host keeps this pipe's write end open.
    os.environ[MARK] = os.urandom(8).hex()
    mark = f"{MARK}={os.environ[MARK]}".encode()
    if os.fork() > 0:
        os.wait()
        return
    # Leave the caller's process group: Ctrl-C, and many time limits, kill a whole group.
    if becomes_program:
        os.setpgid(0, 0)
    else:
        os.setsid()
    if os.fork() > 0:
        os._exit(0)  # The watchdog must not be a child that the learner's program could wait for.
    # Close stdout, whose end tells the host that the program has exited, and the pipe's write end.
    for descriptor in (1, *ours[1:]):
        os.close(descriptor)
    hang_up = select.poll()
    for pipe in pipes or ours[:1]:
        hang_up.register(pipe, select.POLLHUP)
    hang_up.poll()
    _kill_guarded(mark)
    os._exit(0)


def _kill_guarded(mark: bytes) -> None:
    """Kills every other process that is in the watchdog's session, or has the variable `mark`."""
    def is_guarded(process: int) -> bool:
        return (os.getsid(process) == os.getsid(0) or
                mark in pathlib.Path(f"/proc/{process}/environ").read_bytes().split(b"\0"))

    # Skip the watchdog itself, and killed processes, which stay until their parents wait for them.
    skipped = {os.getpid()}
    has_killed = True
    while has_killed:  # A process may fork during a pass.
        has_killed = False
        for process in _all_processes():
            with contextlib.suppress(OSError):  # The process has exited, or is another user's.
                if process not in skipped and is_guarded(process):
                    os.kill(process, signal.SIGKILL)
                    skipped.add(process)
                    has_killed = True


if __name__ == "__main__":
    # own_node/bridge runs this, with stdin from the node. stderr leads to the cluster's launcher,
    # which may end first. So the descriptors 0 and 2 are both pipes to watch.
    guard(0, 2, becomes_program=True)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    signal.pthread_sigmask(signal.SIG_SETMASK, [])  # The server has blocked its stop signals.
    os.execl("/bin/sh", "sh", "-c", os.environ["RAFT_OWN_PROGRAM"])
