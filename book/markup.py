"""HTML fragments that the pages of the course's steps share: a step's heading, its "Next" link, and
its progress marker. Each is a single line, so it can also stand in Markdown.

Progress is drawn as a Raft log, with an entry for each step. progress.js draws the entry of a
finished step as committed.
"""
import functools
import json
from collections.abc import Iterable

from markupsafe import Markup

from learn import markdown
from learn.path import site
from learn.path.steps import Step, duration


def text_html(text: str) -> Markup:
    """Escapes a text, and turns its `backticks` into <code>, and its URLs into links."""
    return Markup(markdown.html_of_sentence(text))


@functools.cache
def chapters() -> dict[str, list[Step]]:
    """Returns the steps, grouped for the map: "Ten minutes", "An evening", and then each chapter of
    table.PAGES."""
    found: dict[str, list[Step]] = {}
    for step in site.path():
        name = site.chapter_of(step) if step.length == site.WHOLE_COURSE else step.length
        found.setdefault(name, []).append(step)
    return found


def kind_of(step: Step) -> str:
    """Returns the step's kind as a noun for readers."""
    return "reading" if step.kind == "read" else step.kind


def color_of(step: Step) -> str:
    """Returns the CSS class that colors the step's chapter: t0 to t5, the colors of Raft's
    terms."""
    position = next(at for at, steps in enumerate(chapters().values()) if step in steps)
    return f"t{position % 6}"


def entry_html(step: Step, is_current: bool = False, text: str = "") -> Markup:
    """Returns a step's progress marker. Its data attributes tell isDone() of path.js where the
    browser stores the step's result."""
    attributes = [Markup('data-{}="{}"').format(*mark) for mark in site.marks_of(step).items()]
    if is_current:
        attributes.append(Markup("aria-current=step"))
    return Markup('<span class="entry {}" role="img" {}>{}</span>').format(
        color_of(step), Markup(" ").join(attributes), text)


def log_html(steps: Iterable[Step], current: Step | None = None) -> Markup:
    """Returns a row with the progress markers of these steps."""
    entries = Markup().join(entry_html(step, step is current) for step in steps)
    return Markup('<span class="log" aria-hidden="true">{}</span>').format(entries)


def banner_html(step: Step) -> Markup:
    """Returns a step's heading, with its place and the progress of all steps on the same topic."""
    idea = [one for one in site.path() if (one.length, one.idea) == (step.length, step.idea)]
    return Markup('<div class="banner"><small>{} \u00b7 {}</small>'
                  '<h1>{}</h1><p class="topic">{}</p></div>').format(
        site.place(step), duration(step.minutes), step.title, log_html(idea, step))


def next_html(step: Step, top: str, words: str = "", classes: str = "button go next") -> Markup:
    """Returns the link to the following step. `words` replaces its default label. step.js
    leads it elsewhere if the visitor's progress calls for that."""
    link = site.next_of(step.id, top)
    return Markup('<a class="{}" data-from="{}" href="{}" data-link="{}">{}</a>').format(
        classes, step.id, link["href"], json.dumps(link), words or f"Next: {link['title']}")


def passed_html(step: Step, top: str) -> Markup:
    """Returns links to the steps that this step's "Next" skips because they need a terminal, or ""
    if there are none."""
    passed = site.passed_over(step.id)
    if not passed:
        return Markup()
    links = Markup(", ").join(
        Markup('<a href="{}">{}</a>').format(top + site.address(one), one.title) for one in passed)
    return Markup('<small class="passed">{}: {}</small>').format(
        site.note_on(passed).removesuffix("."), links)


def script_html(name: str, top: str) -> Markup:
    return Markup('<script type="module" src="{}_static/{}.js"></script>').format(top, name)
