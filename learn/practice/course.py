"""Loads the exercises, and looks up their solutions in the course's sources.

An exercise's folder holds its task, hints and list of tests (see exercises/README.md). Its
solution, and the declarations that the learner's file needs, come from the stage's own code, which
is called the *shipped* code.

An *answer* is a stored version of an exercise's functions, right or wrong. After the learner has
solved an exercise, its *closing question* shows a mistake, and asks what it does to a cluster.
"""
import dataclasses
import pathlib
import re
import shlex
import subprocess
from collections.abc import Mapping, Sequence

from learn import bzl_tables
from learn.practice import claims, folders, functions

TABLE = pathlib.Path(__file__).resolve().parent / "exercises.bzl"
WHOLE = "all"  # ends the id of an exercise for a whole file

# The body with which an unwritten function starts.
BLANK = "  practice::not_written_yet();\n"


class Failure(Exception):
    """An error that the learner has to deal with. Its message is shown as it is."""


@dataclasses.dataclass(frozen=True, eq=False)  # hashed by identity, so it can be a dict's key
class Exercise:
    """One exercise. exercises/README.md describes the files that its fields come from."""
    id: str                   # such as "6.4"
    stage: str                # the stage's directory
    file: str                 # the name of the source file that has the functions
    title: str
    functions: Sequence[str]  # the signatures of the functions to write
    tests: Sequence[str]      # as "suite.case", in the order in which they run
    # By test: a sentence that says what the test checks.
    sentences: Mapping[str, str] = dataclasses.field(default_factory=dict)
    # By test: its *story*, a paragraph that explains a failure of the test.
    stories: Mapping[str, str] = dataclasses.field(default_factory=dict)
    task: str = ""
    rules: Sequence[str] = ()  # the list below the task
    paper: str = ""            # the section of the paper, manual page or RFC to read
    symptom: str = ""          # what a cluster shows if `question_test` fails
    hint: str = ""
    question_test: str = ""    # the test that the mistake in the closing question fails
    # The closing question's wrong options: symptoms that the mistake can't cause, each by the
    # test that would detect it. Without them, the exercise has no closing question.
    impossible_symptoms: Mapping[str, str] = dataclasses.field(default_factory=dict)
    symptoms: Sequence[str] = ()          # all options of that question, as they are shown
    wrong: Sequence[folders.Answer] = ()  # answers that the tests must reject
    right: Sequence[folders.Answer] = ()  # further answers that the tests must accept
    # Mutants that are as right as the solution, each as [reason, old code, new code].
    equivalent_mutants: Sequence[list[str]] = ()
    not_required: Sequence[str] = ()  # tests of the stage that a right answer may fail
    start: Sequence[str] = ()         # the starting body of each function
    home: str = ""                    # the path of the course's file, unless it is STAGE/**/`file`
    is_drawn: bool = True             # whether a failure shows a diagram (drawing.py)
    detour: str = ""                  # for an exercise on sockets: the page that teaches it
    plan: Sequence[str] = ()          # the last hint: the steps of the solution
    servers: Sequence[int] = ()       # with `detour`: the stages whose servers get the functions
    replaces: Sequence[str] = ()      # the ids of the exercises that it replaces on the path

    def claim(self, test: str) -> str:
        """Returns a sentence that says what the test checks. For a test that the exercise doesn't
        list, the sentence is derived from the test's name."""
        return self.sentences.get(test) or claims.claim(test)

    def is_for(self, stage: str) -> bool:
        """Whether the learner's functions can be linked into this stage's server."""
        return _stage_number(stage) in self.servers if self.detour else stage == self.stage

    @property
    def is_whole_file(self) -> bool:
        """Whether the learner writes all functions of a file, as in exercise 3.all."""
        return self.id.endswith("." + WHOLE)

    @property
    def source(self) -> str:
        """The path of the learner's file, relative to mine/. An exercise that shares functions with
        other exercises gets a folder of its own, so that neither overwrites the other."""
        folder = self.stage
        if self.is_whole_file:
            folder += f"/{WHOLE}"
        elif self.replaces:
            folder += f"/{self.id}"
        return f"{folder}/{self.file}"


def in_one_program(exercises: Sequence[Exercise]) -> list[Exercise]:
    """Returns those of the exercises that can be linked together. A program can have only one
    version of a function, so an exercise with `replaces` displaces those that share one."""
    taken = {(one.stage, name) for one in exercises if one.replaces for name in one.functions}
    return [one for one in exercises
            if one.replaces or not any((one.stage, name) in taken for name in one.functions)]


@dataclasses.dataclass(frozen=True)
class Shipped:
    """A function as the course's own source has it, with the comment above it."""
    comment: str
    signature: str
    body: str

    @property
    def text(self) -> str:
        return f"{self.signature} {{\n{self.body}}}\n"


class Course:
    """The source tree at `root`, and its exercises. A checkout of an early stage's git tag lacks
    the later stages, and so their exercises."""

    def __init__(self, root: pathlib.Path, table: pathlib.Path = TABLE) -> None:
        self.root = root
        self.stages = [stage for stage in bzl_tables.stages_in(root)
                       if (root / stage / "BUILD").exists()]
        lists = bzl_tables.definitions(table)
        stage_by_number = {str(_stage_number(stage)): stage for stage in self.stages}
        self.exercises: list[Exercise] = []
        # A copy of an exercise's folder, such as 6.4_old, is no exercise.
        numbered = [folder for folder in table.parent.glob("exercises/*")
                    if re.fullmatch(r"\d+\.\d+", folder.name)]
        for folder in sorted(numbered, key=folders.numbers):
            if stage := stage_by_number.get(folder.name.split(".")[0]):
                self.exercises.append(_exercise(folder, stage))
        self.whole_files: list[Exercise] = []  # the exercises 0.all, 1.all and so on
        for name, file in lists["WHOLE_FILES"].items():
            if stage := stage_by_number.get(name.split(".")[0]):
                self.whole_files.append(self._whole_file_exercise(name, stage, file))

    def _whole_file_exercise(self, name: str, stage: str, file: str) -> Exercise:
        """Makes the exercise for all functions of a file, except constructors and templates."""
        parts = self._exercises_in_file(stage, file)
        names = [signature for signature in self.shipped(stage, file)
                 if not re.search(r"\b(\w+)::\1\(|^template\b", signature)]
        return Exercise(
            id=name, stage=stage, file=file, title=f"All of {file}",
            paper=parts[0].paper.split(",")[0] if parts else "",
            task="Write all functions of this file. The rules of these exercises also apply "
                 f"here: {', '.join(part.id for part in parts)}.",
            functions=tuple(names),
            tests=tuple(test for part in parts for test in part.tests),
            sentences={test: part.claim(test) for part in parts for test in part.tests},
            stories={test: story for part in parts for test, story in part.stories.items()},
            not_required=tuple(test for part in parts for test in part.not_required),
            hint="Which of these functions do the others need?")

    def _exercises_in_file(self, stage: str, file: str) -> list[Exercise]:
        return [one for one in self.exercises
                if (one.stage, one.file) == (stage, file) and not one.replaces]

    def parts(self, exercise: Exercise) -> list[Exercise]:
        """Returns the exercises that a whole-file exercise consists of; else [exercise]."""
        if not exercise.is_whole_file:
            return [exercise]
        return self._exercises_in_file(exercise.stage, exercise.file)

    def get(self, name: str) -> Exercise:
        for exercise in self.exercises + self.whole_files:
            if exercise.id == name:
                return exercise
        raise Failure(f"there is no exercise {name}; `./practice list all` shows the names")

    def pick(self, text: str) -> list[Exercise]:
        """Returns the exercises that `3.1-3.12`, `6.4`, `6` or `all` selects."""
        text = text.lower()
        first, dash, last = text.partition("-")
        if not dash:
            return [one for one in self.exercises
                    if text in ("all", one.id, one.id.split(".")[0])] or [self.get(text)]
        ids = [one.id for one in self.exercises]
        places = [ids.index(self.get(end).id) for end in (first, last)
                  if not self.get(end).is_whole_file]
        if len(places) < 2 or places[0] > places[1]:
            raise Failure(f"{text} is no range of exercises, like 3.1-3.12")
        return self.exercises[places[0]:places[1] + 1]

    def path(self, stage: str, file: str) -> pathlib.Path:
        """Returns the path of the course's file that the stage's exercises call `file`. If there is
        no such file, the path does not exist."""
        for one in self._exercises_in_file(stage, file):
            if one.home:
                return self.root / one.home
        directory = self.root / stage
        found = bzl_tables.course_glob(directory, f"**/{file}")
        return found[0] if found else directory / file

    def warning_if_changed(self, *stages: str) -> str:
        """Returns a warning to add to a failure if files of these stages, or shared files, differ
        from git's HEAD. Returns "" if none does, or if the course is no clone."""
        repository = (self.root / "common").resolve().parent  # The root may be a tree of links.
        changed = subprocess.run(
            # A teacher's shared copy belongs to another user.
            ["git", "-c", f"safe.directory={repository}",
             "diff", "--name-only", "--relative", "--diff-filter=MDT", "-z", "HEAD", "--",
             *stages, "common", "operations", "tests", "learn/hunts", ":!*.md"],
            cwd=repository, capture_output=True, text=True, errors="replace", check=False)
        if changed.returncode != 0 and (repository / ".git").exists():
            complaint = changed.stderr.partition("\n")[0]
            return f"git can't tell whether files of the course have been changed: {complaint}"
        files = shlex.join(changed.stdout.split("\0")[:-1])
        return files and ("Files of the course have been changed, and that may be the cause. To "
                          f"discard these changes:\n  git checkout HEAD -- {files}")

    def read(self, stage: str, file: str) -> str:
        return self.path(stage, file).read_text(encoding="utf-8")

    def shipped(self, stage: str, file: str) -> dict[str, Shipped]:
        """Returns the file's functions by signature, in order, except those in an unnamed
        namespace."""
        text = self.read(stage, file)
        return {one.signature: Shipped(
                    functions.comment_above(text, one.start), one.signature,
                    text[one.body_start:one.body_end].lstrip("\n"))
                for one in functions.find(text) if not one.is_hidden}

    def solution(self, exercise: Exercise, stage: str = "") -> dict[str, Shipped]:
        """Returns the course's version of the exercise's functions, by signature. They come from
        `stage`, by default the exercise's own."""
        stage = stage or exercise.stage
        shipped = self.shipped(stage, exercise.file)
        for name in exercise.functions:
            if name not in shipped:
                raise Failure(
                    f"exercise {exercise.id}: {stage}/{exercise.file} has no "
                    f"function\n  {name}")
        return {name: shipped[name] for name in exercise.functions}

    def bodies(self, exercise: Exercise, stage: str = "") -> dict[str, str]:
        """Returns the bodies of solution(), by signature."""
        return {name: one.body for name, one in self.solution(exercise, stage).items()}

    def start(self, exercise: Exercise) -> dict[str, str]:
        """Returns the bodies that the learner starts with, by signature."""
        bodies = exercise.start or (BLANK,) * len(exercise.functions)
        return dict(zip(exercise.functions, bodies))

    def head(self, stage: str, file: str) -> str:
        """Returns the text of the *head*, the generated header that the learner's file includes.

        The head is the course's file without the functions that a learner may write, so it keeps
        the includes and the local helpers. As a system header, it causes no warnings.
        """
        text = self.read(stage, file)
        for function in reversed(functions.find(text)):
            if not (function.is_hidden
                    or function.signature.startswith("template")):
                start = functions.start_of_comment(text, function.start)
                text = text[:start] + text[function.end:]
        text = re.sub(r"\n{3,}", "\n\n", text)
        # Bazel and kits.py pass these as flags, but the web site's compiler does not.
        features = "".join(f"#define {define.replace('=', ' ')}\n"
                           for define in bzl_tables.defines_of(stage)
                           if define.startswith("RAFT_HAS_"))
        return ("// Made by ./practice: what the course's file has besides its "
                "functions.\n#pragma once\n#pragma GCC system_header\n"
                f"{features}{text}\nnamespace practice {{\n"
                "[[noreturn]] void not_written_yet();\n}\n")


def _exercise(folder: pathlib.Path, stage: str) -> Exercise:
    try:
        return Exercise(**folders.read(folder), stage=stage)
    except ValueError as error:
        raise Failure(f"{folder} does not have the form of an exercise: {error}") from None


def _stage_number(stage: str) -> int:
    """Returns 6 for "stage6_election", and -1 for a name that is not a stage's."""
    match = re.match(r"stage(\d+)", stage)
    return int(match[1]) if match else -1
