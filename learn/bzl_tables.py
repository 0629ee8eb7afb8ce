"""Gives Python the tables that Bazel reads: the stages, their files, and the mutants.

tools/stages.bzl, tools/tree.bzl and tests/sim/mutants/mutants.bzl explain each name. They are also
valid Python, and this module adds the types. All folders are relative to the root of the course.
"""
import dataclasses
import functools
import pathlib
import runpy
import sys
from collections.abc import Callable
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[1]


def definitions(file: pathlib.Path, **loaded: Any) -> dict[str, Any]:
    """Runs a .bzl file, and returns what it defines. Its load() statements do nothing, so
    `loaded` has the names that it needs from them."""
    return runpy.run_path(str(file), {"load": lambda *_: None, "fail": sys.exit, **loaded})


_STAGES_BZL = definitions(ROOT / "tools/stages.bzl")

STAGES: list[str] = _STAGES_BZL["STAGES"]
LOG_STAGES: list[str] = _STAGES_BZL["LOG_STAGES"]
what_has: Callable[[str], dict[str, bool]] = _STAGES_BZL["what_has"]
stages_with: Callable[[str], list[str]] = _STAGES_BZL["stages_with"]
defines_of: Callable[[str], list[str]] = _STAGES_BZL["defines_of"]

_TREE_BZL = definitions(ROOT / "tools/tree.bzl", STAGES=STAGES)

is_clutter: Callable[[str], bool] = _TREE_BZL["is_clutter"]
is_course_file: Callable[[str], bool] = _TREE_BZL["is_course_file"]


def course_glob(folder: pathlib.Path, *patterns: str) -> list[pathlib.Path]:
    """Returns the paths in the folder that match a pattern and belong to the course, sorted."""
    return sorted(path for pattern in patterns for path in folder.glob(pattern)
                  if is_course_file(path.relative_to(folder).as_posix()))


def listed_stages(root: pathlib.Path) -> list[str]:
    """Returns the stages that the course at `root` lists, even those whose folder is missing."""
    return list(definitions(root / "tools/stages.bzl")["STAGES"])


def stages_in(root: pathlib.Path) -> list[str]:
    """Returns the stages that the course at `root` lists and has, in their order."""
    return [stage for stage in listed_stages(root) if (root / stage).is_dir()]


def copies_of_stages(root: pathlib.Path) -> list[str]:
    """Returns the folders that look like a stage's, but belong to no listed stage."""
    found = [file.parent.name for file in sorted(root.glob("*/lesson.parts"))]
    return [folder for folder in found if folder not in [*stages_in(root), "mine"]]


def include_path_of_copies(stage: str, root: pathlib.Path = ROOT) -> list[str]:
    """Returns the include path for a copy of a stage's file, such as a learner's. The copy lies
    elsewhere, but must find the headers beside the original. So this adds each subfolder."""
    folders = [path for path in course_glob(root / stage, "*", "*/*") if path.is_dir()]
    return [stage, *(folder.relative_to(root).as_posix() for folder in folders)]


@dataclasses.dataclass(frozen=True)
class Mutant:
    """A row of tests/sim/mutants/mutants.bzl."""
    name: str
    since: int
    until: int
    file: str
    rule: str
    changes: list[tuple[str, str]]  # what goes, and what comes
    programs: list[str]
    killed_by: list[str]
    seeds: int

    def is_in(self, stage: str) -> bool:
        return self.since <= _number(stage) <= self.until

    def path_in(self, stage: str) -> pathlib.Path:
        """Returns the file that the mutant changes in this stage."""
        return course_glob(ROOT / stage, f"**/{self.file}")[0].relative_to(ROOT)

    def applied_to(self, text: str) -> str:
        """Returns the file's text with the changes. Raises a ValueError if one does not fit."""
        for old, new in self.changes:
            if text.count(old) != 1:
                raise ValueError(f"the code of {self.name} stands {text.count(old)} times in the "
                                 f"file, and not once: {old}")
            text = text.replace(old, new)
        return text


def mutants() -> list[Mutant]:
    """Returns the rows of MUTANTS, for all stages."""
    return [Mutant(**row) for row in _mutants_bzl()["MUTANTS"]]


def hunt_cores() -> list[Mutant]:
    """Returns the rows of HUNT_CORES, for all stages."""
    return [Mutant(**row) for row in _mutants_bzl()["HUNT_CORES"]]


def mutant_named(name: str, stage: str) -> Mutant:
    """Returns the stage's mutant or hunt core of this name."""
    [found] = [one for one in mutants() + hunt_cores() if one.name == name and one.is_in(stage)]
    return found


def is_mutated(stage: str) -> bool:
    """Whether Bazel builds the stage's mutants."""
    return _number(stage) in _mutants_bzl()["MUTATED_STAGES"]


def judged_in(stage: str) -> list[Mutant]:
    """Returns the mutants that this stage's mutants_test must kill."""
    table = _mutants_bzl()
    return [Mutant(**row) for row in table["MUTANTS"] if table["is_judged_in"](_number(stage), row)]


@functools.cache
def _mutants_bzl() -> dict[str, Any]:
    return definitions(ROOT / "tests/sim/mutants/mutants.bzl")


def _number(stage: str) -> int:
    return int(stage[len("stage")])
