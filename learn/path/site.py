"""The path on the web site."""
import functools
import pathlib
from typing import Any

from learn.path import steps, table
from learn.path.steps import Step
from learn.practice.course import Course
from learn.web.look import MAP

COURSE = Course(pathlib.Path(__file__).resolve().parents[2])
TEN_MINUTES, EVENING, WHOLE_COURSE = table.LENGTHS
CLOSING = "evening.html"

# The page with which each short length ends, its title, and the sentence that announces it.
ENDINGS = {
    TEN_MINUTES: ("ten-minutes.html", "What you broke", "The first ten minutes end here."),
    EVENING: (CLOSING, "What you broke and repaired", "The evening ends here."),
}


@functools.cache
def path() -> list[Step]:
    return steps.load(COURSE)


def up_to(length: str) -> list[Step]:
    """The steps of a length, with those of the lengths that it continues."""
    lengths = list(table.LENGTHS)
    return [step for step in path() if lengths.index(step.length) <= lengths.index(length)]


def evening() -> list[Step]:
    """The steps before the closing page."""
    return up_to(EVENING)


@functools.cache
def more_raft() -> list[Step]:
    """The shorter way on from the closing page. None of its steps needs a chapter."""
    return [step for step in path() if step.length == WHOLE_COURSE and step.in_browser
            and step.kind in ("level", "mission", "hunt")]


def place(step: Step) -> str:
    """The only counter that a page shows: the running number that ./practice has too."""
    total = f"{len(up_to(step.length))}{' this evening' * (step.length == EVENING)}"
    return f"Step {path().index(step) + 1} of {total} \u00b7 {step.idea}"


def has_card(step: Step) -> bool:
    """Whether it has no page but a card on the map's page: see book/cards.py."""
    return step.kind == "experiment" or not step.in_browser


def address(step: Step) -> str:
    """From the site's root."""
    if has_card(step):
        return f"{MAP}#{step.id}"
    if step.stretch:
        return step.page.replace(".md", ".html") + f"#{step.id}"
    return {"cluster": "live/", "level": f"levels/#{step.name}", "exercise": f"write/?exercise={step.name}",
            "hunt": f"write/hunt.html?hunt={step.name}", "mission": f"playground/?mission={step.name}",
            "quiz": "ask/"}[step.kind]


def after(step_id: str) -> list[Step]:
    """Empty for an exercise that is not on the path."""
    ids = [step.id for step in path()]
    return path()[ids.index(step_id) + 1:] if step_id in ids else []


def passed_over(step_id: str) -> list[Step]:
    """The steps right after this one that need a terminal."""
    following = after(step_id)
    return following[:next((at for at, one in enumerate(following) if one.in_browser), None)]


def next_of(step_id: str, top: str = "../") -> dict[str, Any]:
    """What nextLink() of learn/web/path.js needs, for a page from which `top` leads to the root.
    It leads to a step that works in a browser. Its `note` is a sentence that goes with it."""
    for length, (page, title, note) in ENDINGS.items():
        if step_id == up_to(length)[-1].id:
            return {"from": step_id, "title": title, "href": top + page, "note": note}
    link = _link(step_id, [one for one in after(step_id) if one.in_browser], top)
    if passed := passed_over(step_id):
        link["note"] = note_on(passed)
    if any(one.id == step_id for one in more_raft()):
        link["more"] = _link(step_id, [one for one in after(step_id) if one in more_raft()], top,
                             ("What you have done", CLOSING))
        number = [one.id for one in more_raft()].index(step_id) + 1
        link["more"]["place"] = f"More Raft: {number} of {len(more_raft())}"
    return link


def level_after(step_id: str) -> dict[str, Any]:
    """As next_of(), but for a visitor who wants to write no code."""
    return _link(step_id, [one for one in after(step_id) if one.kind == "level"], "../")


def note_on(passed: list[Step]) -> str:
    what = "a step that needs" if len(passed) == 1 else f"{len(passed)} steps that need"
    return f"\u201cNext\u201d passes over {what} a terminal."


def _link(step_id: str, following: list[Step], top: str,
          end: tuple[str, str] = ("The map of your course", MAP)) -> dict[str, Any]:
    title, page = (following[0].title, address(following[0])) if following else end
    return {"from": step_id, "title": title, "href": top + page, "note": ""}
