"""Builds a learner's functions, runs the exercise's own tests, and returns a Verdict.

The tests run one after the other, each with resource limits (limits.py). The first failure is the
verdict. If all pass, the caller goes on with the regression suites (regression.py).
"""
from __future__ import annotations

import dataclasses
import pathlib
import re
from collections.abc import Collection

from learn.practice import claims, faults, functions, limits, signatures, written
from learn.practice.course import Course, Exercise
from learn.practice.kits import BuildError, Kit, Kits, Workbench
from learn.practice.mine import Source

TRACE_VARIABLE = "PRACTICE_TRACE"  # names the file that trace_recorder.cc writes
# The line with which a test that is still waiting says what it waits for.
_WAITS = re.compile(r"^\S+_test\.cc:\d+: still waits for .*\n", re.MULTILINE)
# The summary lines in which test_main.cc names the failed tests. The learner's own output may be
# mixed into any other line.
_FAILED = re.compile(r"^failed: (?:.*::)?(\w+)::(\w+)$", re.MULTILINE)
# The line with which the simulated kernel says that it can't judge: see tests/kernel/trial.h.
_NO_VERDICT = re.compile(r"^No verdict: .*\n\Z", re.MULTILINE)

_INCLUDED = re.compile(r"^(?:\s|/\*(?s:.*?)\*/)*#\s*include\s*(<[^>\n]+>)", re.M)


@dataclasses.dataclass(frozen=True)
class Failed:
    """A failed test, and how to run it again."""
    test: str          # "suite.case"; "sim" for the simulator; or the name of a whole program
    message: str       # the report of the failure
    program: pathlib.Path
    arguments: tuple[str, ...]
    kit: Kit
    printed: str = ""  # the output of the learner's function
    fault: str = ""    # FILE:LINE in the learner's file, if it crashed or made a CHECK fail
    is_unjudged: bool = False  # The test has neither failed nor passed; `message` says why.


@dataclasses.dataclass
class Verdict:
    """The result of checking an exercise. `state` is one of these:

    missing     The file lacks functions; `message` lists them.
    unwritten   Some functions are not written yet; `message` lists them.
    compiler    The file does not compile; `message` has the errors.
    failed      A test has failed; see `failed`.
    passed      The exercise's own tests have passed; the regression suites are still running.
    done        All tests so far have passed; `message` may name the regression suites.
    broken      The check could not run, as with a full disk; `message` says why.
    """
    state: str
    passed: list[str] = dataclasses.field(default_factory=list)  # the exercise's tests that passed
    failed: Failed | None = None
    message: str = ""
    warnings: str = ""  # of the compiler
    seconds: float = 0.0  # the duration of the check
    # The tests that the simulated kernel could not judge, each with the reason.
    unjudged: dict[str, str] = dataclasses.field(default_factory=dict)


def run_test(kit: Kit, program: pathlib.Path, test: str,
             trace: pathlib.Path | None = None,
             run_limits: limits.Limits = limits.Limits()) -> Failed | None:
    """Runs one test, and returns its failure, or None if it passes. Records a trace in the file
    `trace`, if that is given."""
    filter_for = f"::{test.split('.')[1]}"
    # Ask fault.cc for backtraces. The simulated kernel reports a crash by itself.
    environment = {} if claims.is_trial(test) else {"PRACTICE_ALL_FAULTS": "1"}
    if trace is not None:
        trace.unlink(missing_ok=True)
        environment[TRACE_VARIABLE] = str(trace)
    done = limits.run([str(program), filter_for], run_limits, environment)
    failed = failed_tests(done.output)
    if done.status == 0 and claims.is_trial(test) and (why := _NO_VERDICT.search(done.errors)):
        return Failed(test, why[0].strip(), program, (filter_for,), kit, is_unjudged=True)
    # The filter also selects tests whose names begin with this one's; their failures don't count.
    if done.status == 0 or (failed and test not in failed):
        return None
    errors, backtrace = faults.split(done.errors)
    waits = _WAITS.findall(errors)
    printed, report = claims.report(_WAITS.sub("", errors))
    on_stdout = re.search(f"{filter_for} : (.*?)(?:FAILED\n|\\Z)", done.output,
                          re.DOTALL)
    reason = done.reason and "\n".join([done.reason, *waits[-1:]])
    return Failed(test, reason or report or printed or "it has no result",
                  program, (filter_for,), kit,
                  (on_stdout[1] if on_stdout else "") + printed,
                  faults.line_of(program, backtrace))


def failed_tests(output: str) -> list[str]:
    """Returns the tests that a program's summary names as failed, as "suite.case"."""
    return [f"{suite}.{case}" for suite, case in _FAILED.findall(output)]


def compile_text(bench: Workbench, kits: Kits, exercise: Exercise, text: str,
                 source: pathlib.Path, result: pathlib.Path) -> str:
    """Compiles `text`, a version of the learner's file, into the object `result`. Errors name the
    file `source`. Returns the compiler's warnings."""
    _require_current_signatures(text, source)
    result.parent.mkdir(parents=True, exist_ok=True)
    copy = result.with_suffix(".cc")
    name = str(source).replace("\\", "\\\\").replace('"', '\\"')
    # Repeat the file's <...> includes at the top, because the learner may have put them inside a
    # namespace.
    included = "".join(f"#if __has_include({one})\n#include {one}\n#endif\n"
                       for one in _INCLUDED.findall(text))
    head = f'#include "{written.head_name(exercise.file)}"\n{included}'
    copy.write_bytes(f'{head}#line 1 "{name}"\n'.encode() + text.encode("utf-8", "surrogateescape"))
    bench.write_head(exercise.stage, exercise.file)
    warnings = bench.compile(kits, copy, result)
    # Only the course's functions stay visible to the linker, so that a learner's helper replaces
    # nothing.
    bench.hide_helpers(result, [*map(_symbol_prefix, bench.course.shipped(
        exercise.stage, exercise.file))])
    return warnings


def _require_current_signatures(text: str, source: pathlib.Path) -> None:
    """Raises BuildError if a function has an outdated signature. The compiler would take a free
    function for an overload, and the tests would pass with the course's function."""
    errors = []
    for function in functions.find(text):
        if not function.is_hidden and (current := signatures.correction_of(function)):
            line = text.count("\n", 0, function.start) + 1
            errors.append(f"{source}:{line}:1: error: this signature is outdated. Write {current}, "
                          "and see the renames in CHANGELOG.md\n")
    if errors:
        raise BuildError("".join(errors))


def _symbol_prefix(signature: str) -> str:
    """Returns the beginning of the function's demangled symbol, as "raft::RaftNode::tick("."""
    return f"raft::{signature.split('(')[0].split()[-1]}("


class Checker:
    """Checks one exercise, with what Bazel has built for it."""

    def __init__(self, course: Course, exercise: Exercise, kits: Kits,
                 bench: Workbench) -> None:
        self.course = course
        self.exercise = exercise
        self.kits = kits
        self.bench = bench
        self.work = bench.work / exercise.id
        self.written = ""  # the code that the last check() has checked
        self.warnings = ""  # of the compiler

    def check(self, source: pathlib.Path) -> Verdict:
        """Builds the learner's file, and runs the exercise's own tests up to the first failure."""
        saved = Source.read(source)
        # Blank out the functions of other exercises, which may be unfinished.
        text = written.with_functions(self.course, self.exercise, saved.text,
                                      self.exercise.functions)
        self.written = written.written_for(self.course, self.exercise, text)
        present = written.find_in(text, self.exercise)
        absent = [name for name in self.exercise.functions if name not in present]
        try:
            programs = self.build(text, source)
            if absent:
                return Verdict("missing", message="\n".join(absent))
            verdict = self.run_tests(programs)
            if verdict.state == "done":
                self.require_defined(present)
        except BuildError as error:
            return Verdict("compiler", message="".join(
                f"error: your file does not have: {name}\n" for name in absent)
                + str(error))
        verdict.warnings = self.warnings
        unwritten = [name for name, one in present.items()
                     if written.is_unwritten(text[one.body_start:one.body_end])]
        if written.is_at_start(self.course, self.exercise, text):
            unwritten = list(present)  # The starting code need not call not_written_yet().
        # In an exercise for all functions of a file, an unwritten one counts only if the failed
        # test has called it.
        is_needed = verdict.failed and (not self.exercise.is_whole_file
                                        or "not written yet" in verdict.failed.message)
        if unwritten and is_needed:
            verdict.state, verdict.message = "unwritten", "\n".join(unwritten)
        return verdict

    def require_defined(self, names: Collection[str]) -> None:
        """Raises BuildError unless the learner's object defines these functions. Without them, the
        linker would take the course's functions, and the tests would pass."""
        seen = self.bench.defined_in(self.work / "mine.o")
        if not all(any(one.startswith(_symbol_prefix(name)) for one in seen.values())
                   for name in names):
            raise BuildError("error: the compiler does not see your function. Is it "
                             "in an #if, or in another namespace than raft?")

    def build(self, text: str, source: pathlib.Path) -> dict[str, pathlib.Path]:
        """Builds the exercise's programs, and returns them by suite."""
        result = self.work / "mine.o"
        self.warnings = compile_text(self.bench, self.kits, self.exercise, text,
                                     source, result)
        programs = {}
        (self.work / "mine").mkdir(parents=True, exist_ok=True)
        for kit in self.kits.kits:
            program = self.work / "mine" / kit.program
            self.bench.link(self.kits, kit, {self.exercise.file: result}, program)
            programs.update({suite: program for suite in kit.suites})
        return programs

    @property
    def trace(self) -> pathlib.Path:
        """The file that holds the trace of the last test with the learner's functions."""
        return self.work / "mine.jsonl"

    def run_tests(self, programs: dict[str, pathlib.Path]) -> Verdict:
        verdict = Verdict("done")
        for test in self.exercise.tests:
            failed = self.run_test(programs, test, self.trace)
            if not failed:
                verdict.passed.append(test)
            elif failed.is_unjudged:
                verdict.unjudged[test] = failed.message
            else:
                return dataclasses.replace(verdict, state="failed", failed=failed)
        return verdict

    def run_test(self, programs: dict[str, pathlib.Path], test: str,
                 trace: pathlib.Path | None = None) -> Failed | None:
        """Runs a test of the exercise's suites."""
        suite = test.split(".")[0]
        kit = next(kit for kit in self.kits.kits if suite in kit.suites)
        return run_test(kit, programs[suite], test, trace)
