"""What the pages of the path share: a step as a log entry, a step's heading, and its "Next".

book/progress.js draws the entry of a step that is done as committed.
"""
import functools
import html
import itertools
import re
from collections.abc import Iterable

from learn.path import site, table
from learn.path.steps import Step, duration


def text_html(text: str) -> str:
    """Code stands in backticks."""
    return re.sub(r"`([^`]+)`", r"<code>\1</code>", html.escape(text))


@functools.cache
def chapters() -> dict[str, list[Step]]:
    """The short lengths, then the chapters of table.PAGES. A detour joins the one before it."""
    found: dict[str, list[Step]] = {}
    chapter = ""
    for (length, _), same in itertools.groupby(site.path(), lambda one: (one.length, one.idea)):
        steps = list(same)
        chapter = next((one.name for one in steps if one.name.startswith("chapter-")), chapter)
        found.setdefault(chapter if length == list(table.LENGTHS)[-1] else length, []).extend(steps)
    return found


def kind_of(step: Step) -> str:
    """In a word, and without its number."""
    return "reading" if step.kind == "read" else step.kind


def term_of(step: Step) -> str:
    """The color of its chapter."""
    return f"t{next(at for at, steps in enumerate(chapters().values()) if step in steps) % 6}"


def entry_html(step: Step, is_current: bool = False, text: str = "") -> str:
    judge = (f' data-level="{step.name}"' if step.kind == "level" else
             ' data-editor="1"' if step.kind in ("exercise", "hunt") and step.in_browser else "")
    return (f'<span class="entry {term_of(step)}" role="img" data-step="{step.id}"{judge}'
            f'{" aria-current=step" * is_current}>{text}</span>')


def log_html(steps: Iterable[Step], current: Step | None = None) -> str:
    entries = "".join(entry_html(step, step is current) for step in steps)
    return f'<span class="log" aria-hidden="true">{entries}</span>'


def banner_html(step: Step) -> str:
    idea = [one for one in site.path() if (one.length, one.idea) == (step.length, step.idea)]
    return (f'<div class="banner"><small>{html.escape(site.place(step))} '
            f"\u00b7 {duration(step.minutes)}</small>"
            f'<h1>{html.escape(step.title)}</h1><p class="topic">{log_html(idea, step)}</p></div>')


def next_html(step: Step, top: str, words: str = "", classes: str = "button go next") -> str:
    """A link to the following step, from a page from which `top` leads to the root."""
    link = site.next_of(step.id, top)
    return (f'<a class="{classes}" data-from="{step.id}" href="{html.escape(link["href"])}">'
            f'{words or "Next: " + html.escape(link["title"])}</a>')


def passed_html(step: Step, top: str) -> str:
    """The line about the steps that its "Next" passes over, with links to their tasks."""
    passed = site.passed_over(step.id)
    links = ", ".join(f'<a href="{top}{site.address(one)}">{html.escape(one.title)}</a>'
                      for one in passed)
    return f'<small class="passed">{site.note_on(passed)[:-1]}: {links}</small>' if passed else ""


def script_html(name: str, top: str) -> str:
    return f'<script type="module" src="{top}_static/{name}.js"></script>'
