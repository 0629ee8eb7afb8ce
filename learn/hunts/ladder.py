"""Loads the sequence of hunts from hunts.bzl, and manages the learner's file for each hunt.

Each file in tasks/ opens with the description of its hunt."""
from __future__ import annotations

import dataclasses
import pathlib
import re
from typing import Any

from learn import bzl_tables
from learn.practice.course import Exercise, Failure
from learn.practice.mine import Mine, write_atomically
from learn.practice.progress import Progress, State

HERE = pathlib.Path(__file__).resolve().parent
_TABLE = bzl_tables.definitions(HERE / "hunts.bzl")
STAGE: str = _TABLE["STAGE"]  # the stage that the numbered hunts test
# A task, the C++ file of a hunt, has each piece of its solution between these two lines.
_SOLUTION = re.compile(r"^ *// solution\n(.*?)^ *// end\n", re.M | re.S)


@dataclasses.dataclass(frozen=True)
class Bug:
    core: str  # the name of the faulty core
    rule: str  # the rule that the core breaks, followed by its place in the paper in parentheses
    hints: list[str]
    shipped: str  # a sentence that names a real project with the same bug, or ""

    @property
    def place(self) -> str:
        """Returns the place where the rule is stated, such as "§5.2"."""
        return self.rule.rpartition("(")[2].removesuffix(")")


@dataclasses.dataclass(frozen=True)
class Hunt:
    name: str
    title: str
    stage: str  # the stage whose Bazel package builds the hunt
    subject: str  # the verdict's word for the code under test: "core" or "store"
    hints: list[str]
    right: dict[str, str]  # for each other correct core, how it differs from the course's
    bugs: list[Bug]
    settles: bool  # see hunts.bzl
    # for each bug that a stored task may not mention, a phrase that only such a task has
    added: dict[str, str]

    @property
    def label(self) -> str:
        """Returns the letter or number by which learners name the hunt: A, B, 1, 2 and so on."""
        return self.name.partition("_")[0].upper()

    @property
    def task(self) -> pathlib.Path:
        return HERE / f"tasks/{self.name}.cc"

    @property
    def start(self) -> str:
        """Returns the text with which the learner's file begins: the task without its solution."""
        return _SOLUTION.sub("", self.task.read_text(encoding="utf-8"))

    @property
    def solution(self) -> str:
        return _SOLUTION.sub(r"\1", self.task.read_text(encoding="utf-8"))

    @property
    def exercise(self) -> Exercise:
        """Returns the hunt as an Exercise, so that Mine and Progress can store its file and
        state."""
        return Exercise(id=f"hunt-{self.label}", stage="hunts", file=f"{self.name}.cc",
                        title=self.title, functions=(), tests=())


def _load(hunt: dict[str, Any]) -> Hunt:
    """Converts a row of hunts.bzl."""
    stage = hunt.get("stage", STAGE)
    cores = bzl_tables.mutants() + bzl_tables.hunt_cores()
    # The rule of each core that this stage has.
    rules = _TABLE["STAGE_CORES"] | {core.name: core.rule for core in cores if core.is_in(stage)}
    shipped = {core: f"The same bug was reported in {project}:\n  https://github.com/{report}"
               for core, (project, report) in _TABLE["SHIPPED"].items()}
    return Hunt(hunt["name"], hunt["title"], stage, hunt.get("subject", "core"), hunt["hints"],
                {core: rules[core] for core in hunt["right"]},
                [Bug(core, rules[core], hints, shipped.get(core, ""))
                 for core, hints in hunt["bugs"].items()],
                hunt.get("settles", False), hunt.get("added", {}))


HUNTS = [_load(hunt) for hunt in _TABLE["HUNTS"]]
NUMBERED = [hunt for hunt in HUNTS if hunt.label.isdigit()]


def get(label: str) -> Hunt:
    """Returns the hunt with this label, in upper or lower case, or with this name."""
    for hunt in HUNTS:
        if label.upper() == hunt.label or label == hunt.name:
            return hunt
    raise Failure(f'there is no hunt "{label}": they are A to E and 1 to {len(NUMBERED)}')


class Work(Mine):
    """The learner's folder mine/, for hunts. Unlike an exercise, a hunt takes a whole file."""

    def __init__(self, mine: Mine) -> None:
        super().__init__(mine.path, mine.course)
        self.progress = Progress(self)
        self.recordings = self.path / "hunts/recordings"  # clients' histories, for hunt 9

    def texts_of(self, exercise: Exercise) -> list[str]:
        """Returns the code from which Progress tells whether a done hunt has changed since."""
        return [self.text(exercise)]

    def begin(self, hunt: Hunt) -> pathlib.Path:
        """Returns the learner's file for the hunt. Creates it if it is missing, but never changes
        it."""
        file: pathlib.Path = self.file(hunt.exercise)
        if not file.exists():
            write_atomically(file, hunt.start.encode())
        return file

    def optional_bugs(self, hunt: Hunt, text: str) -> list[Bug]:
        """Returns the bugs that were added after the learner began the file, whose content is
        `text`.

        A phrase in the task's comment identifies an older file. But a file that is already done
        needs no phrase, because the learner may delete comments without losing that state."""
        is_done = self.progress.state(hunt.exercise) != State.OPEN
        return [bug for bug in hunt.bugs
                if bug.core in hunt.added and (is_done or hunt.added[bug.core] in text)]

    def next_open(self, among: list[Hunt] = HUNTS) -> Hunt | None:
        """Returns the first of these hunts that is not done, if any."""
        exercises = [hunt.exercise for hunt in among]
        found = self.progress.next_open(exercises)
        return among[exercises.index(found)] if found else None
