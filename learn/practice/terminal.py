"""Terminal input and output: single keys without Enter, colours, and the window's size.

If stdout is not a terminal, the text is plain and the screen is never cleared. Ctrl-C, Ctrl-Z and
resizing the window work as usual.
"""
from __future__ import annotations

import contextlib
import math
import os
import re
import select
import shutil
import signal
import sys
import termios
import textwrap
import tty
from collections.abc import Callable, Collection, Iterable
from types import FrameType, TracebackType
from typing import Any

from learn.practice.keyboard import Keyboard

_COLOURS = {"red": "31", "green": "32", "yellow": "33", "blue": "36",
            "bold": "1", "dim": "2"}
# The colours of Raft's terms, as on the web site: pairs of a pale and a dark colour from the
# 256-colour palette. "fillingN" is a pale background, "edgeN" pale text, and "inkN" dark text.
TERM_COLOURS = [(153, 68), (223, 172), (157, 71), (183, 134), (187, 142), (159, 37)]
for _term, (_pale, _ink) in enumerate(TERM_COLOURS):
    _COLOURS |= {f"filling{_term}": f"38;5;16;48;5;{_pale}", f"edge{_term}": f"38;5;{_pale}",
                 f"ink{_term}": f"38;5;{_ink}"}
LEAVING = ("n", "b", "q")  # The keys that leave a step: next, back and quit.
_ARROW_OR_FUNCTION_KEY = re.compile(r"\x1b[\[O][\d;]*[A-Za-z~]")
_COLOUR_CODE = re.compile(r"\x1b\[[\d;]*m")
_WIDTH_MAX = 110
_WIDTH_MIN = 30


class Terminal:
    """As a context manager, it switches to cbreak mode, in which each key arrives at once."""

    def __init__(self) -> None:
        self.is_interactive = sys.stdin.isatty() and sys.stdout.isatty()
        is_smart = os.environ.get("TERM", "dumb") != "dumb"
        self.can_clear = self.is_interactive and is_smart  # Whether show() clears the screen.
        self.has_colours = (sys.stdout.isatty() and is_smart
                            and not os.environ.get("NO_COLOR"))
        self.has_changed = False  # The page must be redrawn, as after a resize.
        self.place = ""           # such as "step 3 of 10"; added to each page's first line
        # Returns a line of news from the background, or "". Each screen shows it near its keys.
        self.alert: Callable[[], str] = lambda: ""
        self._is_lent = False     # Another program, such as an editor, is using the terminal.
        self._status = ""         # the status line that is on the screen
        self._keyboard = Keyboard(self._read)
        self._saved_settings: list[Any] | None = None  # the settings to restore

    def __enter__(self) -> "Terminal":
        if self.is_interactive:
            self._saved_settings = termios.tcgetattr(sys.stdin)
            tty.setcbreak(sys.stdin, termios.TCSADRAIN)
            signal.signal(signal.SIGWINCH, self._on_signal)
            signal.signal(signal.SIGCONT, self._on_signal)
        return self

    def __exit__(self, kind: type[BaseException] | None,
                 error: BaseException | None,
                 trace: TracebackType | None) -> None:
        self.restore()

    def restore(self) -> None:
        """Restores the original settings, for another program or the shell. resume() undoes it."""
        self._is_lent = True
        if self._saved_settings is not None:
            with contextlib.suppress(termios.error):  # its window is closed
                termios.tcsetattr(sys.stdin, termios.TCSADRAIN, self._saved_settings)

    def resume(self) -> None:
        self._is_lent = False
        if self._saved_settings is not None:
            tty.setcbreak(sys.stdin, termios.TCSADRAIN)
        self.has_changed = True

    def _on_signal(self, number: int, frame: FrameType | None) -> None:
        """Handles a resized window (SIGWINCH) and the return from Ctrl-Z (SIGCONT)."""
        if number == signal.SIGCONT and not self._is_lent:
            tty.setcbreak(sys.stdin, termios.TCSADRAIN)
        self.has_changed = True

    @property
    def width(self) -> int:
        columns = shutil.get_terminal_size((80, 24)).columns
        return max(_WIDTH_MIN, min(columns - 1, _WIDTH_MAX))

    @property
    def height(self) -> int:
        # Without a terminal there is no limit. One line is left for the status line.
        return shutil.get_terminal_size((80, 10_000)).lines - 1

    def key(self, seconds: float, offered: Collection[str]) -> str:
        """Waits up to `seconds` for one of the `offered` keys, and returns it; "" if none is
        pressed, and "q" if the terminal is gone. Text is no key: see keyboard.py."""
        try:
            return self._keyboard.key(seconds, offered)
        except EOFError:
            return "q"

    def wait_for(self, offered: Collection[str]) -> str:
        """Like key(), but without a limit on the time."""
        while not (key := self.key(60, offered)):
            pass
        return key

    def confirm(self, question: str) -> bool:
        """Asks a question in the status line, and returns whether the answer is yes."""
        self.write(f"\r\x1b[2K  {question} y/n " if self.can_clear else f"\n  {question} y/n ")
        return self.wait_for("ynq\n \x1b") == "y"

    def drop_keys(self) -> None:
        """Discards the keys that were typed ahead."""
        self._keyboard.forget()
        with contextlib.suppress(termios.error):  # its window is closed
            termios.tcflush(sys.stdin, termios.TCIFLUSH)

    def _read(self, seconds: float) -> str:
        """Returns the characters that arrive within `seconds`, without arrow and function keys.
        Raises EOFError if the terminal is gone."""
        if not select.select([sys.stdin], [], [], seconds)[0]:
            return ""
        try:
            data = os.read(sys.stdin.fileno(), 4096)
        except OSError:
            data = b""
        if not data:
            raise EOFError
        return _ARROW_OR_FUNCTION_KEY.sub("", data.decode("utf-8", "replace"))

    def paint(self, colour: str, text: str) -> str:
        if not self.has_colours or not colour:
            return text
        return f"\x1b[{_COLOURS[colour]}m{text}\x1b[0m"

    def wrap(self, text: str, indent: int = 2) -> list[str]:
        """Indents the text, and wraps it to the window. Lines that are indented are not wrapped."""
        lines: list[str] = []
        for line in text.split("\n"):
            if line.startswith("  ") or not line.strip():
                lines.append(" " * indent + line)
            else:
                lines += textwrap.wrap(line, self.width - indent,
                                       initial_indent=" " * indent,
                                       subsequent_indent=" " * indent)
        return lines

    def key_lines(self, keys: Iterable[str]) -> list[str]:
        """Joins items such as "n next" into lines, without breaking an item."""
        text = "   ".join(key.replace(" ", "\u00a0") for key in keys)
        return [line.replace("\u00a0", " ") for line in self.wrap(text)] if text else []

    def rows(self, lines: Iterable[str]) -> int:
        """Returns how many rows the lines take, when the window wraps the long ones."""
        columns = shutil.get_terminal_size().columns
        shown = (_COLOUR_CODE.sub("", line).expandtabs() for line in lines)
        return sum(max(1, math.ceil(len(line) / columns)) for line in shown)

    def with_place(self, title: str) -> str:
        """Returns a page's first line, as show() prints it."""
        return f"{title}   {self.paint('dim', self.place)}" if self.place else title

    def show(self, lines: list[str]) -> None:
        """Clears the screen, if that is possible, and shows the lines as a new page."""
        begin = "\x1b[H\x1b[2J" if self.can_clear else "\n"
        self.write(begin + "\n".join([self.with_place(lines[0]), *lines[1:]]) + "\n")

    def status(self, text: str) -> None:
        """Replaces the status line at the bottom of the page."""
        if self.can_clear and text != self._status:
            self.write(f"\r\x1b[2K{text[:self.width]}")
            self._status = text

    def write(self, text: str) -> None:
        """Writes the text in one piece, because a page that arrives in pieces flickers over ssh."""
        self._status = ""
        sys.stdout.write(text)
        sys.stdout.flush()
