"""Renders the map, which lists all steps of the course by chapter. map.js marks the progress."""
import dataclasses
import itertools
import re

from book import markup, pages
from learn.path import site, table
from learn.path.steps import Step

# The icons of "Ten minutes" and "An evening". A chapter's icon is its number.
_ICONS = "\u25b6\u263e"


@dataclasses.dataclass(frozen=True)
class _Chapter:
    name: str  # its key in markup.chapters()
    icon: str
    title: str
    steps: list[Step]

    def ideas(self) -> list[list[Step]]:
        grouped = itertools.groupby(self.steps, lambda step: step.idea)
        return [list(steps) for _, steps in grouped]

    def minutes(self) -> int:
        """Projects are optional, so their time does not count."""
        return sum(step.minutes for step in self.steps if step.kind != "project")


def map_html() -> str:
    chapters = [_chapter(name, steps) for name, steps in markup.chapters().items()]
    return pages.render("map.html", chapters=chapters, heading_of=_heading_of)


def _chapter(name: str, steps: list[Step]) -> _Chapter:
    if name not in table.PAGES:
        return _Chapter(name, _ICONS[list(table.LENGTHS).index(name)], name, steps)
    page = (site.COURSE.root / table.PAGES[name][1]).read_text(encoding="utf-8")
    number, title = re.findall(r"\A# Stage (\d+): (.*)", page)[0]
    return _Chapter(name, number, title, steps)


def _heading_of(step: Step) -> str:
    """Returns the heading of the step's idea. It names a detour, which numbers its steps anew."""
    if not step.chapter.startswith("detour-"):
        return step.idea
    optional = " (optional)" if step.idea in table.OPTIONAL else ""
    return f"{table.PAGES[step.chapter].label}: {step.idea}{optional}"


def way_of(step: Step) -> str:
    """Returns the shortest route after the evening that includes the step, for progress.js."""
    if step in site.more_raft():
        return "more"
    return "whole" if step.in_browser else "terminal"
