"""Reads lines at the playground's prompt, with the keys of a shell.

Python's module readline provides the editing keys and the history. This file adds Ctrl-C, Ctrl-D
and Ctrl-Z.
"""
import contextlib
import importlib
import os
import signal
import sys
import termios
from collections.abc import Callable, Iterator
from types import FrameType, ModuleType

from learn.playground.transcript import PROMPT
from learn.practice.terminal import Terminal


class _Suspended(Exception):
    """Ends input() at Ctrl-Z, so that readline restores the terminal's settings for the shell."""

    def __init__(self, begun: str) -> None:
        self.begun = begun  # the text that has been typed so far


def read_line(terminal: Terminal, redraw: Callable[[], None]) -> str:
    """Returns the next line, or "quit" at Ctrl-D. Ctrl-C discards a line that has been begun, and
    otherwise raises KeyboardInterrupt. After Ctrl-Z and `fg`, this calls redraw()."""
    readline = _readline()
    begun = ""
    while True:
        try:
            return _edit(readline, begun) if readline else input(PROMPT)
        except EOFError:
            terminal.write("\n")
            return "quit"
        except KeyboardInterrupt:
            if not (readline and readline.get_line_buffer()):
                terminal.write("\n")
                raise
            begun = ""
            terminal.write("\r\x1b[J" if terminal.can_clear else "\n")
        except _Suspended as suspended:
            begun = suspended.begun
            os.kill(os.getpid(), signal.SIGTSTP)  # This returns when the process continues.
            redraw()


@contextlib.contextmanager
def undisturbed(terminal: Terminal) -> Iterator[None]:
    """For the time in which a line runs. Ctrl-C then only discards what was typed or pasted ahead.
    That text is not shown before its turn, because it would move the table that is to be erased."""
    if not terminal.is_interactive:
        yield
        return
    settings = termios.tcgetattr(sys.stdin)
    silent = list(settings)
    silent[3] &= ~termios.ECHO  # Element 3 has the flags for the terminal's own line editing.
    previous_handler = signal.signal(signal.SIGINT, signal.SIG_IGN)
    termios.tcsetattr(sys.stdin, termios.TCSANOW, silent)
    try:
        yield
    finally:
        with contextlib.suppress(termios.error):  # The window is closed.
            termios.tcsetattr(sys.stdin, termios.TCSANOW, settings)
        signal.signal(signal.SIGINT, previous_handler)


def _readline() -> ModuleType | None:
    """Returns None if this Python lacks the module. It is imported late, because it changes the
    environment and the signal handlers of a ./practice that may never show a prompt."""
    try:
        return importlib.import_module("readline")
    except ImportError:
        return None


def _edit(readline: ModuleType, begun: str) -> str:
    """Like input(), but the line begins with this text, and Ctrl-Z raises _Suspended."""
    def suspend(number: int, frame: FrameType | None) -> None:
        raise _Suspended(readline.get_line_buffer())

    readline.set_startup_hook(lambda: readline.insert_text(begun))
    previous_handler = signal.signal(signal.SIGTSTP, suspend)
    try:
        return input(PROMPT)
    finally:
        signal.signal(signal.SIGTSTP, previous_handler)
        readline.set_startup_hook(None)
