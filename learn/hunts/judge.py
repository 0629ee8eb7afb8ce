"""The verdict on a learner's file.

A test is valid if each correct core passes it. A valid test finds a bug if that core
fails one of the learner's own assertions. Some hunts also have an exam: a test of the
course for a function of the learner.

The web site has the same steps in book/hunt/page/hunt_judge.js: change both.
Only hunts that it lacks have optional bugs.
"""
import concurrent.futures
import dataclasses
import os
import pathlib
import re
import tempfile
from collections.abc import Callable, Sequence

from learn.hunts.ladder import Bug, Hunt
from learn.hunts.sentences import EXHAUSTED, say
from learn.hunts.trials import EXAM, Program, Trial
from learn.practice import claims
from learn.practice.kits import BuildError, Kits, Workbench

_LINES_MAX = 24  # of what a compiler or a test says
_LINES_MIN = 3  # of each objection but the first: enough for its reason
_STEP_LINES_MAX = 100  # of a test that fails on a correct core: hunt 7 prints a whole run
_CALLS_MAX = 3
# What g++ says of a TEST() whose Fixture is no Test: see tests/support/test.h.
_OWN_FIXTURE = re.compile(r"::runTest\(\). marked .override.")
_LONG_NUMBER = re.compile(r"\b(?:\d[\d']{8,}|0[xX][\da-fA-F']{7,})")


@dataclasses.dataclass(frozen=True)
class Verdict:
    text: str
    is_done: bool = False
    hidden: Bug | None = None  # the first bug that is not found
    found: int | None = None  # how many bugs are; None if no test has run


def judge(bench: Workbench, kits: Kits, hunt: Hunt, source: pathlib.Path,
          environment: dict[str, str], optional: Sequence[Bug] = ()) -> Verdict:
    """`environment` is for the programs. The hunt can be done without the `optional` bugs."""
    with tempfile.TemporaryDirectory(dir=bench.work) as scratch, \
            concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        compiled = pathlib.Path(scratch, "tests.o")
        try:
            bench.compile(kits, source, compiled)
            programs = dict(zip((kit.suites[0] for kit in kits.kits), pool.map(
                lambda kit: Program(bench, kits, kit, source, compiled, environment),
                kits.kits)))
        except BuildError as error:
            said = str(error).replace(f"{source.parent}/", "").splitlines()
            advice = say("own_fixture") if _OWN_FIXTURE.search(str(error)) else ""
            return Verdict(say("does_not_compile", said=_indented(said[:_LINES_MAX])) + advice)
        return _Judge(hunt, optional, programs, pool).verdict()


class _Judge:
    def __init__(self, hunt: Hunt, optional: Sequence[Bug], programs: dict[str, Program],
                 pool: concurrent.futures.Executor) -> None:
        self.hunt = hunt
        self.optional = optional
        self.programs = programs  # by their cores
        self.pool = pool
        self.course = programs["course"]

    def verdict(self) -> Verdict:
        names = self.course.tests()
        if isinstance(names, Trial):
            return Verdict(say("ends_early", **_about(names)))
        exams = [name for name in names if name.startswith(EXAM)]
        bugs = self.hunt.bugs
        examined = self.run([bug.core for bug in bugs] or ["course"], exams)
        for exam in (trial for trials in examined for trial in trials):
            if not exam.has_passed:
                return Verdict(f"Not right yet{_where(exam)}:\n{_said(exam)}", found=0)
        if not bugs:
            if not exams:
                return Verdict("No test has run. Does your file have a main()?")
            return Verdict(f"Your function is right.\n\n{examined[0][0].said}\n\nDone.", True)
        return self.hunt_bugs([name for name in names if name not in exams], examined)

    def run(self, cores: list[str], names: list[str], mode: str = "run") -> list[list[Trial]]:
        return list(self.pool.map(lambda core: self.programs[core].run(names, mode), cores))

    def hunt_bugs(self, names: list[str], examined: list[list[Trial]]) -> Verdict:
        bugs = self.hunt.bugs
        valid, objections = self.validate(names)
        broken = self.run([bug.core for bug in bugs], [trial.name for trial in valid], "find")
        for name, objection in _checksums(broken).items():
            objections.append(objection)
            valid = [trial for trial in valid if trial.name != name]
            broken = [[trial for trial in trials if trial.name != name] for trials in broken]
        hidden = [bug for bug, trials in zip(bugs, broken)
                  if not any(trial.is_assertion for trial in trials)]
        is_done = all(bug in self.optional for bug in hidden) and not objections
        parts = objections[:1] + ["\n".join(one.splitlines()[:_LINES_MIN]) for one in objections[1:]]
        parts += [_fate(self.hunt.subject, number, *each)
                  for number, each in enumerate(zip(bugs, broken, examined), 1)]
        failing = {trial.name for trials in broken for trial in trials if not trial.has_passed}
        parts += self.about_idle([trial for trial in valid if trial.name not in failing])
        parts += [f"Bug {bugs.index(bug) + 1} is newer than your file, so it is optional for you."
                  for bug in hidden if bug in self.optional]
        found = len(bugs) - len(hidden)
        parts.append(say("found", count=found, all=len(bugs)) + say("done") * is_done)
        return Verdict("\n\n".join(parts), is_done, hidden[0] if hidden else None, found)

    def validate(self, names: list[str]) -> tuple[list[Trial], list[str]]:
        """The valid tests as they ran on the course's core, and why the others are not."""
        valid, failed = _split(self.course.run(names), lambda trial: trial.has_passed)
        objections = [_why_invalid(trial, self.hunt.subject) for trial in failed]
        right, passed = self.hunt.right, [trial.name for trial in valid]
        others = list(zip(right.values(), self.run(list(right), passed)))
        if self.hunt.settles:
            others.append((say("announcing"), self.course.run(passed, "announce")))
        for difference, trials in others:
            for trial in trials:
                if not trial.has_passed and any(one.name == trial.name for one in valid):
                    valid = [one for one in valid if one.name != trial.name]
                    objections.append(say(
                        "too_strict", title=trial.title, subject=self.hunt.subject,
                        where=_where(trial).removeprefix(","), difference=difference,
                        said=_said(trial, _STEP_LINES_MAX)))
        return valid, objections

    def about_idle(self, idle: list[Trial]) -> list[str]:
        """Of the tests that pass on every core."""
        lied_to = self.course.run([trial.name for trial in idle], "lie")
        return [say(f"{self.hunt.subject}_cannot_fail" if lie.has_passed else "finds_nothing",
                    title=trial.title) + (say("prints", said=_said(trial)) if trial.said else "")
                for trial, lie in zip(idle, lied_to)]


def _why_invalid(trial: Trial, subject: str) -> str:
    fields = _about(trial, _STEP_LINES_MAX)
    for sign, fate in EXHAUSTED.items():
        if sign in trial.said and not trial.is_assertion:
            return say("too_slow", subject=subject, fate=fate, **fields)
    text = say("fails" if trial.is_assertion else "crashes", subject=subject, **fields)
    if not trial.is_assertion and "CHECK failed" in trial.said:
        text += say("cores_check")
    return text


def _checksums(broken: list[list[Trial]]) -> dict[str, str]:
    """An objection to each test in which several bugs miss the same long number.

    No run can show where an expected value comes from. But nobody works out such a number
    from the paper, so this much can be refused without refusing a right test.
    """
    objections = {}
    for trials in zip(*broken):
        numbers = [number for trial in trials if trial.is_assertion for number in
                   set(_LONG_NUMBER.findall(trial.said.partition("Assertion")[2]))]
        for number in sorted(set(numbers)):
            if numbers.count(number) > 1:
                objections[trials[0].name] = say("copied", title=trials[0].title, number=number)
    return objections


def _fate(subject: str, number: int, bug: Bug, trials: list[Trial], exams: list[Trial]) -> str:
    finds, crashes = _split([trial for trial in trials if not trial.has_passed],
                            lambda trial: trial.is_assertion)
    if finds:
        also = say("also", titles=", ".join(one.title for one in finds[1:])) if finds[1:] else ""
        return say("is_found", number=number, also=also, subject=subject, rule=bug.rule,
                   shipped=bug.shipped, **_about(finds[0])).rstrip()
    if crashes:
        return say("only_crashes", number=number, **_about(crashes[0]))
    if exams:
        return (f"Bug {number} has no test yet. Your shrink() has made this of it:\n"
                f"{_said(exams[0])}")
    return say("hides", number=number, place=bug.place)


def _split(trials: list[Trial],
           is_first: Callable[[Trial], bool]) -> tuple[list[Trial], list[Trial]]:
    return [one for one in trials if is_first(one)], [one for one in trials if not is_first(one)]


def _about(trial: Trial, lines_max: int = _LINES_MAX) -> dict[str, str]:
    """The fields that a sentence may take from a trial."""
    return {"title": trial.title, "where": _where(trial), "said": _said(trial, lines_max)}


def _where(trial: Trial) -> str:
    """", at line 12, called from line 30", or nothing."""
    lines = [f"line {line}" for line in trial.lines[:_CALLS_MAX]]
    return ", at " + ", called from ".join(lines) if lines else ""


def _said(trial: Trial, lines_max: int = _LINES_MAX) -> str:
    return _indented(trial.said.splitlines()[-lines_max:])


def _indented(lines: list[str]) -> str:
    text: str = claims.short(["  " + line for line in lines if line.strip()])
    return text
