"""The exercises, and what the course's code says of each.

An exercise's folder has what only a person can say: its task, hints and tests.
The rest is in the shipped sources: the solution, and what the learner's file needs
before it compiles.
"""
import dataclasses
import pathlib
import re
import shlex
import subprocess
from collections.abc import Mapping, Sequence
from typing import Any

from learn.practice import claims, folders, functions

TABLE = pathlib.Path(__file__).resolve().parent / "exercises.bzl"
WHOLE = "all"  # 3.all is all of a file

# What a function begins with that is not written.
BLANK = "  practice::not_written_yet();\n"


class Failure(Exception):
    """Something the learner must see to; its text says what."""


@dataclasses.dataclass(frozen=True, eq=False)  # Each is a key.
class Exercise:
    """See exercises/README.md. `stage` is the directory."""
    id: str
    stage: str
    file: str
    title: str
    functions: Sequence[str]
    tests: Sequence[str]
    sentences: Mapping[str, str] = dataclasses.field(default_factory=dict)  # of the tests
    stories: Mapping[str, str] = dataclasses.field(default_factory=dict)    # of their failures
    task: str = ""
    rules: Sequence[str] = ()
    paper: str = ""
    without: str = ""                 # the symptom that shows where `about` fails
    hint: str = ""
    about: str = ""                   # one of the tests
    # Other tests, and their symptoms.
    stay_true: Mapping[str, str] = dataclasses.field(default_factory=dict)
    wrong: Sequence[folders.Answer] = ()
    right: Sequence[folders.Answer] = ()
    equal: Sequence[list[str]] = ()   # the reason, the course's code, and what is as right
    one_way: Sequence[str] = ()       # tests that are not required
    start: Sequence[str] = ()         # a body for each function
    home: str = ""                    # of the course's file, if no stage has it
    is_drawn: bool = True
    evening: bool = False
    detour: str = ""                  # its page
    plan: Sequence[str] = ()
    servers: Sequence[int] = ()
    replaces: Sequence[str] = ()      # exercises that have left the path for this one

    def claim(self, test: str) -> str:
        """What a test checks. One that the exercise doesn't list has only its name."""
        return self.sentences.get(test) or claims.claim(test)

    def is_for(self, stage: str) -> bool:
        """Whether the functions can take their places in this stage's server."""
        return _number(stage) in self.servers if self.detour else stage == self.stage

    @property
    def is_whole_file(self) -> bool:
        return self.id.endswith("." + WHOLE)

    @property
    def source(self) -> str:
        """The learner's file, below mine/. An exercise whose functions other exercises
        have too is written apart from those, so that neither overwrites the other."""
        folder = self.stage
        if self.is_whole_file:
            folder += f"/{WHOLE}"
        elif self.replaces:
            folder += f"/{self.id}"
        return f"{folder}/{self.file}"


def in_one_program(exercises: Sequence[Exercise]) -> list[Exercise]:
    """A program can have only one version of a function. Where two of the exercises have the
    same function, the one that replaces others stays."""
    taken = {(one.stage, name) for one in exercises if one.replaces for name in one.functions}
    return [one for one in exercises
            if one.replaces or not any((one.stage, name) in taken for name in one.functions)]


@dataclasses.dataclass(frozen=True)
class Shipped:
    """A function of the course."""
    comment: str
    signature: str
    body: str

    @property
    def text(self) -> str:
        return f"{self.signature} {{\n{self.body}}}\n"


class Course:
    """The source tree at `root`. A tag of an early stage has fewer exercises."""

    def __init__(self, root: pathlib.Path, table: pathlib.Path = TABLE) -> None:
        self.root = root
        self.stages = sorted((path.name for path in root.glob("stage*_*")
                              if (path / "BUILD").exists()), key=_number)
        names: dict[str, Any] = {}
        exec(table.read_text(encoding="utf-8"), names)  # literals only
        numbers = {str(_number(stage)): stage for stage in self.stages}
        self.exercises = [
            _exercise(folder, numbers[folder.name.split(".")[0]], folder.name in names["EVENING"])
            for folder in sorted(table.parent.glob("exercises/*.*"), key=folders.numbers)
            if folder.name.split(".")[0] in numbers]
        self.whole_files = [
            self._whole(name, numbers[name.split(".")[0]], file)
            for name, file in names["WHOLE_FILES"].items()
            if name.split(".")[0] in numbers]

    def _whole(self, name: str, stage: str, file: str) -> Exercise:
        """All functions of a file, but for constructors and templates."""
        parts = self._of_file(stage, file)
        names = [signature for signature in self.shipped(stage, file)
                 if not re.search(r"\b(\w+)::\1\(|^template\b", signature)]
        return Exercise(
            id=name, stage=stage, file=file, title=f"All of {file}",
            paper=parts[0].paper.split(",")[0] if parts else "",
            functions=tuple(names),
            tests=tuple(test for part in parts for test in part.tests),
            sentences={test: part.claim(test) for part in parts for test in part.tests},
            stories={test: story for part in parts for test, story in part.stories.items()},
            one_way=tuple(test for part in parts for test in part.one_way),
            hint="Which of these functions do the others need?")

    def _of_file(self, stage: str, file: str) -> list[Exercise]:
        return [one for one in self.exercises
                if (one.stage, one.file) == (stage, file) and not one.replaces]

    def parts(self, exercise: Exercise) -> list[Exercise]:
        """The exercises that a whole file consists of; else the exercise itself."""
        if not exercise.is_whole_file:
            return [exercise]
        return self._of_file(exercise.stage, exercise.file)

    def get(self, name: str) -> Exercise:
        for exercise in self.exercises + self.whole_files:
            if exercise.id == name:
                return exercise
        raise Failure(f"there is no exercise {name}; `./practice list` shows all")

    def pick(self, text: str) -> list[Exercise]:
        """What `3.1-3.12`, `6.4`, `6`, `evening` or `all` stand for."""
        text = text.lower()
        first, dash, last = text.partition("-")
        if not dash:
            return [one for one in self.exercises
                    if text in ("all", one.id, one.id.split(".")[0])
                    or text == "evening" and one.evening] or [self.get(text)]
        ids = [one.id for one in self.exercises]
        places = [ids.index(self.get(end).id) for end in (first, last)
                  if not self.get(end).is_whole_file]
        if len(places) < 2 or places[0] > places[1]:
            raise Failure(f"{text} is no range of exercises, like 3.1-3.12")
        return self.exercises[places[0]:places[1] + 1]

    def path(self, stage: str, file: str) -> pathlib.Path:
        """Where the stage has a file of this name; or what its exercises are about
        in place of it."""
        for one in self._of_file(stage, file):
            if one.home:
                return self.root / one.home
        there = self.root / stage
        return next(there.glob(f"**/{file}"), there / file)  # which is not there

    def blame(self, *stages: str) -> str:
        """What a failure must add if the programs are not built of the course's own files."""
        changed = subprocess.run(
            ["git", "diff", "--name-only", "--relative", "--diff-filter=MDT", "-z", "HEAD", "--",
             *stages, "common", "operations", "tests", "learn/hunts", ":!*.md"],
            cwd=(self.root / "common").resolve().parent,  # The root may hold only links.
            capture_output=True, text=True, errors="replace", check=False)
        files = shlex.join(changed.stdout.split("\0")[:-1])
        return files and ("Files of the course have been changed, and that may be the cause. To "
                          f"discard these changes:\n  git checkout HEAD -- {files}")

    def read(self, stage: str, file: str) -> str:
        return self.path(stage, file).read_text(encoding="utf-8")

    def shipped(self, stage: str, file: str) -> dict[str, Shipped]:
        """The file's functions by signature, in their order."""
        text = self.read(stage, file)
        return {one.signature: Shipped(
                    functions.comment_above(text, one.start), one.signature,
                    text[one.body_start:one.body_end].lstrip("\n"))
                for one in functions.find(text) if not one.is_hidden}

    def solution(self, exercise: Exercise, stage: str = "") -> dict[str, Shipped]:
        """The course's functions, by signature; those of another stage."""
        stage = stage or exercise.stage
        shipped = self.shipped(stage, exercise.file)
        for name in exercise.functions:
            if name not in shipped:
                raise Failure(
                    f"exercise {exercise.id}: {stage}/{exercise.file} has no "
                    f"function\n  {name}")
        return {name: shipped[name] for name in exercise.functions}

    def bodies(self, exercise: Exercise, stage: str = "") -> dict[str, str]:
        """Of the solution."""
        return {name: one.body for name, one in self.solution(exercise, stage).items()}

    def start(self, exercise: Exercise) -> dict[str, str]:
        """The bodies that the learner begins with."""
        bodies = exercise.start or (BLANK,) * len(exercise.functions)
        return dict(zip(exercise.functions, bodies, strict=True))

    def head(self, stage: str, file: str) -> str:
        """The header that the learner's file includes: the course's file without
        its functions. So its includes and its own helpers are there. As a system
        header, it causes no warnings."""
        text = self.read(stage, file)
        for function in reversed(functions.find(text)):
            if not (function.is_hidden
                    or function.signature.startswith("template")):
                start = functions.start_of_comment(text, function.start)
                text = text[:start] + text[function.end:]
        text = re.sub(r"\n{3,}", "\n\n", text)
        return ("// Made by ./practice: what the course's file has besides its "
                "functions.\n#pragma once\n#pragma GCC system_header\n"
                f"{text}\nnamespace practice {{\n"
                "[[noreturn]] void not_written_yet();\n}\n")


def _exercise(folder: pathlib.Path, stage: str, is_evening: bool) -> Exercise:
    try:
        return Exercise(**folders.read(folder), stage=stage, evening=is_evening)
    except ValueError as error:
        raise Failure(f"{folder} does not have the form of an exercise: {error}") from None


def _number(stage: str) -> int:
    match = re.match(r"stage(\d+)", stage)
    return int(match[1]) if match else -1
