"""Renders the course's steps that have no page of their own: experiments, and steps that need a
terminal.

Each such step is a card on the map's page, which shows only the card that the URL's fragment names.
"""
import difflib
import json
import os
import pathlib
import re
import shlex
import textwrap

from book import pages
from learn.hunts import ladder
from learn.path import site
from learn.path.cards import TASKS
from learn.path.steps import Step
from learn.practice import breaking
from learn.practice.experiments import EXPERIMENTS

_CLONE_URL = os.environ.get("COURSE", "")  # See make.sh.
# For each experiment, two runs: without and with the mistake. A run is a list of (action, result).
_RUNS = pathlib.Path(breaking.__file__).with_name("recorded_runs.json")


def cards_html() -> str:
    """Returns all cards, and the box that says how to continue in a terminal."""
    return "".join(_experiment_html(step) if step.in_browser else _task_html(step)
                   for step in site.path() if site.has_card(step)) + terminal_box_html("../")


def terminal_box_html(top: str, step: str = "") -> str:
    """Returns the box that says how to continue in a terminal, at the step with the id `step`.
    terminal_box.js fills in the last command."""
    clone = f"git clone {shlex.quote(_CLONE_URL)} raft\ncd raft\n" if _CLONE_URL else ""
    is_on_github = "github.com" in _CLONE_URL
    codespace = _CLONE_URL.replace("github.com", "codespaces.new") if is_on_github else ""
    return pages.render("terminal_box.html", top=top, step=step, clone=clone, codespace=codespace)


def _task_html(step: Step) -> str:
    return pages.render("task_card.html", step=step, opening_of=_opening_of, TASKS=TASKS)


def _opening_of(hunt: Step) -> list[tuple[str, bool]]:
    """Returns the comment above the first #include of the learner's file, without its title: each
    paragraph, and whether it is code."""
    comment = re.sub("(?m)^// ?", "", ladder.get(hunt.name).start.partition("\n#")[0])
    return [(textwrap.dedent(part), part.startswith(" ")) for part in comment.split("\n\n")[1:]]


def _experiment_html(step: Step) -> str:
    experiment = next(one for one in EXPERIMENTS if one.name == step.name)
    changed = breaking.changed_files(site.COURSE, experiment.changes)
    return pages.render("experiment_card.html", step=step, experiment=experiment,
                        diffs={path: _diff(path, text) for path, text in changed.items()},
                        runs=json.loads(_RUNS.read_bytes())[experiment.name])


def _diff(path: str, text: str) -> list[tuple[str, str]]:
    """Returns the diff from the course's file `path` to `text`: each line's sign, and its code."""
    before = (site.COURSE.root / path).read_text(encoding="utf-8")
    diff = list(difflib.unified_diff(before.split("\n"), text.split("\n"), n=2, lineterm=""))
    lines = diff[3:]  # without the lines "---", "+++" and "@@"
    codes = textwrap.dedent("\n".join(line[1:] for line in lines)).split("\n")
    return [(line[0], code) for line, code in zip(lines, codes)]
