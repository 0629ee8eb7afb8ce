"""Records which exercises and steps are done, in mine/progress.txt.

Each line has an id and a *note*:

    6.4 done 3f2a90c1d5e7      The exercise has passed, with code that has this digest.
    6.4 seen                   Its solution was shown before it was done.
    level-1 done unjudged      A step without code, such as a level or a reading, is done.

The digest covers the learner's functions and the helpers that they call, without spaces and
comments. If that code changes, the exercise is open again until it is checked. Other lines
are ignored, so the files of two machines can be merged line by line.
"""
from __future__ import annotations

import collections
import enum
import hashlib
import threading
from collections.abc import Callable

from learn.practice import functions
from learn.practice.course import Exercise
from learn.practice.mine import Mine, text_in, write_atomically

FILE = "progress.txt"
_UNJUDGED = "done unjudged"


class State(enum.Enum):
    OPEN = "open"
    DONE = "done"
    DONE_AFTER_SOLUTION = "done after seeing the solution"


class Progress:
    def __init__(self, mine: Mine) -> None:
        self.mine = mine
        self.path = mine.path / FILE
        self._lock = threading.Lock()  # A check writes from its own thread.

    def state(self, exercise: Exercise) -> State:
        notes = self._read()[exercise.id]
        was_done = any(note.startswith("done ") for note in notes)
        if not was_done or not notes & set(map(_done_note, self.mine.texts_of(exercise))):
            return State.OPEN
        return State.DONE_AFTER_SOLUTION if "seen" in notes else State.DONE

    def has_seen(self, exercise: Exercise) -> bool:
        return "seen" in self._read()[exercise.id]

    def mark_done(self, exercise: Exercise, written: str) -> None:
        """Records that the code `written` has passed. The file may have changed since the check."""
        self._change(exercise.id, lambda notes: (notes & {"seen"}) | {_done_note(written)})

    def mark_wrong(self, exercise: Exercise, written: str) -> None:
        """Records that `written` has failed. Code that once passed may fail in a newer course."""
        self._change(exercise.id, lambda notes: notes - {_done_note(written)})

    def share_tick(self, exercise: Exercise, written: str, rewritten: str) -> None:
        """Records that the code `rewritten` counts as done, if `written` has passed."""
        if _done_note(written) in self._read()[exercise.id]:
            self._change(exercise.id, lambda notes: notes | {_done_note(rewritten)})

    def mark_seen(self, exercise: Exercise) -> None:
        """Records that the learner has seen the solution, unless the exercise is done."""
        if self.state(exercise) == State.OPEN:
            self._change(exercise.id, lambda notes: notes | {"seen"})

    def forget(self, exercise: Exercise) -> None:
        """Deletes all notes on the exercise, so that the learner can start over."""
        self._change(exercise.id, lambda notes: set())

    def is_step_done(self, step: str) -> bool:
        """Whether mark_step_done() was called for the step."""
        return _UNJUDGED in self._read()[step]

    def mark_step_done(self, step: str) -> None:
        """Marks a step without code as done, such as a level that is won or a page that is read."""
        self._change(step, lambda notes: {_UNJUDGED})

    def count(self, exercises: list[Exercise]) -> int:
        """Returns how many of the exercises are done."""
        return sum(self.state(one) != State.OPEN for one in exercises)

    def next_open(self, chosen: list[Exercise],
                  last: Exercise | None = None) -> Exercise | None:
        """Returns the first open exercise after `last`, wrapping around to those that were skipped.
        Returns None if no other exercise is open."""
        at = chosen.index(last) if last in chosen else -1
        for one in chosen[at + 1:] + chosen[:max(0, at)]:
            if self.state(one) == State.OPEN:
                return one
        return None

    def _change(self, name: str, change: Callable[[set[str]], set[str]]) -> None:
        """Replaces the notes of the id `name` with change(notes), and saves the file."""
        with self._lock:
            notes = self._read()
            before = notes[name]
            notes[name] = change(before)
            if notes[name] == before:
                return
            lines = sorted(f"{one} {note}\n" for one, all_notes in notes.items()
                           for note in all_notes)
            write_atomically(self.path, "".join(lines).encode())

    def _read(self) -> dict[str, set[str]]:
        """Returns the notes by id. Raises Failure if the file is not UTF-8."""
        notes: dict[str, set[str]] = collections.defaultdict(set)
        try:
            text = text_in(self.path.read_bytes(), self.path)
        except FileNotFoundError:
            return notes
        for line in text.splitlines():
            name, _, note = line.strip().partition(" ")
            if note == "seen" or note.startswith("done "):
                notes[name].add(note)
        return notes


def _done_note(written: str) -> str:
    """Returns the note "done DIGEST" for this code. No release may change its result."""
    # The digests in stored files treat || as two tokens.
    words = ["| |" if token.text == "||" else token.text
             for token in functions.tokens(written)]
    digest = hashlib.sha256(" ".join(words).encode("utf-8", "replace")).hexdigest()
    return f"done {digest[:12]}"
