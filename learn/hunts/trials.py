"""Links a learner's tests with one core, runs them, and reads what runner.cc says."""
import dataclasses
import pathlib
import re
import subprocess

from learn.practice import faults, limits
from learn.practice.kits import Kit, Kits, Workbench

# Each test has a few seconds of processor time. The clock counts only for one that sleeps.
_LIMITS = limits.Limits(seconds=90)
_EXAM_LIMITS = limits.Limits(cpu_seconds=9, seconds=90)
EXAM = "raft::exam::"  # begins the name of a test of the course, for a learner's function
_BEGIN = re.compile(r"^hunt: test (.*)\n", re.M)
_PASSED = "\nhunt: passed\n"
_NO_TEST = "the program"  # the name of what fails before any test begins


@dataclasses.dataclass(frozen=True)
class Trial:
    """One test on one core."""
    name: str
    has_passed: bool
    is_assertion: bool  # it has failed, by one that the learner wrote
    said: str
    lines: list[int]  # of the learner's file when it failed, the innermost call first

    @property
    def title(self) -> str:
        return self.name.rpartition("::")[2]


class Program:
    """The tests of `source`, which are compiled to `compiled`, with the kit's core."""

    def __init__(self, bench: Workbench, kits: Kits, kit: Kit, source: pathlib.Path,
                 compiled: pathlib.Path, environment: dict[str, str]) -> None:
        self.source = source
        self.environment = environment
        self.path = compiled.with_name(f"core{kits.kits.index(kit)}")
        # Every kit has runner.cc, so the learner's object is always linked.
        bench.link(kits, kit, {"runner.cc": compiled}, self.path)

    def tests(self) -> list[str] | Trial:
        """Their names, or the failure that comes before any of them."""
        done = limits.run([str(self.path)], _LIMITS)
        if done.status == 0:
            return _BEGIN.findall(done.output)
        return self._trial(_NO_TEST, done.output + done.errors + done.reason)

    def run(self, names: list[str], mode: str = "run") -> list[Trial]:
        """A trial for each name. `mode` is one of runner.cc."""
        if not names:
            return []
        done = limits.run([str(self.path), mode, *names],
                          _EXAM_LIMITS if names[0].startswith(EXAM) else _LIMITS, self.environment)
        _, *parts = _BEGIN.split(done.output)
        said = dict(zip(parts[::2], parts[1::2]))
        trials = [self._trial(name, said[name]) for name in names if name in said]
        if done.reason and trials:  # It has ended the last test, and no other began.
            trials[-1] = Trial(trials[-1].name, False, False, done.reason.capitalize(), [])
        if 0 < len(trials) < len(names):
            return trials + self.run(names[len(trials):], mode)
        return trials or [self._trial(name, done.errors + done.reason) for name in names]

    def _trial(self, name: str, said: str) -> Trial:
        said, calls = faults.split(said)
        # CppUnit's assertions, CHECK and assert, in the file or in a header beside it.
        own = re.search(re.escape(str(self.source.parent))
                        + r"/[^:\n]*:\d+: (CHECK failed|.*Assertion)", said)
        has_passed = _PASSED in said
        said = said.replace(_PASSED, "").replace(f"{self.source.parent}/", "")
        return Trial(name, has_passed, bool(own) and not has_passed, said.strip("\n"),
                     self._lines_of(calls))

    def _lines_of(self, calls: str) -> list[int]:
        places = re.findall(rf"^{re.escape(str(self.path))}\(\+(\w+)", calls, re.M)
        if not places:
            return []
        # A call's place is that of the instruction behind it.
        said = subprocess.run(
            ["addr2line", "-e", str(self.path), *(hex(int(one, 16) - 1) for one in places)],
            capture_output=True, text=True, errors="replace", check=False).stdout
        lines = re.findall(rf"/{re.escape(self.source.name)}:(\d+)", said)
        return list(dict.fromkeys(map(int, lines)))
