"""Tells a learner who has left an exercise before its verdict that the exercise is not done.

The current step shows a failure near its keys, and a screen before the next step offers the way
back. Each end and each start of ./practice repeats the news, until the verdict has been seen.
"""
from learn.path.steps import Step
from learn.practice.course import Exercise
from learn.practice.session import Session


class Reminders:
    def __init__(self, session: Session) -> None:
        self._session = session
        self._terminal = session.terminal
        self._unseen = session.unseen
        self._put_off: set[Exercise] = set()  # The learner has been told, and has gone on.

    def alert(self) -> str:
        """Implements Terminal.alert, for the check that has gone on in the background."""
        check = self._session.check
        if not check or check.exercise in self._put_off:
            return ""
        has_failed = self._unseen.has_failed(check.exercise)
        return f"\u2717 {self._unseen.sentence(check.exercise)}" if has_failed else ""

    def tell_before(self, step: Step) -> bool:
        """Shows a screen for each exercise of which the learner has not been told, and opens the
        exercise on request. Returns False if the learner quits."""
        terminal, session = self._terminal, self._session
        # The step's own page will show its verdict, and the learner may leave it early again.
        self._put_off = {one for one in self._put_off if one.id != step.id}
        for exercise, sentence in self._unseen.sentences().items():
            if exercise.id == step.id or exercise in self._put_off or session.is_checking(exercise):
                continue
            terminal.show([session.pages.title(exercise), "", *terminal.wrap(sentence), "",
                           "  Enter opens it   n goes on   q quit"])
            key = terminal.wait_for(("\n", "n", "q"))
            if key == "\n":
                terminal.place = "n leads back"
                key = session.run(exercise)
                terminal.place = ""
            else:
                self._put_off.add(exercise)
            if key == "q":
                return False
        return True

    def lines(self) -> list[str]:
        """Returns a paragraph for each exercise, for a learner who returns to the shell."""
        lines = []
        for exercise, sentence in self._unseen.sentences().items():
            lines += ["", *self._terminal.wrap(
                f"{sentence}\n./practice {exercise.id} shows its verdict.", 0)]
        return lines
