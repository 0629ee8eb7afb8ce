"""Renders the summary pages at the end of the course's two short lengths, "Ten minutes" and "An
evening". endings.js marks the achievements that the visitor has earned."""
import dataclasses
import json
from typing import Any

from book import cards, pages
from learn.hunts import ladder
from learn.path import site
from learn.path.steps import Step

_LEVELS = {one["id"]: one for one in json.loads(
    (site.COURSE.root / "learn/levels/page/levels.json").read_bytes())}

# For each exercise of the evening, the failure that its solution prevents.
_REPAIRS = {
    "6.4": "Your node gives one vote in a term, so no term has two leaders.",
    "6.5": "Your node refuses a candidate whose log is behind, so no leader lacks a saved write.",
    "0.3": "Your function sends all of a large message, and not only its beginning.",
    "6.9": "Your leader counts only entries of its own term, so no committed entry is lost.",
}


@dataclasses.dataclass(frozen=True)
class _Achievement:
    step: Step
    list_id: str  # of the list in ending.html that shows it
    goal: str
    lesson: str
    feat: str = ""  # of a level
    bugs: int = 0  # of a hunt


def ten_minutes_html() -> str:
    steps = site.up_to(site.TEN_MINUTES)
    return _page("ten_minutes.html", site.TEN_MINUTES, steps, following=site.after(steps[-1].id)[0])


def evening_html() -> str:
    following = next(one for one in site.path()[len(site.evening()):] if one.in_browser)
    return _page("evening.html", site.EVENING, site.path(), following=following,
                 terminal_box=cards.terminal_box_html("./", following.id))


def _page(template: str, length: str, counted: list[Step], **values: Any) -> str:
    """Returns the body of the summary page of `length`. It lists the achievements of the steps
    `counted`; those of a later length appear only when they are done."""
    own = site.up_to(length)
    achievements = [one for step in counted if (one := _achievement(step, step in own))]
    return pages.render(template, length=length, own=own, later=counted[len(own):],
                        achievements=achievements, **values)


def _achievement(step: Step, is_own: bool) -> _Achievement | None:
    """Returns None for a step that is no achievement. `is_own` says whether the step belongs to the
    page's length."""
    level = _LEVELS.get(step.name, {})
    if step.kind == "level" and ("mutant" in level or "fixed_in" in level):  # It has a bug.
        return _Achievement(step, "broke", level["task"], level["lesson"], level.get("feat", ""))
    if step.kind == "exercise" and step.in_browser:
        return _Achievement(step, "repaired", site.COURSE.get(step.name).task,
                            _REPAIRS[step.name] if is_own else "")
    if step.kind == "hunt" and step.in_browser:
        rules = [bug.rule for bug in ladder.get(step.name).bugs]
        return _Achievement(step, "caught", f"Write tests that find {len(rules)} hidden bugs.",
                            f"Your tests guard these rules: {'; '.join(rules)}.", bugs=len(rules))
    return None
