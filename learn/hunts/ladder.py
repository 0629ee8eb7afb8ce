"""The hunts of hunts.bzl, the learner's file for each, and which are done."""
import dataclasses
import pathlib
import re
import runpy
from typing import Any

from learn.practice.course import Exercise, Failure
from learn.practice.mine import Mine, write_atomically
from learn.practice.progress import Progress, State

HERE = pathlib.Path(__file__).resolve().parent
_TABLE = runpy.run_path(str(HERE / "hunts.bzl"))
STAGE: str = _TABLE["STAGE"]  # of the hunts with a number
_SOLUTION = re.compile(r"^ *// solution\n(.*?)^ *// end\n", re.M | re.S)


@dataclasses.dataclass(frozen=True)
class Bug:
    core: str
    rule: str  # that the core breaks, with its place in the paper
    hints: list[str]
    shipped: str  # a sentence about a real project, or ""

    @property
    def place(self) -> str:
        return self.rule.rpartition("(")[2].removesuffix(")")


@dataclasses.dataclass(frozen=True)
class Hunt:
    name: str
    title: str
    stage: str  # whose package builds it
    subject: str  # "core" or "store"
    hints: list[str]
    right: dict[str, str]  # how each core differs from the course's
    bugs: list[Bug]
    settles: bool
    added: dict[str, str]  # for each added bug's core, a phrase of the task without it

    @property
    def label(self) -> str:
        """A letter or a number: A, B, 1, 2 and so on."""
        return self.name.partition("_")[0].upper()

    @property
    def task(self) -> pathlib.Path:
        return HERE / f"tasks/{self.name}.cc"

    @property
    def start(self) -> str:
        return _SOLUTION.sub("", self.task.read_text(encoding="utf-8"))

    @property
    def solution(self) -> str:
        return _SOLUTION.sub(r"\1", self.task.read_text(encoding="utf-8"))

    @property
    def exercise(self) -> Exercise:
        """As Mine and Progress know it."""
        return Exercise(id=f"hunt-{self.label}", stage="hunts", file=f"{self.name}.cc",
                        title=self.title, functions=(), tests=())


def _load(hunt: dict[str, Any], cores: list[dict[str, Any]]) -> Hunt:
    stage = hunt.get("stage", STAGE)
    rules = _TABLE["STAGE_CORES"] | {core["name"]: core["rule"] for core in cores
                                     if core["since"] <= int(stage[len("stage")]) <= core["until"]}
    shipped = {core: f"The same bug was reported in {project}:\n  https://github.com/{report}"
               for core, (project, report) in _TABLE["SHIPPED"].items()}
    return Hunt(hunt["name"], hunt["title"], stage, hunt.get("subject", "core"), hunt["hints"],
                {core: rules[core] for core in hunt["right"]},
                [Bug(core, rules[core], hints, shipped.get(core, ""))
                 for core, hints in hunt["bugs"].items()],
                hunt.get("settles", False), hunt.get("added", {}))


_CORES = runpy.run_path(str(HERE.parent.parent / "tests/sim/mutants.bzl"))
HUNTS = [_load(hunt, _CORES["MUTANTS"] + _CORES["HUNT_CORES"]) for hunt in _TABLE["HUNTS"]]
NUMBERED = [hunt for hunt in HUNTS if hunt.label.isdigit()]


def get(label: str) -> Hunt:
    """By its label in either case, or by its name."""
    for hunt in HUNTS:
        if label.upper() == hunt.label or label == hunt.name:
            return hunt
    raise Failure(f'there is no hunt "{label}": they are A to E and 1 to {len(NUMBERED)}')


class Work(Mine):
    """mine/, in which a hunt is a whole file."""

    def __init__(self, mine: Mine) -> None:
        super().__init__(mine.path, mine.course)
        self.progress = Progress(self)
        self.recordings = self.path / "hunts/recordings"

    def texts_of(self, exercise: Exercise) -> list[str]:
        return [self.text(exercise)]

    def begin(self, hunt: Hunt) -> pathlib.Path:
        """The learner's file. It is made if it is missing, and never changed."""
        file: pathlib.Path = self.file(hunt.exercise)
        if not file.exists():
            write_atomically(file, hunt.start.encode())
        return file

    def optional_bugs(self, hunt: Hunt, text: str) -> list[Bug]:
        """Those that are newer than the learner's file, whose content is `text`. A file that is
        done may have lost its task, because progress.txt ignores comments."""
        is_done = self.progress.state(hunt.exercise) != State.OPEN
        return [bug for bug in hunt.bugs
                if bug.core in hunt.added and (is_done or hunt.added[bug.core] in text)]

    def next_open(self, among: list[Hunt] = HUNTS) -> Hunt | None:
        exercises = [hunt.exercise for hunt in among]
        found = self.progress.next_open(exercises)
        return among[exercises.index(found)] if found else None
