"""Lets nothing that a learner's program has started outlive its host, whatever ends first.

The host is the examiner (exam.py), or a node of a real cluster (own_raft_node.cc). All that is
started below it has a mark in its environment, also in a session of its own. A guard waits for the
host's end, and then kills what has the mark.
"""
import contextlib
import os
import pathlib
import select
import signal

MARK = "RAFT_HOST"


def guard(*pipes: int) -> None:
    """The host has ended when the other end of one of these pipes has. Without any, it is this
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
    end = select.poll()
    for pipe in pipes or ours[:1]:
        end.register(pipe, select.POLLHUP)
    end.poll()
    is_left = True
    while is_left:
        is_left = False
        for process in pathlib.Path("/proc").glob("[0-9]*"):  # Only Linux has it.
            with contextlib.suppress(OSError):  # It has ended, or is somebody else's.
                if mark in (process / "environ").read_bytes().split(b"\0"):
                    os.kill(int(process.name), signal.SIGKILL)
                    is_left = True
    os._exit(0)


if __name__ == "__main__":
    guard(0, 2)  # stderr leads to the launcher, which may end first.
    os.setsid()
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    signal.pthread_sigmask(signal.SIG_SETMASK, [])  # A server blocks those that stop it.
    os.execl("/bin/sh", "sh", "-c", os.environ["RAFT_OWN_PROGRAM"])
