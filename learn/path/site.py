"""The path as the web site shows it: each step's address, its counter, and its "Next" link."""
import functools
import itertools
import pathlib
from typing import Any

from learn.path import steps, table
from learn.path.steps import Step
from learn.practice.course import Course

COURSE = Course(pathlib.Path(__file__).resolve().parents[2])
TEN_MINUTES, EVENING, WHOLE_COURSE = table.LENGTHS
MAP = "docs/plans.html"  # the page with the map of the course
CLOSING = "evening.html"  # the page at the end of the evening

# The page with which each short length ends, its title, and the sentence that announces it.
ENDINGS = {
    TEN_MINUTES: ("ten-minutes.html", "What you broke", "The first ten minutes end here."),
    EVENING: (CLOSING, "What you broke and repaired", "The evening ends here."),
}


@functools.cache
def route() -> list[Step]:
    return steps.load(COURSE)


@functools.cache
def path() -> list[Step]:
    return steps.without_repeats(route())


def up_to(length: str) -> list[Step]:
    """Returns the steps of this length, and of the lengths before it."""
    lengths = list(table.LENGTHS)
    return [step for step in path() if lengths.index(step.length) <= lengths.index(length)]


def evening() -> list[Step]:
    """Returns the steps before the page CLOSING."""
    return up_to(EVENING)


@functools.cache
def more_raft() -> list[Step]:
    """Returns the steps of "More Raft", a shorter way to continue after the evening. It has the
    remaining levels, missions and hunts that run in a browser, none of which needs a chapter."""
    return [step for step in path() if step.length == WHOLE_COURSE and step.in_browser
            and step.kind in ("level", "mission", "hunt")]


def place(step: Step) -> str:
    """Returns a page's counter, such as "Step 5 of 20 this evening · Elections". After the
    evening, it begins with the step's chapter or detour."""
    counter = f"Step {number_of(step)} of {len(_counted_with(step))}"
    if step.length == EVENING:
        counter += " this evening"
    elif step.length == WHOLE_COURSE:
        counter = f"{step.chapter.replace('-', ' ').capitalize()} \u00b7 {counter}"
    return f"{counter} \u00b7 {step.idea}"


def number_of(step: Step) -> int:
    """Returns the step's number within its Step.chapter, as the terminal counts it."""
    return _counted_with(step).index(step) + 1


def _counted_with(step: Step) -> list[Step]:
    return [one for one in path() if one.chapter == step.chapter]


def chapter_of(step: Step) -> str:
    """Returns the key in table.PAGES of the chapter that a step of the whole course belongs to. The
    steps of a networking detour belong to the chapter before it."""
    last = max(at for at, one in enumerate(path()) if one.idea == step.idea)
    chapters = [one for one in path()[:last + 1] if one.name.startswith("chapter-")]
    return chapters[-1].name


def has_card(step: Step) -> bool:
    """Whether the step has only a card on the course's map, and no page: see book/cards.py."""
    return step.kind == "experiment" or not step.in_browser


def address(step: Step) -> str:
    """Returns the step's URL, relative to the site's root."""
    if has_card(step):
        return f"{MAP}#{step.id}"
    if step.stretch:
        return step.page.replace(".md", ".html") + f"#{step.id}"
    return {"cluster": "live/",
            "level": f"levels/#{step.name}",
            "exercise": f"write/?exercise={step.name}",
            "hunt": f"write/hunt.html?hunt={step.name}",
            "mission": f"playground/?mission={step.name}",
            "quiz": "ask/"}[step.kind]


def marks_of(step: Step) -> dict[str, str]:
    """Returns what isDone() of learn/web/path.js needs to find the step's result in the browser."""
    if step.kind == "level":
        return {"step": step.id, "level": step.name}
    if step.kind in ("exercise", "hunt") and step.in_browser:
        return {"step": step.id, "editor": "1"}
    return {"step": step.id}


def after(stop: str) -> list[Step]:
    """Returns the path's steps after this stop; [] for an exercise that is not on the path."""
    return steps.without_repeats(_route_after(stop))


def _route_after(stop: str) -> list[Step]:
    stops = [step.stop for step in route()]
    return route()[stops.index(stop) + 1:] if stop in stops else []


def passed_over(stop: str) -> list[Step]:
    """Returns the steps directly after this stop that need a terminal, and which "Next" skips."""
    return list(itertools.takewhile(lambda step: not step.in_browser, after(stop)))


def next_of(step_id: str, top: str = "../") -> dict[str, Any]:
    """Returns the step's "Next" link, for nextLink() of learn/web/path.js.

    The link leads to the next step that works in a browser, or to the end of a length. `top` is the
    relative URL of the site's root. The link's "note" is a sentence to show with it, and "to" is
    the stop to which it leads. Other links may take its place:

        offers   links to the repeats that come first; the first one that is open takes its place
        repeat   the link for a visitor who has come to the step's repeat, the stop "at"
        more     the link for a visitor who follows more_raft()
    """
    link = _onward(step_id, step_id, top)
    for length, (page, title, note) in ENDINGS.items():
        if step_id == up_to(length)[-1].id:
            link |= {"title": title, "href": top + page, "note": note}
    for repeat in (one for one in route() if one.is_repeat and one.id == step_id):
        link["repeat"] = _onward(step_id, repeat.stop, top) | {"at": repeat.stop}
        for one in link["repeat"], *link["repeat"]["offers"]:
            one["place"] = f"From the evening \u00b7 {repeat.idea}"
    if any(one.id == step_id for one in more_raft()):
        link["more"] = _link(step_id, [one for one in after(step_id) if one in more_raft()], top,
                             ("What you have done", CLOSING))
        number = [one.id for one in more_raft()].index(step_id) + 1
        link["more"]["place"] = f"More Raft: {number} of {len(more_raft())}"
    return link


def level_after(step_id: str) -> dict[str, Any]:
    """Returns a link like next_of()'s, to the next level: for a visitor who writes no code."""
    return _link(step_id, [one for one in after(step_id) if one.kind == "level"], "../")


def note_on(passed: list[Step]) -> str:
    """Returns the sentence that says how many steps "Next" skips."""
    what = "a step that needs" if len(passed) == 1 else f"{len(passed)} steps that need"
    return f"\u201cNext\u201d passes over {what} a terminal."


def _onward(step_id: str, stop: str, top: str) -> dict[str, Any]:
    """Returns the link that leads on from a stop of the step, with its "offers"."""
    link = _link(step_id, [one for one in after(stop) if one.in_browser], top)
    if passed := passed_over(stop):
        link["note"] = note_on(passed)
    in_browser = (one for one in _route_after(stop) if one.in_browser)
    link["offers"] = [_link(step_id, [one], top) | {"note": link["note"], "marks": marks_of(one)}
                      for one in itertools.takewhile(lambda one: one.is_repeat, in_browser)]
    return link


def _link(step_id: str, following: list[Step], top: str,
          end: tuple[str, str] = ("The map of your course", MAP)) -> dict[str, Any]:
    """Returns a link to the first of `following`, or else to `end`, a title and a page."""
    title, page = (following[0].title, address(following[0])) if following else end
    stop = following[0].stop if following else ""
    return {"from": step_id, "to": stop, "title": title, "href": top + page, "note": ""}
