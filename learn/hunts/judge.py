"""Judges the tests that a learner has written in a hunt, and words the verdict.

The tests are linked with each of the hunt's cores (see hunts.bzl), and with "course", the course's
own code. A test is valid if it passes on each correct core. A valid test finds a bug if one of the
learner's own assertions fails on the core with that bug. Some hunts also have an "exam": a test
that the course provides for a function that the learner writes.

The web site has the same steps in book/hunt/page/hunt_judge.js, so change both. That file has no
optional bugs, because none of the site's hunts has any.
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

_LINES_MAX = 24  # lines shown of a compiler's or a test's output
_LINES_MIN = 3  # lines shown of each objection after the first, enough for its reason
_STEP_LINES_MAX = 100  # lines shown of an invalid test's output: hunt 7 prints a whole run
_CALLS_MAX = 3  # stack frames shown of a failure
# Matches g++'s error for a TEST() whose Fixture does not derive from Test: see
# tests/support/test.h.
_OWN_FIXTURE = re.compile(r"::runTest\(\). marked .override.")
_FIELD_ORDER = re.compile(r"designator order for field")
_LONG_NUMBER = re.compile(r"\b(?:\d[\d']{8,}|0[xX][\da-fA-F']{7,})")


@dataclasses.dataclass(frozen=True)
class Verdict:
    text: str
    is_done: bool = False
    hidden: Bug | None = None  # the first bug that is not found
    found: int | None = None  # the number of bugs found; None if no test has run


def judge(bench: Workbench, kits: Kits, hunt: Hunt, source: pathlib.Path,
          environment: dict[str, str], optional: Sequence[Bug] = ()) -> Verdict:
    """Compiles `source`, runs its tests on each core in `kits`, and returns the verdict.

    The tests get the variables in `environment`. The hunt counts as done even if the `optional`
    bugs are not found."""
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
            return Verdict(say("does_not_compile", said=_indented(said[:_LINES_MAX]))
                           + advice_on(str(error)))
        return _Judge(hunt, optional, programs, pool).verdict()


def advice_on(errors: str) -> str:
    """Returns advice on those of g++'s errors that don't say what to write instead, or ""."""
    return "".join(say(sentence) for pattern, sentence
                   in ((_OWN_FIXTURE, "own_fixture"), (_FIELD_ORDER, "field_order"))
                   if pattern.search(errors))


class _Judge:
    def __init__(self, hunt: Hunt, optional: Sequence[Bug], programs: dict[str, Program],
                 pool: concurrent.futures.Executor) -> None:
        self.hunt = hunt
        self.optional = optional
        self.programs = programs  # by the name of the core
        self.pool = pool
        self.course = programs["course"]

    def verdict(self) -> Verdict:
        names = self.course.tests()
        if isinstance(names, Trial):  # The program has failed before any test began.
            return Verdict(say("ends_early", **_fields_of(names)))
        exams = [name for name in names if name.startswith(EXAM)]
        bugs = self.hunt.bugs
        exam_trials = self.run([bug.core for bug in bugs] or ["course"], exams)
        for exam in (trial for trials in exam_trials for trial in trials):
            if not exam.has_passed:
                return Verdict(f"Not right yet{_where(exam)}:\n{_output_of(exam)}", found=0)
        if not bugs:
            if not exams:
                return Verdict("No test has run. Does your file have a main()?")
            return Verdict(f"Your function is right.\n\n{exam_trials[0][0].said}\n\nDone.",
                           is_done=True)
        return self.judge_tests([name for name in names if name not in exams], exam_trials)

    def run(self, cores: list[str], names: list[str], mode: str = "run") -> list[list[Trial]]:
        """Runs the named tests on each core in parallel. Returns a list of trials for each core."""
        return list(self.pool.map(lambda core: self.programs[core].run(names, mode), cores))

    def judge_tests(self, names: list[str], exam_trials: list[list[Trial]]) -> Verdict:
        """Returns the verdict on the learner's own tests, after the exams have passed."""
        bugs = self.hunt.bugs
        valid, objections = self.validate(names)
        valid_names = [trial.name for trial in valid]
        trials_by_bug = self.run([bug.core for bug in bugs], valid_names, "find")
        for name, objection in _checksum_objections(trials_by_bug).items():
            objections.append(objection)
            valid = [trial for trial in valid if trial.name != name]
            trials_by_bug = [[trial for trial in trials if trial.name != name]
                             for trials in trials_by_bug]
        missed = [bug for bug, trials in zip(bugs, trials_by_bug)
                  if not any(trial.is_assertion for trial in trials)]
        is_done = all(bug in self.optional for bug in missed) and not objections
        parts = objections[:1]
        parts += ["\n".join(objection.splitlines()[:_LINES_MIN]) for objection in objections[1:]]
        parts += [_report_on_bug(self.hunt.subject, number, bug, trials, exams)
                  for number, (bug, trials, exams)
                  in enumerate(zip(bugs, trials_by_bug, exam_trials), 1)]
        failing = {trial.name for trials in trials_by_bug for trial in trials
                   if not trial.has_passed}
        parts += self.report_on_idle_tests([trial for trial in valid if trial.name not in failing])
        parts += [f"Bug {bugs.index(bug) + 1} is newer than your file, so it is optional for you."
                  for bug in missed if bug in self.optional]
        found = len(bugs) - len(missed)
        parts.append(say("found", count=found, all=len(bugs)) + (say("done") if is_done else ""))
        return Verdict("\n\n".join(parts), is_done, missed[0] if missed else None, found)

    def validate(self, names: list[str]) -> tuple[list[Trial], list[str]]:
        """Runs the tests on all correct cores. Returns the valid tests' trials on the course's
        core, and an objection to each invalid test."""
        valid, failed = _partition(self.course.run(names), lambda trial: trial.has_passed)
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
                        said=_output_of(trial, _STEP_LINES_MAX)))
        return valid, objections

    def report_on_idle_tests(self, idle: list[Trial]) -> list[str]:
        """Returns a sentence for each test that passes on every core. The test is run again with
        random results, to tell whether it can fail at all."""
        with_lies = self.course.run([trial.name for trial in idle], "lie")
        sentences = []
        for trial, lied in zip(idle, with_lies):
            template = f"{self.hunt.subject}_cannot_fail" if lied.has_passed else "finds_nothing"
            output = say("prints", said=_output_of(trial)) if trial.said else ""
            sentences.append(say(template, title=trial.title) + output)
        return sentences


def _why_invalid(trial: Trial, subject: str) -> str:
    """Returns the objection to a test that does not pass on the course's core."""
    fields = _fields_of(trial, _STEP_LINES_MAX)
    for symptom, fate in EXHAUSTED.items():
        if symptom in trial.said and not trial.is_assertion:
            return say("too_slow", subject=subject, fate=fate, **fields)
    text = say("fails" if trial.is_assertion else "crashes", subject=subject, **fields)
    if not trial.is_assertion and "CHECK failed" in trial.said:
        text += say("cores_check")
    return text


def _checksum_objections(trials_by_bug: list[list[Trial]]) -> dict[str, str]:
    """Returns, by test name, an objection to each test that seems to compare a checksum: it fails
    on several faulty cores with the same long number in the assertion.

    No run can show whether an expected value was copied from the core's output. But nobody works
    out such a long number from the paper, so this rule rejects no honest test.
    """
    objections = {}
    for trials in zip(*trials_by_bug):
        numbers = [number for trial in trials if trial.is_assertion for number in
                   set(_LONG_NUMBER.findall(trial.said.partition("Assertion")[2]))]
        for number in sorted(set(numbers)):
            if numbers.count(number) > 1:
                objections[trials[0].name] = say("copied", title=trials[0].title, number=number)
    return objections


def _report_on_bug(subject: str, number: int, bug: Bug, trials: list[Trial],
                   exams: list[Trial]) -> str:
    """Returns the verdict's paragraph on one bug. `trials` and `exams` ran on its core."""
    finds, crashes = _partition([trial for trial in trials if not trial.has_passed],
                                lambda trial: trial.is_assertion)
    if finds:
        also = say("also", titles=", ".join(one.title for one in finds[1:])) if finds[1:] else ""
        return say("is_found", number=number, also=also, subject=subject, rule=bug.rule,
                   shipped=bug.shipped, **_fields_of(finds[0])).rstrip()
    if crashes:
        return say("only_crashes", number=number, **_fields_of(crashes[0]))
    if exams:
        return (f"Bug {number} has no test yet. Your shrink() has made this of it:\n"
                f"{_output_of(exams[0])}")
    return say("hides", number=number, place=bug.place)


def _partition(trials: list[Trial],
               matches: Callable[[Trial], bool]) -> tuple[list[Trial], list[Trial]]:
    """Returns the trials that match, and the others."""
    return ([trial for trial in trials if matches(trial)],
            [trial for trial in trials if not matches(trial)])


def _fields_of(trial: Trial, lines_max: int = _LINES_MAX) -> dict[str, str]:
    """Returns the values with which a template of sentences.py can describe the trial."""
    return {"title": trial.title, "where": _where(trial), "said": _output_of(trial, lines_max)}


def _where(trial: Trial) -> str:
    """Returns the failure's place, such as ", at line 12, called from line 30", or "" if
    unknown."""
    lines = [f"line {line}" for line in trial.lines[:_CALLS_MAX]]
    return ", at " + ", called from ".join(lines) if lines else ""


def _output_of(trial: Trial, lines_max: int = _LINES_MAX) -> str:
    return _indented(trial.said.splitlines()[-lines_max:])


def _indented(lines: list[str]) -> str:
    text: str = claims.short(["  " + line for line in lines if line.strip()])
    return text
