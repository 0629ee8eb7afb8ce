"""Runs builds in the background while the learner reads and writes.

Most builds produce kits (see kit.bzl). Each build has a key, under which its result is cached.
"""
from __future__ import annotations

import concurrent.futures
import functools
import threading
import time
from collections.abc import Callable
from typing import Any, TypeVar

from learn.bzl_tables import course_glob
from learn.practice.course import Course, Exercise
from learn.practice.kits import Bazel, BuildError, Kits, Workbench

_CORE = "core"
_POLL_SECONDS = 0.05
_CLOSE_SECONDS = 0.3
_Built = TypeVar("_Built")
_KitsFuture = concurrent.futures.Future[Kits]


class Builds:
    """A queue of builds, which one worker thread runs in order."""

    def __init__(self, course: Course, bench: Workbench) -> None:
        self.course = course
        self.bench = bench
        self.bazel = Bazel(course.root)
        self.progress = ""  # describes how far the running build is
        self._open_exercise: Exercise | None = None  # the exercise that the learner has open
        self._worker = concurrent.futures.ThreadPoolExecutor(1)
        self._futures: dict[str, concurrent.futures.Future[Any]] = {}
        self._source_mtimes: dict[str, float] = {}  # by stage: the latest mtime of its sources
        self._is_closed = threading.Event()
        self._stops = 0  # counts the calls of _stop()
        # kits(stage, name) builds the Bazel target practice_NAME, and caches the result. It blocks,
        # so it is meant for the functions that are passed to submit().
        self.kits = functools.cache(self._build)

    def exercise(self, exercise: Exercise) -> _KitsFuture:
        """Queues the build of the exercise's test programs and of its precompiled header."""
        return self._get(exercise.stage, exercise.id, exercise.file)

    def prioritize(self, exercise: Exercise) -> None:
        """Records that the learner has opened the exercise, and builds it first."""
        self._open_exercise = exercise
        self.put_first([self.exercise(exercise)])

    def put_first(self, wanted: list[concurrent.futures.Future[Any]]) -> None:
        """Makes way for the builds that the learner waits for: cancels all other unfinished builds.
        A cancelled build starts again when it is next requested."""
        if all(future.done() for future in wanted):
            return
        others = [key for key, future in self._futures.items()
                  if future not in wanted and not future.done()]
        running = [key for key in others if not self._futures[key].cancel()]
        for key in others:
            del self._futures[key]
        if running:
            self._stop()

    def core(self, stage: str) -> _KitsFuture:
        """Queues the build of the stage's regression suites (see regression.py)."""
        return self._get(stage, _CORE)

    def forget(self) -> None:
        """Clears the cache, so that each build runs again when it is next requested."""
        self._futures.clear()
        self.kits.cache_clear()

    def is_current(self, kits: Kits) -> bool:
        """Returns False, and clears the cache, if `bazel clean` has deleted the kits, or if the
        stage's sources have changed since the last call, as after `git pull`."""
        changed = max(path.stat().st_mtime
                      for path in course_glob(self.course.root / kits.stage, "**/*.*")
                      if path.suffix in (".h", ".cc", ".proto") and path.exists())
        kits_exist = all(kit.link.exists() for kit in kits.kits)
        if kits_exist and self._source_mtimes.setdefault(kits.stage, changed) == changed:
            return True
        self._source_mtimes[kits.stage] = changed
        self.forget()
        return False

    def close(self) -> None:
        """Interrupts the running build, which Bazel will resume next time. Bazel may need some
        seconds to stop, and this method does not wait that long."""
        self._is_closed.set()
        deadline = time.monotonic() + _CLOSE_SECONDS
        # Stop repeatedly, because the worker may have been about to start a process.
        while (not all(future.done() for future in self._futures.values())
               and time.monotonic() < deadline):
            self._stop()
            time.sleep(_POLL_SECONDS)

    def _stop(self) -> None:
        self._stops += 1
        self.bazel.stop()
        self.bench.stop()

    def _get(self, stage: str, name: str, file: str = "") -> _KitsFuture:
        return self.submit(f"{stage}:{name}", lambda: self._build(stage, name, file))

    def submit(self, key: str, build: Callable[[], _Built]) -> concurrent.futures.Future[_Built]:
        """Queues a call of `build`, unless `key` is already queued or built. Returns its future."""
        if key not in self._futures:
            self._futures[key] = self._worker.submit(lambda: self._run_build(key, build))
        return self._futures[key]

    def _run_build(self, key: str, build: Callable[[], _Built]) -> _Built:
        """Runs `build` in the worker thread. Retries it if it was interrupted by mistake."""
        while not self._is_closed.is_set():
            stops = self._stops
            try:
                return build()
            except BuildError:
                # A _stop() that was meant for the previous build may have hit this one instead.
                if stops == self._stops or key not in self._futures:
                    raise
        raise BuildError("closed")

    def _build(self, stage: str, name: str, file: str = "") -> Kits:
        self.progress = "Bazel starts"
        kits = self.bazel.build(stage, name, self._set_progress)
        if file:
            self.progress = "the header"
            current = self._open_exercise
            # The last argument is the head in use, whose precompiled form must not be deleted.
            self.bench.precompile(kits, file, self.bench.head(
                current.stage, current.file) if current else None)
        return kits

    def _set_progress(self, text: str) -> None:
        self.progress = text
