"""Runs the regression suites, which must pass after an exercise's own tests before it is done.

These are the other tests of the exercise's suites, the tests of the Raft core, and the
deterministic simulator. The simulator runs in parallel with the tests. The verdict is the first
failure in the order of this list.
"""
from __future__ import annotations

import concurrent.futures
import dataclasses
import pathlib
import re
from collections.abc import Callable, Collection

from learn.practice import claims, limits
from learn.practice.kits import Kit, Kits
from learn.practice.verdicts import (TRACE_VARIABLE, Checker, Failed, Verdict, failed_tests,
                                     run_test)

# The simulator runs this many seeds with all kinds of faults. It runs as many again with only the
# faults that _FAULTS lists for the exercise's file, or else with all faults and further seeds.
# tests/sim/parts/sim_options.h describes the faults.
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
# These tests are CPU-bound. Their wall-clock time depends on the machine's load, so only the CPU
# limit says anything about the learner's function.
_LIMITS = limits.Limits(cpu_seconds=10, seconds=900.0)
# A client's tests mostly wait, so _SHARDED splits them among eight processes.
_SUITES_LIMITS = dataclasses.replace(_LIMITS, seconds=60.0)
_SHARDED = """
for share in 0 1 2 3 4 5 6 7; do
  mkdir $share
  TEST_TMPDIR=$PWD/$share TEST_TOTAL_SHARDS=8 TEST_SHARD_INDEX=$share \\
    "$0" "$@" >$share.out &
done
wait
cat ./*.out
"""
_VIOLATION = re.compile(r"seed (\d+) (.*?); replay")
# A test program's line for a test that has started: suite, case, and whether it failed.
_BEGUN = re.compile(r"(\w+)::(\w+) : (FAILED\n)?")


class RegressionSuites:
    """REQUIRES: `checker` has built the exercise, and the exercise's own tests have passed."""

    def __init__(self, checker: Checker) -> None:
        self.exercise = checker.exercise
        self.checker = checker
        self.work = checker.work
        self._is_decided = False

    def check(self, core: Kits,
              on_progress: Callable[[str], None] = lambda text: None) -> Verdict:
        """Runs all regression suites. `core` has the kits of the Raft core's test programs and of
        the simulator, "sim". Calls `on_progress` with the name of each phase."""
        kits = [kit for kit in core.kits if kit.has_source(self.exercise.file)]
        simulators = [kit for kit in kits if kit.program == "sim"]
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            runs = []
            for kit in simulators:
                program = self._link(core, kit)
                only = _FAULTS.get(self.exercise.file)
                first_seed, options = (1, ["--only", only]) if only else (_RUNS + 1, [])
                runs = [pool.submit(self._simulate, program, kit, 1),
                        pool.submit(self._simulate, program, kit, first_seed, *options)]
            try:
                failed = self._run_tests(core, kits, on_progress)
                for run in runs:
                    on_progress("the simulator")
                    failed = failed or run.result()
            finally:  # also after Ctrl-C
                self._is_decided = True  # This stops the simulators.
        if failed:
            if failed.test == "sim":
                self._record(failed)
            return Verdict("failed", failed=failed)
        # The message says what else has passed. Code outside the core, such as the store or
        # the client, is in none of the core's programs.
        passed = "the other tests of " + ("the core" if kits else "these suites")
        if simulators:
            passed += " and the simulator"
        return Verdict("done", message=passed)

    def _run_tests(self, core: Kits, kits: list[Kit],
                   on_progress: Callable[[str], None]) -> Failed | None:
        on_progress("the other tests of these suites")
        failed = self.run_suites({kit.program for kit in core.kits})
        for kit in kits:
            if not failed and kit.program != "sim":
                on_progress(kit.program)
                program = self._link(core, kit)
                failed = self._run_all(program, kit)
                program.unlink()
        return failed

    def _link(self, core: Kits, kit: Kit) -> pathlib.Path:
        """Links the kit's program with mine.o, the learner's compiled functions."""
        program = self.work / "rest" / kit.program
        program.parent.mkdir(parents=True, exist_ok=True)
        self.checker.bench.link(
            core, kit, {self.exercise.file: self.work / "mine.o"}, program)
        return program

    def run_suites(self, left_out: Collection[str] = ()) -> Failed | None:
        """Runs all tests of the exercise's suites, and returns the first failure, or None. Skips
        the programs in `left_out`."""
        for kit in self.checker.kits.kits:
            # All trials have run already, as the exercise's own tests.
            if kit.program in left_out or all(map(claims.is_trial, kit.suites)):
                continue
            program = self.work / "mine" / kit.program
            done = limits.run(["sh", "-c", _SHARDED, str(program),
                               *(f"::{suite}::" for suite in kit.suites)],
                              _SUITES_LIMITS)
            # Confirm each failure alone, because a test may have timed out under the load.
            failed = self._first_failed(failed_tests(done.output), program, kit)
            if failed or done.reason:
                return failed or Failed(kit.program, done.reason, program, (), kit)
        return None

    def _run_all(self, program: pathlib.Path, kit: Kit) -> Failed | None:
        """Runs all tests of the program, and returns the first failure of a required test, or
        None."""
        # Stop at the first failure, because later tests may run until their time limit. But go on
        # if the failure might be that of a test which is not required.
        until = "" if self.exercise.not_required else " : FAILED\n"
        done = limits.run([str(program)], dataclasses.replace(_LIMITS, until=until))
        if done.status == 0:
            return None
        names = failed_tests(done.output)
        if done.reason:
            # The program was stopped before its summary. The suspects are the tests that have
            # failed, or else the test that was running.
            begun = _BEGUN.findall(done.output)
            names = ([f"{suite}.{case}" for suite, case, has_failed in begun if has_failed]
                     or [f"{suite}.{case}" for suite, case, _ in begun[-1:]])
        failed = self._first_failed(names, program, kit)
        is_excused = names and not done.reason and {*names} <= {*self.exercise.not_required}
        if failed or is_excused:
            return failed
        return Failed(kit.program, done.reason or done.errors, program, (), kit)

    def _first_failed(self, names: list[str], program: pathlib.Path,
                      kit: Kit) -> Failed | None:
        """Reruns each required test of `names` alone, with limits, and returns the first
        failure."""
        for test in names:
            if test not in self.exercise.not_required:
                failed = run_test(kit, program, test, self.checker.trace,
                                  limits.Limits(cpu_seconds=_LIMITS.cpu_seconds))
                if failed:
                    return failed
        return None

    def _simulate(self, program: pathlib.Path, kit: Kit, first_seed: int, *options: str
                  ) -> Failed | None:
        """Runs the simulator. Returns the failure of the first seed that has one, or None."""
        # One process runs all seeds, so it needs the time of all. An endless loop still ends soon,
        # because the simulator limits each seed's time itself.
        limits_of_all_seeds = dataclasses.replace(_LIMITS, cpu_seconds=_RUNS * _LIMITS.cpu_seconds)
        # --no-shrink saves the time for minimizing a failing run.
        done = limits.run([str(program), *options, "--seed", str(first_seed),
                           "--seeds", str(_RUNS), "--no-shrink"], limits_of_all_seeds,
                          is_wanted=lambda: not self._is_decided)
        if done.status == 0 or self._is_decided:
            return None
        violation = _VIOLATION.search(done.errors)
        message = done.reason or done.errors.strip()
        if violation is None:
            return Failed("sim", message, program, (), kit)
        return Failed("sim", f"seed {violation[1]} {violation[2]}", program,
                      (*options, "--seed", violation[1], "--no-shrink"), kit)

    def _record(self, failed: Failed) -> None:
        """Replays the failing seed to record its trace. The parallel runs record none, because
        there is only one trace file."""
        self.checker.trace.unlink(missing_ok=True)
        if failed.arguments:
            limits.run([str(failed.program), *failed.arguments], _LIMITS,
                       {TRACE_VARIABLE: str(self.checker.trace)})
