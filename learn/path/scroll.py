"""Prints a lesson block by block, and waits for a key before unread lines would leave the window.

A *screen* is what is printed between two such keys. Unlike an exercise's pages (paging.py), it
scrolls in below the one before it, so that a question stays visible while it runs.
"""
import dataclasses
import functools
import itertools
import re
from collections.abc import Callable, Iterable

from learn.path.sources import Source, linked_by
from learn.practice.rendering import Block
from learn.practice.terminal import LEAVING, Terminal

_ONWARD = "\n "  # Enter and Space
_SOURCE_KEYS = "efijkmuvwxyz"  # They open a screen's source files. No action has one of them.
_LONGEST_PROMPT = ["Your prediction: 1 to 9", "n skip the rest"]
_KEY_ROWS_MIN = 2  # A run adds a key while its screen is printed, so keep a row for it.
_FIRST_LINES = 6  # A paragraph that fits no screen begins only where this many of its lines fit.


class StepLeft(Exception):
    """The learner has left the step. The exception's argument is the key that was pressed."""


class Scroll:
    """Shows text of the Markdown file `page`. Each method that may wait raises StepLeft if the
    learner presses a key of LEAVING.

    Each source file to which a screen links has a key, which calls view(). A screen without such
    links still discusses the files that were named last, unless a heading has come since.
    """

    def __init__(self, terminal: Terminal, page: str, view: Callable[[Source], None]) -> None:
        self._terminal = terminal
        self._page = page
        self._view = view
        # The extra keys, each by its label. A label begins with the key's letter.
        self.actions: dict[str, Callable[[], object]] = {}
        self._rows = 0  # of the current screen
        self._has_only_title = True  # No block has been shown since begin().
        self._held: list[str] = []  # the lines of stream() for which the screen had no room
        self._written: list[str] = []  # all lines since begin()
        self._on_screen: list[Source] = []
        self._named_last: list[Source] = []
        self._key_of: dict[Source, str] = {}  # A source keeps its key throughout the step.

    def begin(self, heading: list[str]) -> None:
        """Clears the window, and begins the first screen."""
        self._terminal.show(heading)
        self._written = [self._terminal.with_place(heading[0]), *heading[1:]]
        self._rows = self._terminal.rows(self._written)
        self._has_only_title, self._named_last = True, []

    def redraw(self) -> None:
        """Restores the window, after another program has used it."""
        if self._terminal.can_clear:
            visible = self._written[-self._terminal.height:]
            self._terminal.write("\x1b[H\x1b[2J" + "\n".join(visible) + "\n")

    def show(self, blocks: list[Block]) -> None:
        """Prints the blocks. A block is cut only if it fits no screen, and then between the items
        of its list. A heading stays with the block after it, and so does a lead-in if it can."""
        held, self._held = self._held, []
        self._print(held)
        for block, following in itertools.pairwise([*_with_headings(blocks), Block([])]):
            named = [one for target in block.links if (one := linked_by(target, self._page))]
            for source in named:
                self._key_of.setdefault(source, _SOURCE_KEYS[len(self._key_of) % len(_SOURCE_KEYS)])
            first, *rest = [block.lines] if self._fits(block.lines) else _items_of(block.lines)
            both = [*block.lines, "", *following.lines]
            # The first lead-in stays with the step's title, which would otherwise be alone.
            if block.is_lead_in and self._fits(both) and not self._has_only_title:
                self._make_room(["", *both], named)
            self._make_room(["", *(first if self._fits(first) else first[:_FIRST_LINES])], named)
            self._has_only_title = False
            self._on_screen += named
            if named or block.is_heading:
                self._named_last = named
            self._write([""])
            if self._rows:  # An empty line at the top of a screen may leave the window.
                self._rows += 1
            self._print(first)
            for item in rest:
                self._make_room(item)
                self._print(item)

    def stream(self, line: str) -> None:
        """Prints a line of a running program. A wait would disturb that program, so a line for
        which the screen has no room is held until the next show()."""
        if self._held or self._rows + self._terminal.rows([line]) > self._room():
            self._held.append(line)
        else:
            self._print([line])

    def say(self, lines: Iterable[str]) -> None:
        """Prints the response to one of the `actions`, without waiting."""
        self._write(["", *lines])

    def end_screen(self) -> None:
        """Makes the next block, if there is one, begin a new screen."""
        self._rows = self._terminal.height

    def wait(self, prompt: str, keys: str) -> str:
        """Shows the prompt, and waits for one of `keys`, which it returns."""
        return self._read_key([prompt, "n skip the rest"], keys)

    def turn(self) -> None:
        """Waits until the learner asks for the next screen."""
        self.wait("Enter continues", _ONWARD)

    def wait_at_end(self) -> None:
        """Waits below the last screen. Returns only if the learner wants to repeat the step."""
        if self._read_key(["Enter or n next step", "r repeat"], _ONWARD + "r") != "r":
            raise StepLeft("n")

    def _fits(self, lines: list[str]) -> bool:
        """Whether the lines fit an empty screen."""
        return self._terminal.rows(lines) <= self._room()

    def _make_room(self, lines: list[str], named: Iterable[Source] = ()) -> None:
        """Waits for the next screen, unless this one has room for the lines and their files."""
        if self._rows and self._rows + self._terminal.rows(lines) > self._room(named):
            self.turn()

    def _room(self, further: Iterable[Source] = ()) -> int:
        """Returns how many rows the screen may have, if it also links to the `further` files."""
        key_rows = len(self._key_lines(_LONGEST_PROMPT, further))
        return max(self._terminal.height - max(key_rows, _KEY_ROWS_MIN), 2)

    def _source_actions(self, further: Iterable[Source] = ()) -> dict[str, Callable[[], object]]:
        offered = dict.fromkeys([*self._on_screen, *further] or self._named_last)
        return {f"{self._key_of[source]} open {source}": functools.partial(self._view, source)
                for source in offered}

    def _key_lines(self, labels: list[str], further: Iterable[Source] = ()) -> list[str]:
        return [*self._terminal.key_lines(self._source_actions(further)),
                *self._terminal.key_lines([*labels, "b back", *self.actions, "q quit"])]

    def _print(self, lines: list[str]) -> None:
        for line in lines:
            self._make_room([line])
            self._write([line])
            self._rows += self._terminal.rows([line])

    def _write(self, lines: list[str]) -> None:
        self._written += lines
        self._terminal.write("\n".join(lines) + "\n")

    def _read_key(self, labels: list[str], keys: str) -> str:
        """Lists the keys, beginning with `labels`, and runs the actions until one of `keys` is
        pressed. That ends the screen."""
        terminal = self._terminal
        while True:
            lines = self._key_lines(labels)
            if alert := terminal.alert():  # It takes the empty row above the keys.
                terminal.write(terminal.paint("yellow", f"  {alert}"[:terminal.width]))
            terminal.write("\n" + terminal.paint("dim", "\n".join(lines)))
            actions = {label[0]: action
                       for label, action in (self.actions | self._source_actions()).items()}
            key = terminal.wait_for((*keys, *LEAVING, *actions))
            # Erase the prompt, if the terminal understands escape codes.
            terminal.write(f"\r\x1b[{len(lines)}A\x1b[J" if terminal.can_clear else "\n")
            if key in LEAVING:
                raise StepLeft(key)
            if key in keys:
                self._rows, self._on_screen = 0, []
                return key
            actions[key]()


def _with_headings(blocks: list[Block]) -> list[Block]:
    """Joins each heading with the block after it."""
    joined: list[Block] = []
    for block in reversed(blocks):
        if block.is_heading and joined:
            text = joined.pop(0)
            block = dataclasses.replace(text, lines=[*block.lines, "", *text.lines],
                                        is_heading=True)
        joined.insert(0, block)
    return joined


def _items_of(lines: list[str]) -> list[list[str]]:
    """Divides a rendered list into its items. A heading stays with the first one."""
    items = [lines[:1]]
    for before, line in itertools.pairwise(lines):
        if before and re.match(r"(?:-|\d+\.) ", line):
            items.append([])
        items[-1].append(line)
    return items
