"""Shows a page that is taller than the window as several screens. The key Enter turns them."""
import dataclasses
import sys
from collections.abc import Sequence

from learn.practice.terminal import Terminal

LAST = sys.maxsize  # stands for the index of a page's last screen


@dataclasses.dataclass(frozen=True)
class Page:
    """Only the `body` is divided. The title, the keys and the `foot` are on each screen."""
    title: str
    body: Sequence[str]
    keys: Sequence[str] = ()  # such as "n next"
    foot: Sequence[str] = ()
    # This many paragraphs belong on the first screen, if need be without their empty lines.
    leading_paragraphs: int = 0


def room_for_body(page: Page, terminal: Terminal) -> int:
    """Returns how many rows of the body fit one screen."""
    frame = [terminal.with_place(page.title), "", *terminal.key_lines(page.keys), *page.foot]
    return max(terminal.height - terminal.rows(frame), 3)


def screens(page: Page, terminal: Terminal) -> list[list[str]]:
    """Returns the lines of each screen. Without a keyboard, there is only one."""
    parts = _parts(page, terminal) if terminal.is_interactive else [list(page.body)]
    result = []
    for number, part in enumerate(parts, 1):
        turn = "shows more" if number < len(parts) else "goes back"
        marker = f"  ── {number} of {len(parts)}: Enter {turn} ──"
        result.append([page.title, *part, terminal.paint("yellow", marker) if parts[1:] else "",
                       *terminal.key_lines(page.keys), *page.foot])
    return result


def _parts(page: Page, terminal: Terminal) -> list[list[str]]:
    """Divides the body. A paragraph is cut only if it fits no screen."""
    room = room_for_body(page, terminal)
    paragraphs = _paragraphs(page.body)
    leading = [line for one in paragraphs[:page.leading_paragraphs] for line in one]
    if terminal.rows(leading) > room:
        paragraphs[:page.leading_paragraphs] = [[line for line in leading if line.strip()]]
    parts: list[list[str]] = [[]]
    for paragraph in paragraphs:
        if terminal.rows(parts[-1] + paragraph) > room >= terminal.rows(paragraph):
            parts.append([])
        for line in paragraph:
            if parts[-1] and terminal.rows([*parts[-1], line]) > room:
                parts.append([])
            parts[-1].append(line)
    return parts


def _paragraphs(lines: Sequence[str]) -> list[list[str]]:
    """A paragraph begins with an empty line, or with an item of a list."""
    paragraphs: list[list[str]] = [[]]
    for line in lines:
        if not line.strip() or line.startswith("  - "):
            paragraphs.append([])
        paragraphs[-1].append(line)
    return paragraphs


class Pager:
    """Keeps the page that is shown, and which of its screens."""

    def __init__(self, terminal: Terminal) -> None:
        self._terminal = terminal
        self._page = Page("", [])
        self.at = 0  # the index of the screen

    def show(self, page: Page, at: int = 0) -> None:
        """Shows the screen with the index `at`, or the last one if there are fewer."""
        self._page, self.at = page, at
        self.redraw()

    def redraw(self, note: Sequence[str] = ()) -> None:
        """Shows the screen again, as after a resize. The lines of `note` go below it."""
        page = dataclasses.replace(self._page, foot=[*self._page.foot, *note])
        all_screens = screens(page, self._terminal)
        self.at = min(self.at, len(all_screens) - 1)
        self._terminal.show(all_screens[self.at])

    def turn(self) -> bool:
        """Shows the next screen. Returns False if there is none."""
        if self.at + 1 >= len(screens(self._page, self._terminal)):
            return False
        self.show(self._page, self.at + 1)
        return True
