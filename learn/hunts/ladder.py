"""The hunts of hunts.bzl, the learner's file for each, and which are done."""
import dataclasses
import pathlib
import re
import runpy

from learn.practice.course import Exercise, Failure
from learn.practice.mine import Mine, write_atomically
from learn.practice.progress import Progress

STAGE = "stage6_election"
HERE = pathlib.Path(__file__).resolve().parent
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
    number: int
    name: str
    title: str
    hints: list[str]
    right: dict[str, str]  # how each core differs from the course's
    bugs: list[Bug]
    settles: bool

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
        return Exercise(id=f"hunt-{self.number}", stage="hunts", file=f"{self.name}.cc",
                        title=self.title, functions=(), tests=())


def _load() -> list[Hunt]:
    table = runpy.run_path(str(HERE / "hunts.bzl"))
    cores = runpy.run_path(str(HERE.parent.parent / "tests/sim/mutants.bzl"))
    rules = {core["name"]: core["rule"] for core in cores["MUTANTS"] + cores["HUNT_CORES"]
             if core["since"] <= 6 <= core["until"]}
    shipped = {core: f"The same bug was reported in {project}:\n  https://github.com/{report}"
               for core, (project, report) in table["SHIPPED"].items()}
    return [Hunt(number, hunt["name"], hunt["title"], hunt["hints"],
                 {core: rules[core] for core in hunt["right"]},
                 [Bug(core, rules[core], hints, shipped.get(core, ""))
                  for core, hints in hunt["bugs"].items()],
                 hunt.get("settles", False))
            for number, hunt in enumerate(table["HUNTS"], 1)]


HUNTS = _load()


def get(number: str) -> Hunt:
    for hunt in HUNTS:
        if number in (str(hunt.number), hunt.name):
            return hunt
    raise Failure(f'there is no hunt "{number}": they are 1 to {len(HUNTS)}')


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

    def next_open(self, last: Hunt | None = None) -> Hunt | None:
        exercises = [hunt.exercise for hunt in HUNTS]
        found = self.progress.next_open(exercises, exercises[last.number - 1] if last else None)
        return HUNTS[exercises.index(found)] if found else None
