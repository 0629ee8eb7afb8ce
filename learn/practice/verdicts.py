"""Checks what the learner has written: which claim fails, and on what tape?

The exercise's own tests run one after the other, each with its limits. The first
that fails is the verdict. When all pass, rest.py follows.
"""
import dataclasses
import pathlib
import re
from collections.abc import Collection

from learn.practice import claims, earlier, faults, limits, written
from learn.practice.course import Course, Exercise
from learn.practice.kits import BuildError, Kit, Kits, Workbench
from learn.practice.mine import Source

TAPE_ENVIRONMENT = "PRACTICE_TAPE"
# A test that waits for something says where.
_WAITS = re.compile(r"^\S+_test\.cc:\d+: still waits for .*\n", re.MULTILINE)
# How test_main.cc names the tests that have failed. What a function prints may
# stand anywhere else.
_FAILED = re.compile(r"^failed: (?:.*::)?(\w+)::(\w+)$", re.MULTILINE)
# How the simulated kernel abstains: see tests/kernel/trial.h.
_NO_VERDICT = re.compile(r"^No verdict: .*\n\Z", re.MULTILINE)

_INCLUDED = re.compile(r"^(?:\s|/\*(?s:.*?)\*/)*#\s*include\s*(<[^>\n]+>)", re.M)


@dataclasses.dataclass(frozen=True)
class Failed:
    """A test that fails. Without a suite it is the simulator."""
    test: str
    said: str
    program: pathlib.Path
    arguments: tuple[str, ...]
    kit: Kit
    printed: str = ""  # by the learner's function
    fault: str = ""    # FILE:LINE of it, where it has used what is not there
    is_unjudged: bool = False  # It has neither failed nor passed; `said` says why.


@dataclasses.dataclass
class Verdict:
    """`state` is "missing", "unwritten", "compiler", "failed", "passed" (all but
    the rest of the core) or "done"; or "broken", when the fault is not the
    learner's."""
    state: str
    passed: list[str] = dataclasses.field(default_factory=list)
    failed: Failed | None = None
    # By the compiler; or the functions in question; or what else has passed.
    said: str = ""
    warnings: str = ""  # of the compiler
    seconds: float = 0.0
    unjudged: dict[str, str] = dataclasses.field(default_factory=dict)  # tests, and why


def run_test(kit: Kit, program: pathlib.Path, test: str,
             tape: pathlib.Path | None = None,
             each: limits.Limits = limits.Limits()) -> Failed | None:
    """Nothing if the test passes."""
    filter_for = f"::{test.split('.')[1]}"
    # See fault.cc. The simulated kernel says by itself where a function has ended.
    environment = {} if claims.is_trial(test) else {"PRACTICE_ALL_FAULTS": "1"}
    if tape is not None:
        tape.unlink(missing_ok=True)
        environment[TAPE_ENVIRONMENT] = str(tape)
    done = limits.run([str(program), filter_for], each, environment)
    failed = failed_tests(done.output)
    if done.status == 0 and claims.is_trial(test) and (why := _NO_VERDICT.search(done.errors)):
        return Failed(test, why[0].strip(), program, (filter_for,), kit, is_unjudged=True)
    # The name may be the beginning of another test's, which runs, too.
    if done.status == 0 or (failed and test not in failed):
        return None
    errors, calls = faults.split(done.errors)
    waits = _WAITS.findall(errors)
    printed, said = claims.report(_WAITS.sub("", errors))
    on_stdout = re.search(f"{filter_for} : (.*?)(?:FAILED\n|\\Z)", done.output,
                          re.DOTALL)
    reason = done.reason and "\n".join([done.reason, *waits[-1:]])
    return Failed(test, reason or said or printed or "it has no result",
                  program, (filter_for,), kit,
                  (on_stdout[1] if on_stdout else "") + printed,
                  faults.line_of(program, calls))


def failed_tests(output: str) -> list[str]:
    """Those that a program names at its end, as "suite.case"."""
    return [f"{suite}.{case}" for suite, case in _FAILED.findall(output)]


def compile_text(bench: Workbench, kits: Kits, exercise: Exercise, text: str,
                 source: pathlib.Path, result: pathlib.Path) -> str:
    """Compiles a version of the learner's file. Errors name `source`. Returns the
    compiler's warnings."""
    result.parent.mkdir(parents=True, exist_ok=True)
    copy = result.with_suffix(".cc")
    name = str(source).replace("\\", "\\\\").replace('"', '\\"')
    # What the file includes, perhaps in a namespace, is there before it.
    included = "".join(f"#if __has_include({one})\n#include {one}\n#endif\n"
                       for one in _INCLUDED.findall(text))
    head = f'#include "{written.head_name(exercise.file)}"\n{included}'
    copy.write_bytes(f'{head}#line 1 "{name}"\n'.encode()
                     + earlier.with_todays_names(text).encode(
                         "utf-8", "surrogateescape"))
    bench.write_head(exercise.stage, exercise.file)
    warnings = bench.compile(kits, copy, result)
    bench.hide_helpers(result, [*map(_called, bench.course.shipped(
        exercise.stage, exercise.file))])
    return warnings


def _called(signature: str) -> str:
    """The beginning of the function's name as nm has it."""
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
        self.written = ""  # what check() has checked
        self.warnings = ""  # of the compiler

    def check(self, source: pathlib.Path) -> Verdict:
        """The exercise's own tests, up to the first that fails."""
        saved = Source.read(source)
        text = written.with_functions(self.course, self.exercise, saved.text,
                              self.exercise.functions)
        self.written = written.written_for(self.course, self.exercise, text)
        there = written.find_in(text, self.exercise)
        absent = [name for name in self.exercise.functions if name not in there]
        try:
            programs = self.build(text, source)
            if absent:
                return Verdict("missing", said="\n".join(absent))
            verdict = self.run_tests(programs)
            if verdict.state == "done":
                self.look_for(there)
        except BuildError as error:
            return Verdict("compiler", said="".join(
                f"error: your file does not have: {name}\n" for name in absent)
                + str(error))
        verdict.warnings = self.warnings
        unwritten = [name for name, one in there.items()
                     if written.is_unwritten(text[one.body_start:one.body_end])]
        if written.is_at_start(self.course, self.exercise, text):
            unwritten = list(there)  # the exercise begins with a wrong function
        # Of a whole file, some functions are enough for some tests.
        is_needed = verdict.failed and (not self.exercise.is_whole_file
                                        or "not written yet" in verdict.failed.said)
        if unwritten and is_needed:
            verdict.state, verdict.said = "unwritten", "\n".join(unwritten)
        return verdict

    def look_for(self, names: Collection[str]) -> None:
        """Whether the compiler has seen the functions. If not, the linker takes
        the course's, and the tests pass."""
        seen = self.bench.defined_in(self.work / "mine.o")
        if not all(any(one.startswith(_called(name)) for one in seen.values())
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
    def tape(self) -> pathlib.Path:
        return self.work / "mine.jsonl"

    def run_tests(self, programs: dict[str, pathlib.Path]) -> Verdict:
        verdict = Verdict("done")
        for test in self.exercise.tests:
            failed = self.run_test(programs, test, self.tape)
            if not failed:
                verdict.passed.append(test)
            elif failed.is_unjudged:
                verdict.unjudged[test] = failed.said
            else:
                return dataclasses.replace(verdict, state="failed", failed=failed)
        return verdict

    def run_test(self, programs: dict[str, pathlib.Path], test: str,
                 tape: pathlib.Path | None = None) -> Failed | None:
        """Runs a test of the exercise's suites."""
        suite = test.split(".")[0]
        kit = next(kit for kit in self.kits.kits if suite in kit.suites)
        return run_test(kit, programs[suite], test, tape)
