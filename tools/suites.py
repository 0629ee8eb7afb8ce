"""The CppUnit suites of a stage, read from the suites.bzl files without Bazel.

The suites.bzl files are also valid Python. This module runs stage_suites() of tests/suites.bzl,
as Bazel does, but with fake macros that only record the suites. //STAGE:suite_list_test
compares the result with Bazel's own targets.
"""
import dataclasses
import pathlib
import re
import sys
from typing import Any, Optional

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.bzl_tables import what_has  # noqa: E402

ENTRY = "//tests:suites.bzl"  # loads the other lists of suites
MACROS = "//tools:suites.bzl"  # the real macros, which _Package replaces
# Matches `if (...) return;` in a test's own body. In a lambda, it would be indented further.
EARLY_RETURN = re.compile(r"^  if .*\s+return;", re.MULTILINE)


@dataclasses.dataclass(frozen=True)
class Suite:
    name: str
    path: str  # of the source file, relative to the repository's root
    text: str  # the content of that file

    def summary(self) -> str:
        """The first paragraph of the opening comment; "" if there is none."""
        comment = re.match(r"(?:// \S.*\n)*", self.text)
        words = re.sub(r"^//", "", comment[0] if comment else "", flags=re.MULTILINE)
        # A last sentence with a colon introduces the next paragraph.
        return re.sub(r"(?<=\.) [^.]*:$", "", " ".join(words.split()))

    def is_named_by(self, name: str) -> bool:
        """Whether `name` is the name of this suite, or of one of its tests."""
        return name == self.name or f"TEST({name})" in self.text

    def tests_that_return_early(self) -> list[str]:
        """Names the tests with an early return. Such a test counts as passed, checked or not."""
        tests = re.findall(r"^TEST\((\w+)\) {\n(.*?)^}", self.text, re.MULTILINE | re.DOTALL)
        return [name for name, body in tests if EARLY_RETURN.search(body)]


class _Ignored(list[Any]):
    """Replaces a macro or a list that declares no suite. It can be called, and is empty."""

    def __call__(self, *_: Any, **__: Any) -> "_Ignored":
        return self


class _Package:
    """A stage's Bazel package, with fakes of the macros in //tools that declare suites."""

    def __init__(self, root: pathlib.Path, stage: str) -> None:
        self.root = root
        self.number = int(stage.removeprefix("stage").partition("_")[0])
        self.suites: list[Suite] = []
        self.macros: dict[str, Any] = {
            "each_stage": self.each_stage,
            "has": what_has(stage).__getitem__,
            "stage_number": lambda: self.number,
            "suite": lambda name, since=0, until=None, **_: (name, since, until),
            "test_program": self.test_program,
        }

    def run(self, label: str) -> dict[str, Any]:
        """Runs a suites.bzl, and returns its definitions."""
        def load(other: str, *names: str) -> None:
            is_suite_list = other.endswith(":suites.bzl") and other != MACROS
            found = self.run(other) if is_suite_list else self.macros
            scope.update({name: found.get(name, _Ignored()) for name in names})

        scope: dict[str, Any] = {"load": load}
        path = self.root / label.removeprefix("//").replace(":", "/")
        exec(compile(path.read_text("utf-8"), path, "exec"), scope)
        return scope

    def test_program(self, folder: str, suites: list[Any], **_: Any) -> None:
        for name, since, until in suites:
            self.each_stage(name, folder, since, until)

    def each_stage(self, name: str, folder: str, since: int = 0,
                   until: Optional[int] = None, **attributes: Any) -> None:
        """Records the suite if the stage is in [since, until]. A `rule` attribute declares another
        kind of target instead, such as a library."""
        is_in_stage = since <= self.number and (until is None or self.number <= until)
        if is_in_stage and "rule" not in attributes:
            path = f"{folder.removeprefix('//')}/{name}.cc"
            self.suites.append(Suite(name, path, (self.root / path).read_text("utf-8")))


def suites_of(root: pathlib.Path, stage: str) -> list[Suite]:
    """The suites of a stage such as "stage0_kv", in the order of declaration."""
    package = _Package(root, stage)
    package.run(ENTRY)["stage_suites"]()
    return package.suites
