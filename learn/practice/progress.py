"""Which exercises are done: mine/progress.txt, a line for each.

    6.4 done 3f2a90c1d5e7       6.4 seen

"seen" stands for an exercise whose solution was shown before it was done. The
digest is that of the learner's function, and of the learner's own that it calls,
without spaces and comments: if one of them changes, the exercise is open again
until it is checked. A step of the path without a function, such as a stretch of
reading, is "done unjudged". Lines that say something else are left out, so two
machines' files can be merged line by line.
"""
import collections
import enum
import hashlib
import threading
from collections.abc import Callable

from learn.practice import functions
from learn.practice.course import Exercise
from learn.practice.mine import Mine, write_atomically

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
        self._lock = threading.Lock()  # a check has a thread of its own

    def state(self, exercise: Exercise) -> State:
        notes = self._read()[exercise.id]
        was_done = any(note.startswith("done ") for note in notes)
        if not was_done or not notes & set(map(_done, self.mine.texts_of(exercise))):
            return State.OPEN
        return State.DONE_AFTER_SOLUTION if "seen" in notes else State.DONE

    def has_seen(self, exercise: Exercise) -> bool:
        return "seen" in self._read()[exercise.id]

    def mark_done(self, exercise: Exercise, written: str) -> None:
        """`written` is what was checked. The file may have changed since."""
        self._change(exercise.id, lambda notes: notes & {"seen"} | {_done(written)})

    def mark_wrong(self, exercise: Exercise, written: str) -> None:
        """What was done may fail when the course has changed."""
        self._change(exercise.id, lambda notes: notes - {_done(written)})

    def mark_seen(self, exercise: Exercise) -> None:
        if self.state(exercise) == State.OPEN:
            self._change(exercise.id, lambda notes: notes | {"seen"})

    def forget(self, exercise: Exercise) -> None:
        """It begins anew."""
        self._change(exercise.id, lambda notes: set())

    def is_ticked(self, step: str) -> bool:
        return _UNJUDGED in self._read()[step]

    def tick(self, step: str) -> None:
        """The learner has won a level, or left behind a step that nothing judges."""
        self._change(step, lambda notes: {_UNJUDGED})

    def count(self, exercises: list[Exercise]) -> int:
        """How many of them are done."""
        return sum(self.state(one) != State.OPEN for one in exercises)

    def next_open(self, chosen: list[Exercise],
                  last: Exercise | None = None) -> Exercise | None:
        """The next exercise after `last` that is not done. Behind the end, those
        follow that were skipped."""
        at = chosen.index(last) if last in chosen else -1
        for one in chosen[at + 1:] + chosen[:max(0, at)]:
            if self.state(one) == State.OPEN:
                return one
        return None

    def _change(self, name: str, change: Callable[[set[str]], set[str]]) -> None:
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
        notes: dict[str, set[str]] = collections.defaultdict(set)
        try:
            text = self.path.read_text(encoding="utf-8", errors="replace")
        except FileNotFoundError:
            return notes
        for line in text.splitlines():
            name, _, note = line.strip().partition(" ")
            if note == "seen" or note.startswith("done "):
                notes[name].add(note)
        return notes


def _done(written: str) -> str:
    """The note that a function is done. It must stay the same in each release."""
    # The first ones took || for two signs.
    words = ["| |" if token.text == "||" else token.text
             for token in functions.tokens(written)]
    digest = hashlib.sha256(" ".join(words).encode("utf-8", "replace")).hexdigest()
    return f"done {digest[:12]}"
