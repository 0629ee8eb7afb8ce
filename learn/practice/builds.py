"""What Bazel builds while the learner reads and writes."""
import concurrent.futures
import functools
import threading
import time
from collections.abc import Callable
from typing import Any, TypeVar

from learn.practice.course import Course, Exercise
from learn.practice.kits import Bazel, BuildError, Kits, Workbench

_CORE = "core"
_POLL_SECONDS = 0.05
_CLOSE_SECONDS = 0.3
_Built = TypeVar("_Built")
_Future = concurrent.futures.Future[Kits]


class Builds:
    """One build after the other, in the order in which they are asked for."""

    def __init__(self, course: Course, bench: Workbench) -> None:
        self.course = course
        self.bench = bench
        self.bazel = Bazel(course.root)
        self.progress = ""  # of the build that runs
        self._present: Exercise | None = None  # the learner is there
        self._worker = concurrent.futures.ThreadPoolExecutor(1)
        self._wanted: dict[str, concurrent.futures.Future[Any]] = {}
        self._changed: dict[str, float] = {}  # when a stage's files did last
        self._is_closed = threading.Event()
        self._stops = 0
        # For a `build` of other(): the kits of a stage's program, with one call of Bazel.
        self.kits = functools.cache(self._build)

    def exercise(self, exercise: Exercise) -> _Future:
        """The exercise's own programs, and its precompiled header."""
        return self._get(exercise.stage, exercise.id, exercise.file)

    def hurry(self, exercise: Exercise) -> None:
        self._present = exercise
        self.put_first([self.exercise(exercise)])

    def put_first(self, wanted: list[concurrent.futures.Future[Any]]) -> None:
        """The learner waits for these: what else is being built comes later."""
        if all(future.done() for future in wanted):
            return
        others = [key for key, future in self._wanted.items()
                  if future not in wanted and not future.done()]
        is_running = [key for key in others if not self._wanted[key].cancel()]
        for key in others:
            del self._wanted[key]
        if is_running:
            self._stop()

    def core(self, stage: str) -> _Future:
        """What must pass, too, before an exercise is done."""
        return self._get(stage, _CORE)

    def forget(self) -> None:
        """All is built again, when it is asked for."""
        self._wanted.clear()
        self.kits.cache_clear()

    def is_current(self, kits: Kits) -> bool:
        """False if `bazel clean` has deleted the kits, or if the stage has
        changed since, as after `git pull`. Then all is built again."""
        changed = max(path.stat().st_mtime for folder in (kits.stage, "operations")
                      for path in self.course.root.glob(f"{folder}/**/*.*")
                      if path.suffix in (".h", ".cc", ".proto") and path.exists())
        is_there = all(kit.link.exists() for kit in kits.kits)
        if is_there and self._changed.setdefault(kits.stage, changed) == changed:
            return True
        self._changed[kits.stage] = changed
        self.forget()
        return False

    def close(self) -> None:
        """Ends the build that runs: it goes on there next time. Bazel may need some
        seconds for that, and nobody waits for them."""
        self._is_closed.set()
        deadline = time.monotonic() + _CLOSE_SECONDS
        # It may have been about to start something.
        while (not all(future.done() for future in self._wanted.values())
               and time.monotonic() < deadline):
            self._stop()
            time.sleep(_POLL_SECONDS)

    def _stop(self) -> None:
        self._stops += 1
        self.bazel.stop()
        self.bench.stop()

    def _get(self, stage: str, name: str, file: str = "") -> _Future:
        return self.other(f"{stage}:{name}", lambda: self._build(stage, name, file))

    def other(self, key: str, build: Callable[[], _Built]) -> concurrent.futures.Future[_Built]:
        """Calls `build` in its turn, once for each key."""
        if key not in self._wanted:
            self._wanted[key] = self._worker.submit(lambda: self._build_wanted(key, build))
        return self._wanted[key]

    def _build_wanted(self, key: str, build: Callable[[], _Built]) -> _Built:
        while not self._is_closed.is_set():
            stops = self._stops
            try:
                return build()
            except BuildError:
                # Was another one to be stopped, which had just ended?
                if stops == self._stops or key not in self._wanted:
                    raise
        raise BuildError("closed")

    def _build(self, stage: str, name: str, file: str = "") -> Kits:
        self.progress = "Bazel starts"
        kits = self.bazel.build(stage, name, self._say)
        if file:
            self.progress = "the header"
            present = self._present
            self.bench.precompile(kits, file, self.bench.head(
                present.stage, present.file) if present else None)
        return kits

    def _say(self, text: str) -> None:
        self.progress = text
