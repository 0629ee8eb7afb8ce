"""Renders the map, which lists all steps of the course by chapter. map.js marks the progress.

Progress is drawn as a Raft log: markup.entry_html() is one step's marker, and markup.log_html() a
row of them. A step's `idea` is the title of its topic, such as "Elections".
"""
import html
import itertools
import re

from book import markup
from learn.path import site, table
from learn.path.steps import Step, duration

# The icons of "Ten minutes" and "An evening". A chapter's icon is its number.
_ICONS = "\u25b6\u263e"


def map_html() -> str:
    chapters = "".join(_chapter(name, steps) for name, steps in markup.chapters().items())
    return f'<p id="continue"></p>{chapters}{markup.script_html("map", "../")}'


def _chapter(name: str, steps: list[Step]) -> str:
    """`name` is a chapter's key in table.PAGES, or the name of one of the two short lengths."""
    if name in table.PAGES:
        page = (site.COURSE.root / table.PAGES[name][1]).read_text(encoding="utf-8")
        icon, title = re.findall(r"\A# Stage (\d+): (.*)", page)[0]
    else:
        icon, title = _ICONS[list(table.LENGTHS).index(name)], name
    ideas = "".join(
        f'<div><h3>{html.escape(idea)}</h3><ul class="steps">{"".join(map(_row, same))}</ul></div>'
        for idea, same in itertools.groupby(steps, lambda one: one.idea))
    if name in site.ENDINGS:  # A short length ends with a link to its summary page.
        ending, words, _ = site.ENDINGS[name]
        ideas += f'<p><a href="../{ending}">{words}</a></p>'
    # Projects are optional, so their time does not count.
    time = duration(sum(step.minutes for step in steps if step.kind != "project"))
    return (f'<details class="chapter"><summary>'
            f'<span class="disc {markup.color_of(steps[0])}">{icon}</span>'
            f'<b>{html.escape(title)}</b><small><span class="count"></span>{len(steps)}'
            f"</small>{markup.log_html(steps)}<small>{time}</small></summary>"
            f'<div class="ideas">{ideas}</div></details>')


def _row(step: Step) -> str:
    # A step without a page has a card (cards.py) on the map's page, which already has this id.
    anchor = "" if site.has_card(step) else f' id="{step.id}"'
    place = "" if step.in_browser else ", in a terminal"
    entry = markup.entry_html(step, text=str(site.path().index(step) + 1))
    # The route that includes the step, for map.js. "More Raft" is a shorter one after the evening.
    way = "more" if step in site.more_raft() else "whole" if step.in_browser else "terminal"
    return (f'<li{anchor} data-way="{way}">{entry}<a href="../{site.address(step)}">'
            f"{html.escape(step.title)}</a> <small>{markup.kind_of(step)}, "
            f"{duration(step.minutes)}{place}</small></li>")
