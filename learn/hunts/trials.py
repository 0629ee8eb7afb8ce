"""Links a learner's tests of a hunt with one core, runs them, and parses the output of
runner.cc."""
import dataclasses
import pathlib
import re
import subprocess

from learn.practice import faults, limits
from learn.practice.kits import Kit, Kits, Workbench

# Each test has a few seconds of CPU time. The limit in wall-clock seconds is for a test that
# sleeps.
_LIMITS = limits.Limits(seconds=90)
_EXAM_LIMITS = limits.Limits(cpu_seconds=9, seconds=90)
EXAM = "raft::exam::"  # the prefix of the course's tests for a function that the learner writes
_BEGIN = re.compile(r"^hunt: test (.*)\n", re.M)
_PASSED = "\nhunt: passed\n"
_NO_TEST = "the program"  # stands for the test's name in a failure before any test begins


@dataclasses.dataclass(frozen=True)
class Trial:
    """The result of running one test on one core."""
    name: str
    has_passed: bool
    is_assertion: bool  # whether an assertion that the learner wrote has failed
    said: str  # the test's output
    lines: list[int]  # the lines of the learner's file on the stack at the failure, innermost first

    @property
    def title(self) -> str:
        return self.name.rpartition("::")[2]


class Program:
    """An executable with the learner's tests and one kit's core. `compiled` is the object file of
    `source`."""

    def __init__(self, bench: Workbench, kits: Kits, kit: Kit, source: pathlib.Path,
                 compiled: pathlib.Path, environment: dict[str, str]) -> None:
        self.source = source
        self.environment = environment
        self.path = compiled.with_name(f"core{kits.kits.index(kit)}")
        # Every kit has runner.cc, so the learner's object is always linked.
        bench.link(kits, kit, {"runner.cc": compiled}, self.path)

    def tests(self) -> list[str] | Trial:
        """Returns the names of the tests, or a failed Trial if the program ends before any test."""
        done = limits.run([str(self.path)], _LIMITS)
        if done.status == 0:
            return _BEGIN.findall(done.output)
        return self._trial(_NO_TEST, done.output + done.errors + done.reason)

    def run(self, names: list[str], mode: str = "run") -> list[Trial]:
        """Runs the named tests, and returns a Trial for each. runner.cc describes the modes."""
        if not names:
            return []
        done = limits.run([str(self.path), mode, *names],
                          _EXAM_LIMITS if names[0].startswith(EXAM) else _LIMITS, self.environment)
        _, *parts = _BEGIN.split(done.output)
        outputs = dict(zip(parts[::2], parts[1::2]))
        trials = [self._trial(name, outputs[name]) for name in names if name in outputs]
        # A limit has ended the last test, so the remaining tests have not begun.
        if done.reason and trials:
            trials[-1] = Trial(trials[-1].name, has_passed=False, is_assertion=False,
                               said=done.reason.capitalize(), lines=[])
        if 0 < len(trials) < len(names):
            return trials + self.run(names[len(trials):], mode)
        return trials or [self._trial(name, done.errors + done.reason) for name in names]

    def _trial(self, name: str, said: str) -> Trial:
        said, stack_trace = faults.split(said)
        # Look for a failed CPPUNIT_ASSERT, CHECK or assert in the learner's file, or in a header in
        # its folder.
        own_assertion = re.search(re.escape(str(self.source.parent))
                                  + r"/[^:\n]*:\d+: (CHECK failed|.*Assertion)", said)
        has_passed = _PASSED in said
        said = said.replace(_PASSED, "").replace(f"{self.source.parent}/", "")
        return Trial(name, has_passed, bool(own_assertion) and not has_passed, said.strip("\n"),
                     self._lines_of(stack_trace))

    def _lines_of(self, stack_trace: str) -> list[int]:
        """Returns the numbers of the lines in the learner's file that are in the stack trace."""
        addresses = re.findall(rf"^{re.escape(str(self.path))}\(\+(\w+)", stack_trace, re.M)
        if not addresses:
            return []
        # A return address points behind its call, so subtract 1.
        said = subprocess.run(
            ["addr2line", "-e", str(self.path),
             *(hex(int(address, 16) - 1) for address in addresses)],
            capture_output=True, text=True, errors="replace", check=False).stdout
        lines = re.findall(rf"/{re.escape(self.source.name)}:(\d+)", said)
        return list(dict.fromkeys(map(int, lines)))
