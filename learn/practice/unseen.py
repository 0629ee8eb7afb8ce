"""Remembers the exercises whose verdict the learner has not seen, also across sessions.

A learner may leave an exercise, or quit, while its check still runs. So a save creates a file in
mine/.build/unseen/, which stays until the exercise's page has shown the verdict, or it is done.
"""
import contextlib
import pathlib

from learn.practice.course import Exercise
from learn.practice.mine import Mine
from learn.practice.progress import Progress, State


class UnseenVerdicts:
    """Any thread may call it. A file is empty until its exercise has failed. Errors are ignored,
    because the check itself reports a full disk."""

    def __init__(self, mine: Mine) -> None:
        self._mine = mine

    def mark_saved(self, exercise: Exercise) -> None:
        """Records that there is new code, which has no verdict yet."""
        self._write(exercise, "")

    def mark_passed(self, exercise: Exercise) -> None:
        """Records that the exercise's own tests have passed, while the others still run."""
        if not self._file(exercise).exists():
            self._write(exercise, "")

    def mark_failed(self, exercise: Exercise) -> None:
        """Records a failure, but only after one of the two calls above. Otherwise the learner has
        merely opened the exercise again, and knows that it fails."""
        if self._file(exercise).exists():
            self._write(exercise, "failed\n")

    def forget(self, exercise: Exercise) -> None:
        with contextlib.suppress(OSError):
            self._file(exercise).unlink()

    def has_failed(self, exercise: Exercise) -> bool:
        try:
            return self._file(exercise).stat().st_size > 0
        except OSError:
            return False

    def sentences(self) -> dict[Exercise, str]:
        """Returns what to tell the learner about each open exercise with an unseen verdict."""
        course, progress = self._mine.course, Progress(self._mine)
        return {one: self.sentence(one) for one in course.exercises + course.whole_files
                if self._file(one).exists() and progress.state(one) == State.OPEN}

    def sentence(self, exercise: Exercise) -> str:
        why = ("it has failed its check" if self.has_failed(exercise) else
               "its check has not finished, so a test may still fail")
        return f"Exercise {exercise.id} is not done: {why}."

    def _file(self, exercise: Exercise) -> pathlib.Path:
        return self._mine.build / "unseen" / exercise.id

    def _write(self, exercise: Exercise, text: str) -> None:
        with contextlib.suppress(OSError):
            self._file(exercise).parent.mkdir(exist_ok=True)
            self._file(exercise).write_text(text, encoding="ascii")
