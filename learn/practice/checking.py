"""Checks a saved exercise in the background, so that the terminal keeps responding to keys.

A Check runs in its own thread, and publishes each result as soon as it has it. After a failure, it
publishes the first failing test, and then the first difference from the course's trace (traces.py).
If the exercise's tests pass, it publishes that, runs the regression suites (regression.py), and
prepares the closing question (questions.py).
"""
from __future__ import annotations

import contextlib
import dataclasses
import errno
import os
import queue
import threading
import time
from collections.abc import Iterator

from learn.practice import editor, limits, questions, traces
from learn.practice.builds import Builds
from learn.practice.course import Course, Exercise, Failure
from learn.practice.kits import BuildError, Workbench
from learn.practice.mine import Mine, stamp
from learn.practice.progress import Progress
from learn.practice.regression import RegressionSuites
from learn.practice.unseen import UnseenVerdicts
from learn.practice.verdicts import Checker, Verdict

_POLL_SECONDS = 0.05
_END_SECONDS = 2.0


class Stopped(Exception):
    """Ends the check's thread after stop() has been called."""


@dataclasses.dataclass(frozen=True)
class CheckUpdate:
    """The results of a check so far. `note` is shown to the learner, below the verdict."""
    verdict: Verdict
    difference: traces.Difference | None = None
    question: questions.Question | None = None
    note: str = ""


class Check:
    """One check of an exercise, as it is saved now. REQUIRES: Builds.exercise(), which
    builds the exercise's kits, has finished."""

    def __init__(self, course: Course, mine: Mine, progress: Progress, builds: Builds,
                 exercise: Exercise) -> None:
        self.course = course
        self.mine = mine
        self.progress = progress
        self.builds = builds
        self.exercise = exercise
        self.status = "Checking"
        self.is_over = False
        self.written = ""  # the code that is being checked, once it is known
        self.latest: CheckUpdate | None = None
        self._unseen = UnseenVerdicts(mine)
        self._bench = Workbench(course, mine.build)
        self._updates: queue.SimpleQueue[CheckUpdate] = queue.SimpleQueue()
        self._is_stopped = False
        self._began = time.monotonic()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        """Asks the check to end, and returns without waiting for it."""
        self._is_stopped = True
        self._bench.stop()

    def wait(self) -> None:
        """After stop(), waits for the thread and its child processes, for at most _END_SECONDS."""
        self._thread.join(_END_SECONDS)

    def take_updates(self) -> list[CheckUpdate]:
        """Returns the updates that have arrived since the last call."""
        return [self._updates.get() for _ in range(self._updates.qsize())]

    def _raise_if_stopped(self) -> None:
        if self._is_stopped:
            raise Stopped

    def _run(self) -> None:
        # This hook is polled while a test program runs. Its exception kills the program.
        limits.watch = self._raise_if_stopped
        try:
            for update in self.results(with_question=True):
                self._raise_if_stopped()
                self.latest = update
                self._updates.put(update)
        except Stopped:
            pass
        finally:
            self.is_over = True

    def results(self, with_question: bool) -> Iterator[CheckUpdate]:
        """Runs the check in the caller's thread, and yields each update."""
        try:
            kits = self.builds.exercise(self.exercise).result()
            checker = Checker(self.course, self.exercise, kits, self._bench)
            with self._bench.locked():
                yield from self._judge(checker, with_question)
                editor.write_compile_commands(self.mine, self._bench, kits)
        except (BuildError, Failure, OSError) as problem:
            self._raise_if_stopped()  # The error may come from stop(), which kills compilers.
            if stamp(self.mine.file(self.exercise)) is None:  # The file does not exist.
                return  # An editor is replacing the file right now.
            # After a full disk or a failure of Bazel, the next save builds again.
            if not isinstance(problem, Failure):
                self.builds.forget()
            yield self._update_for(Verdict("broken", message=describe_error(problem)))

    def _judge(self, checker: Checker, with_question: bool) -> Iterator[CheckUpdate]:
        verdict = checker.check(self.mine.file(self.exercise))
        self.written = checker.written
        if verdict.state == "done":
            verdict.state = "passed"
            self._unseen.mark_passed(self.exercise)
            yield self._update_for(verdict)
            verdict = self._check_regressions(checker, verdict)
        if verdict.state == "done":
            self.progress.mark_done(self.exercise, checker.written)
        elif verdict.state == "failed":
            self.progress.mark_wrong(self.exercise, checker.written)
        self._raise_if_stopped()  # A compiler that stop() has killed is no failure.
        if verdict.state in ("done", "unwritten"):
            self._unseen.forget(self.exercise)
        else:
            self._unseen.mark_failed(self.exercise)
        update = self._update_for(verdict)
        yield update
        self.status = ""
        if not self.mine.commit(f"{self.exercise.id}: {verdict.state}"):
            yield dataclasses.replace(update, note=(
                "git can't commit in mine/. Your file is there, but not its history: "
                "`git -C mine status` says why."))
        if verdict.failed and self.exercise.is_drawn:
            self.status = "Looking for the first difference to the course's node"
            difference = traces.compare(checker, verdict.failed)
            if difference:
                yield dataclasses.replace(update, difference=difference)
        if verdict.state == "done" and with_question:
            self.status = "A question is being prepared. Or press n."
            with contextlib.suppress(BuildError, Failure, OSError):
                # For an exercise made of several others, the time picks one of their questions.
                question = questions.ask(checker, time.time_ns())
                if question:
                    yield dataclasses.replace(update, question=question)

    def _update_for(self, verdict: Verdict) -> CheckUpdate:
        """Wraps a copy of the verdict, because the terminal's thread will read it."""
        is_fine = verdict.state in ("done", "passed", "unwritten")
        return CheckUpdate(dataclasses.replace(verdict, seconds=time.monotonic() - self._began),
                    note="" if is_fine else self.course.warning_if_changed(self.exercise.stage))

    def _check_regressions(self, checker: Checker, own: Verdict) -> Verdict:
        """Runs the regression suites. `own` is the verdict of the exercise's own tests."""
        def show_progress(running: str) -> None:
            self.status = f"Your tests pass. Now the rest: {running}"

        while not (core := self.builds.core(self.exercise.stage)).done():
            self.status = ("Your tests pass. The others are being prepared: "
                           + self.builds.progress)
            time.sleep(_POLL_SECONDS)
            self._raise_if_stopped()
        verdict = RegressionSuites(checker).check(core.result(), show_progress)
        # Keep the lists of the exercise's own tests: those that passed, and those with no verdict.
        return dataclasses.replace(verdict, passed=own.passed, unjudged=own.unjudged)


def describe_error(problem: Exception) -> str:
    """Returns the error's message for the learner, without Python's prefix "[Errno N]"."""
    message = getattr(problem, "strerror", None) or str(problem)
    if os.strerror(errno.ENOSPC) in message:  # Bazel's message about it is long.
        return "The disk is full. Make room, and save again."
    return message
