"""The path on the web site."""
import functools
import pathlib

from learn.path import steps, table
from learn.path.steps import Step
from learn.practice.course import Course
from learn.web.look import MAP

COURSE = Course(pathlib.Path(__file__).resolve().parents[2])
CLOSING = "evening.html"


@functools.cache
def path() -> list[Step]:
    return steps.load(COURSE)


def evening() -> list[Step]:
    """The steps before the closing page."""
    return [step for step in path() if step.length != list(table.LENGTHS)[-1]]


def place(step: Step) -> str:
    """With the running number that ./practice shows. Levels and exercises have other numbers."""
    total = f"{len(evening())} this evening" if step in evening() else len(path())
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
            "hunt": f"write/hunt.html?hunt={step.name}"}[step.kind]


def next_of(step_id: str, top: str = "../") -> dict[str, str]:
    """What nextLink() of learn/web/path.js needs, for a page from which `top` leads to the root."""
    following = dict(zip((one.id for one in path()), path()[1:])).get(step_id)
    if step_id == evening()[-1].id:
        title, page, opening = "What you broke and repaired", CLOSING, "The evening ends here."
    elif following:
        title, page, opening = str(following), address(following), following.opening
    else:
        title, page, opening = "The map of your course", MAP, ""
    return {"from": step_id, "title": title, "href": top + page, "opening": opening}
