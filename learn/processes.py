"""Starts and ends a learner's processes, on Linux, a Mac or Windows.

start() gives a program a process group of its own, and end() kills that group. guard() also
covers processes that leave the group, and a host that is killed before it can call end().

own_node/bridge runs this file's text with python3 -c, and raft-exam.pyz contains it. So it imports
only the standard library of Python 3.8.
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

MARK = "RAFT_HOST"


def start(command: List[str], **options: Any) -> subprocess.Popen[bytes]:
    """The options are those of Popen."""
    return subprocess.Popen(command, start_new_session=True, **options)


def kill(process: subprocess.Popen[bytes]) -> None:
    """kill -9, also for what the program has started."""
    with contextlib.suppress(OSError):  # It has ended by itself.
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
    """The directories in /proc of the group's processes."""
    members = []
    for process in _all_processes():
        with contextlib.suppress(OSError):  # It has ended.
            if os.getpgid(process) == leader:
                members.append(pathlib.Path(f"/proc/{process}"))
    return members


def _all_processes() -> List[int]:
    """Empty without /proc, which only Linux has."""
    names = os.listdir("/proc") if os.path.isdir("/proc") else []
    return [int(name) for name in names if name.isdigit()]


def exit_on_signals() -> None:
    """Turns a signal, such as a time limit's, into SystemExit, so that callers can call end()."""
    for stop in signal.SIGTERM, signal.SIGHUP:
        if signal.getsignal(stop) != signal.SIG_IGN:  # as by nohup
            signal.signal(stop, lambda number, _: sys.exit(128 + number))


def guard(*pipes: int) -> None:
    """Lets nothing that a learner's program has started outlive its host, whatever ends first.

    The host is the examiner (exam.py), or a node of a real cluster (own_raft_node.cc). All that is
    started below it has a mark in its environment, also in a session of its own. A guard waits for
    the host's end, and then kills what has the mark.

    The host has ended when the other end of one of these pipes has. Without any, it is this
    process."""
    ours = () if pipes else os.pipe()
    os.environ[MARK] = os.urandom(8).hex()
    mark = f"{MARK}={os.environ[MARK]}".encode()
    if os.fork() > 0:
        os.wait()
        return
    if os.fork() > 0:
        os._exit(0)  # Or a guest might wait for its guard.
    os.setsid()  # Ctrl-C, and many a time limit, end a whole group.
    for descriptor in (1, *ours[1:]):  # The end of the output says that the guest has ended.
        os.close(descriptor)
    hang_up = select.poll()
    for pipe in pipes or ours[:1]:
        hang_up.register(pipe, select.POLLHUP)
    hang_up.poll()
    is_left = True
    while is_left:
        is_left = False
        for process in _all_processes():
            with contextlib.suppress(OSError):  # It has ended, or is somebody else's.
                if mark in pathlib.Path(f"/proc/{process}/environ").read_bytes().split(b"\0"):
                    os.kill(process, signal.SIGKILL)
                    is_left = True
    os._exit(0)


if __name__ == "__main__":
    guard(0, 2)  # stderr leads to the launcher, which may end first.
    os.setsid()
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    signal.pthread_sigmask(signal.SIG_SETMASK, [])  # A server blocks those that stop it.
    os.execl("/bin/sh", "sh", "-c", os.environ["RAFT_OWN_PROGRAM"])
