"""What must pass, too, before an exercise is done: the other tests of its suites and
of the core, and the simulator.

The simulator runs beside the tests. What fails first in this order is the verdict.
"""
import concurrent.futures
import dataclasses
import pathlib
import re
from collections.abc import Callable, Collection

from learn.practice import claims, limits
from learn.practice.kits import Kit, Kits
from learn.practice.verdicts import (TAPE_ENVIRONMENT, Checker, Failed, Verdict, failed_tests,
                                     run_test)

# The simulator's runs: so many have all kinds of faults, and as many only those that
# concern the file.
_RUNS = 100
_FAULTS = {
    "raft_replication.cc": "loss,duplication,delay,straying,cuts,crashes,old-logs,"
                           "small-messages,bursts,snapshots",
    "raft_election.cc": "loss,duplication,delay,straying,cuts,crashes,power-loss,"
                        "pauses,clock-jumps,hand-overs",
    "raft_snapshot.cc": "loss,duplication,delay,straying,cuts,crashes,snapshots,"
                        "small-chunks,damaged-snapshots",
    "raft_membership.cc": "loss,delay,straying,cuts,crashes,member-changes,"
                          "hand-overs,dead-servers",
}
# These tests only calculate. What they need by the clock depends on what else
# the machine does, so only the other limit says anything about a function.
_LIMITS = limits.Limits(cpu_seconds=10, seconds=900.0)
# Those of a client mostly wait, so eight processes run them, each its share.
_SUITES_LIMITS = dataclasses.replace(_LIMITS, seconds=60.0)
_SIDE_BY_SIDE = """
for share in 0 1 2 3 4 5 6 7; do
  mkdir $share
  TEST_TMPDIR=$PWD/$share TEST_TOTAL_SHARDS=8 TEST_SHARD_INDEX=$share \\
    "$0" "$@" >$share.out &
done
wait
cat ./*.out
"""
_VIOLATION = re.compile(r"seed (\d+) violates (.*?); replay")
_BEGUN = re.compile(r"(\w+)::(\w+) : (FAILED\n)?")


class Rest:
    """For an exercise whose own tests have passed: `checker` has built it."""

    def __init__(self, checker: Checker) -> None:
        self.exercise = checker.exercise
        self.checker = checker
        self.work = checker.work
        self._is_decided = False

    def check(self, core: Kits, say: Callable[[str], None] = lambda text: None
              ) -> Verdict:
        kits = [kit for kit in core.kits if kit.has_source(self.exercise.file)]
        simulators = [kit for kit in kits if kit.program == "sim"]
        with concurrent.futures.ThreadPoolExecutor(2) as beside:
            runs = []
            for kit in simulators:
                program = self._link(core, kit)
                only = _FAULTS.get(self.exercise.file)
                others = ("--only", only) if only else ("--seed", f"{_RUNS + 1}")
                runs = [beside.submit(self._simulate, program, kit, *options)
                        for options in ((), others)]
            try:
                failed = self._run_tests(core, kits, say)
                for run in runs:
                    say("the simulator")
                    failed = failed or run.result()
            finally:  # also by Ctrl-C
                self._is_decided = True  # no run need go on
        if failed:
            if failed.test == "sim":
                self._record(failed)
            return Verdict("failed", failed=failed)
        # A map or a client is not in the core.
        return Verdict("done", said="the other tests of "
                       + ("the core" if kits else "these suites")
                       + " and the simulator" * bool(simulators))

    def _run_tests(self, core: Kits, kits: list[Kit],
                   say: Callable[[str], None]) -> Failed | None:
        say("the other tests of these suites")
        failed = self.run_suites({kit.program for kit in core.kits})
        for kit in kits:
            if not failed and kit.program != "sim":
                say(kit.program)
                program = self._link(core, kit)
                failed = self._run_all(program, kit)
                program.unlink()
        return failed

    def _link(self, core: Kits, kit: Kit) -> pathlib.Path:
        program = self.work / "rest" / kit.program
        program.parent.mkdir(parents=True, exist_ok=True)
        self.checker.bench.link(
            core, kit, {self.exercise.file: self.work / "mine.o"}, program)
        return program

    def run_suites(self, left_out: Collection[str] = ()) -> Failed | None:
        """The first test that fails of the suites that the exercise names. Leaves
        out programs that run as a whole."""
        for kit in self.checker.kits.kits:
            # The trials have all run.
            if kit.program in left_out or all(map(claims.is_trial, kit.suites)):
                continue
            program = self.work / "mine" / kit.program
            done = limits.run(["sh", "-c", _SIDE_BY_SIDE, str(program),
                               *(f"::{suite}::" for suite in kit.suites)],
                              _SUITES_LIMITS)
            # Alone, a test has the time that it needs.
            failed = self._first_failed(failed_tests(done.output), program, kit)
            if failed or done.reason:
                return failed or Failed(kit.program, done.reason, program, (), kit)
        return None

    def _run_all(self, program: pathlib.Path, kit: Kit) -> Failed | None:
        """The first test of the program that fails."""
        # Others may run into their limits: one that fails is enough.
        until = "" if self.exercise.one_way else " : FAILED\n"
        done = limits.run([str(program)], dataclasses.replace(_LIMITS, until=until))
        if done.status == 0:
            return None
        names = failed_tests(done.output)
        if done.reason:
            begun = _BEGUN.findall(done.output)
            names = [f"{suite}.{case}" for suite, case, failed in (
                [one for one in begun if one[2]] or begun[-1:])]
        failed = self._first_failed(names, program, kit)
        is_one_way = names and not done.reason and {*names} <= {*self.exercise.one_way}
        if failed or is_one_way:
            return failed
        return Failed(kit.program, done.reason or done.errors, program, (), kit)

    def _first_failed(self, names: list[str], program: pathlib.Path,
                      kit: Kit) -> Failed | None:
        """Runs these tests once more, alone. It may be that one never ends."""
        for test in names:
            if test not in self.exercise.one_way:
                failed = run_test(kit, program, test, self.checker.tape,
                                  limits.Limits(cpu_seconds=_LIMITS.cpu_seconds))
                if failed:
                    return failed
        return None

    def _simulate(self, program: pathlib.Path, kit: Kit, *options: str
                  ) -> Failed | None:
        """The first seed that shows a violation."""
        done = limits.run([str(program), *options, "--seeds", str(_RUNS),
                           "--no-shrink"], _LIMITS,
                          is_wanted=lambda: not self._is_decided)
        if done.status == 0 or self._is_decided:
            return None
        seen = _VIOLATION.search(done.errors)
        said = done.reason or done.errors.strip()
        if seen is None:
            return Failed("sim", said, program, (), kit)
        return Failed("sim", f"seed {seen[1]} violates {seen[2]}", program,
                      (*options, "--seed", seen[1], "--no-shrink"), kit)

    def _record(self, failed: Failed) -> None:
        """The tape of the run that is the verdict: there is one file for all."""
        self.checker.tape.unlink(missing_ok=True)
        if failed.arguments:
            limits.run([str(failed.program), *failed.arguments], _LIMITS,
                       {TAPE_ENVIRONMENT: str(self.checker.tape)})
