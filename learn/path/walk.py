"""Leads the learner through steps of the path (table.py), with the right screen for each kind.

The key n goes to the next open step, b goes back, and q quits. A step is open until it is done.
"""
import contextlib
import dataclasses
import itertools
import os
import pathlib
import shutil
from collections.abc import Iterable

from learn.hunts import hunts, ladder
from learn.path import cards, lesson, mission, opening
from learn.path.reminders import Reminders
from learn.path.steps import Step, duration, without_repeats
from learn.path.table import NETWORKS, OPTIONAL, WHOLE_COURSE
from learn.playground.watching import Watching
from learn.practice.mine import Mine
from learn.practice.progress import State
from learn.practice.session import Session
from learn.practice.terminal import Terminal

_MARKS = {State.OPEN: " ", State.DONE: "\u2713", State.DONE_AFTER_SOLUTION: "s"}


class Walk:
    """A session over `steps`: the whole route, or a selection. Paths are shown relative to `home`.
    One of the steps may be an `optional` exercise, which is not part of the path."""

    def __init__(self, mine: Mine, terminal: Terminal, home: pathlib.Path, steps: list[Step],
                 optional: Step | None = None) -> None:
        self.course = mine.course
        self.terminal = terminal
        self.home = home
        self.steps = steps
        self.optional = optional
        # The steps that have a number.
        self.counted = [one for one in without_repeats(steps) if one != optional]
        self.step = steps[0]  # where the learner is
        self.previous = self.step  # where the learner was before
        self.hunts = ladder.Work(mine)
        exercises = [self.course.get(one.name) for one in without_repeats(steps)
                     if one.kind == "exercise"]
        self.session = Session(self.course, mine, terminal, home,
                               exercises or self.course.exercises,
                               self.nearby, Watching(mine, terminal))
        self.progress = self.session.progress
        self.reminders = Reminders(self.session)
        # The directory in which the programs for the chapters' questions are built.
        self.work = mine.build / f"questions-{os.getpid()}"

    def state(self, step: Step) -> State:
        if step.kind == "exercise":
            return self.progress.state(self.course.get(step.name))
        if step.kind == "hunt":
            return self.hunts.progress.state(ladder.get(step.name).exercise)
        return State.DONE if self.progress.is_step_done(step.id) else State.OPEN

    def first_open(self, start: int = 0) -> Step | None:
        """Returns the first open step from index `start` on, wrapping around; None if none is."""
        return next((one for one in self.steps[start:] + self.steps[:start]
                     if self.state(one) == State.OPEN and one != self.optional), None)

    def run(self, first: Step, news: str = "") -> bool:
        """Shows the `news`, if any, and then the steps from `first` on. Returns True when all steps
        are done, and False if the learner quits."""
        step: Step | None = first
        self.terminal.alert = self.reminders.alert
        try:
            with self.terminal:
                if news and not self._tell("Welcome back", news, "n goes on"):
                    return False
                while step:
                    self.previous, self.step = self.step, step
                    if not self.reminders.tell_before(step):
                        return False
                    self.terminal.place = self._place(step)
                    key = self._run_step(step)
                    self.terminal.place = ""
                    if key == "q":
                        return False
                    at = self.steps.index(self.step)
                    if key == lesson.PUT_OFF:
                        at = self._end_of_detour(at)
                    if self.step.kind == "cluster" and key == "n":
                        at = self._chapter_0() - 1  # The learner leaves the evening out.
                    step = self._before(at) if key == "b" else self.first_open(at + 1)
                    is_behind = step is not None and self.steps.index(step) <= at
                    if key == "n" and step and is_behind and not self._ask_to_go_back(step):
                        return False
            return True
        finally:
            self.session.close()
            shutil.rmtree(self.work, ignore_errors=True)
            with contextlib.suppress(OSError):  # Its window is closed.
                self.terminal.write("\n".join(["", *self.reminders.lines(), ""]))

    def once(self, step: Step) -> int:
        """Handles one step without interaction: checks an exercise or a hunt, and prints the card
        of any other step. Returns the exit status."""
        if step.kind == "exercise":
            return 0 if self.session.check_once(self.course.get(step.name)) else 1
        if step.kind == "hunt":
            return self._hunt(step).judge_once()
        self.terminal.show(self._card([step]).lines())
        return 0

    def end(self, is_whole_path: bool) -> list[str]:
        """Returns the screen that is shown when all steps are done."""
        last = next((one.name for one in reversed(self.steps) if one.kind == "exercise"), "8")
        rows = [(f"./practice play {last.split('.')[0]}", "a cluster with your functions in it"),
                ("./practice list all", "all steps; each can be taken again"),
                ("./practice again", "starts an exercise over")]
        if not is_whole_path:
            rows.insert(0, ("./practice", "continues on the path"))
        done = f"all {len(self.counted)} steps" if len(self.steps) > 1 else self.step.title
        return [self.terminal.paint("green", f"  Done: {done}."), "",
                *(f"    {command:21}{text}" for command, text in rows)]

    def listed(self) -> list[str]:
        """Returns the output of ./practice list all."""
        lines: list[str] = []
        for length, steps in itertools.groupby(self.steps, lambda one: one.length):
            if length:
                lines += ["", self.terminal.paint("bold", length.upper())]
            for chapter, same in itertools.groupby(steps, lambda one: one.chapter):
                lines += ["", *self._rows_of(chapter, same)]
        return [*lines[1:], "", *self._legend(self.course.stages), *self.reminders.lines()]

    def listed_chapter(self, chapter: str) -> list[str]:
        """Lists the steps of one chapter, and then the names of all chapters."""
        own = [one for one in self.steps if one.chapter == chapter]
        stages = [stage for stage in self.course.stages
                  if any(one.page.startswith(f"{stage}/") for one in own)]
        unfinished = {one.chapter for one in self.steps if self.state(one) == State.OPEN}
        names = ", ".join(name if name in unfinished else f"{name} {_MARKS[State.DONE]}"
                          for name in dict.fromkeys(one.chapter for one in self.steps))
        rest = (f"All chapters: {names}\n"
                "./practice list NAME shows one of them, and ./practice list all shows all.")
        return [*self._rows_of(chapter, own), "", *self._legend(stages), "",
                *self.terminal.wrap(rest, 0), *self.reminders.lines()]

    def nearby(self) -> list[str]:
        """Lists the steps around the current one, as many as fit the window."""
        count = max(self.terminal.height - 7, 3)
        start = max(self.steps.index(self.step) - count // 3, 0)
        lines = [self.terminal.paint("blue" if step == self.step else "", self._line(step))
                 for step in self.steps[start:start + count]]
        return [*lines, "", "  * also runs on the web site. ./practice list all shows all steps."]

    def _place(self, step: Step) -> str:
        """Returns the counter for the first line of each screen: "chapter 3, step 7 of 20"."""
        if step == self.optional:
            return "optional; n leads back to the path"
        if step.is_repeat:
            return "from the evening"
        counted = [one for one in self.counted if one.chapter == step.chapter]
        counter = f"step {counted.index(step) + 1} of {len(counted)}" if len(counted) > 1 else ""
        chapter = step.chapter.replace("-", " ")
        both = ", ".join(filter(None, [chapter, counter]))
        is_in_title = chapter == step.label.lower()
        return counter if is_in_title or len(f"{step}   {both}") > self.terminal.width else both

    def _chapter_0(self) -> int:
        """Returns the index of the first step after the evening; 0 if there is none."""
        return next((at for at, one in enumerate(self.steps) if one.length == WHOLE_COURSE), 0)

    def _before(self, at: int) -> Step:
        """Returns the step to which the key b leads from the index `at`."""
        before = self.steps[max(at - 1, 0)]
        has_left_evening_out = at == self._chapter_0() and self.state(before) == State.OPEN
        return self.steps[0] if has_left_evening_out else before

    def _end_of_detour(self, start: int) -> int:
        """Returns the index of the last step of the detour on networking that contains `start`. The
        projects that follow a detour count as part of it."""
        detour = itertools.takewhile(lambda one: one.subject == NETWORKS, self.steps[start:])
        return start + len(list(detour)) - 1

    def _ask_to_go_back(self, step: Step) -> bool:
        """Says that no open step lies ahead. Returns whether the learner wants to go to `step`."""
        count = sum(self.state(one) == State.OPEN for one in self.counted)
        return self._tell(
            "The path ends here",
            f"{count} step{' is' if count == 1 else 's are'} still open. The first is {step}.",
            "n goes there")

    def _tell(self, title: str, text: str, key_n: str) -> bool:
        """Shows a message, and waits for n or q. Returns whether the learner pressed n. `key_n` is
        that key's label."""
        self.terminal.show([self.terminal.paint("bold", title), "", *self.terminal.wrap(text), "",
                            f"  {key_n}   q quit"])
        return self.terminal.wait_for("nq") == "n"

    def _legend(self, stages: list[str]) -> list[str]:
        """Explains a list, and names those exercises of `stages` that are not on the path."""
        wholes = ", ".join(one.id for one in self.course.whole_files if one.stage in stages)
        more = ", ".join(f"{one.id} {_MARKS[self.progress.state(one)]}".strip()
                         for one in self.course.exercises
                         if one.stage in stages and one not in self.session.chosen)
        places = "a chapter or a step" if any(one.chapter for one in self.steps) else "a step"
        legend = ("\u2713 done   s done after seeing the solution   * also runs on the web site\n"
                  f"./practice NAME goes to {places}, by its name on the left.")
        if wholes:
            legend += f"\nAll of a file at once: {wholes}"
        if more:
            legend += f"\nMore exercises, off the path: {more}"
        return self.terminal.wrap(legend, 0)

    def _rows_of(self, chapter: str, steps: Iterable[Step]) -> list[str]:
        """The left column has only names that ./practice takes, so the ideas are on the right."""
        lines: list[str] = []
        for idea, same in itertools.groupby(steps, lambda one: one.idea):
            heading = f"{'' if lines else chapter:26}{idea}".rstrip()
            lines += [self.terminal.paint("bold", heading), *map(self._line, same)]
        return lines

    def _line(self, step: Step) -> str:
        time = duration(step.minutes) if step.minutes else ""
        browser_mark = " *" if step.in_browser else ""
        return (f"  {_MARKS[self.state(step)]} {step.id:23} "
                f"{step.title:42}{time:>7}{browser_mark}").rstrip()

    def _run_step(self, step: Step) -> str:
        """Runs the step, and returns the key with which the learner leaves it."""
        if step.page:
            return self._read(step)
        if step.kind == "exercise":
            return self.session.run(self.course.get(step.name))
        if step.kind == "hunt":
            return self._hunt(step).run()
        if step.kind == "cluster":
            return opening.Opening(self.terminal, self.progress, self.session.builds, step).run()
        if step.kind == "mission":
            return mission.run_step(step.name, self.session.builds, self.progress, self.terminal)
        # Levels that follow each other within a length are played in one page.
        levels = itertools.takewhile(lambda one: one.kind == "level" and one.length == step.length,
                                     self.steps[self.steps.index(step):])
        together = list(levels) or [step]
        key = self._card(together).run(self.nearby)
        if key == "n":
            self.step = together[-1]
        return key

    def _read(self, step: Step) -> str:
        """Runs a step of reading. Meanwhile builds the programs for it and for the next step."""
        builds = self.session.builds
        builds.put_first(lesson.prepare(builds, step, self.work))
        for following in self.steps[self.steps.index(step) + 1:][:1]:
            lesson.prepare(builds, following, self.work)
        reader = lesson.Lesson(self.terminal, self.progress, builds, step, self.work, self.nearby)
        if step.idea in OPTIONAL and any(one.subject != NETWORKS for one in self.steps):
            reader.offer_to_put_off()
        return reader.run(self._card([step]).lines())

    def _hunt(self, step: Step) -> hunts.Session:
        return hunts.Session(self.hunts, self.terminal, self.home, ladder.get(step.name))

    def _card(self, steps: list[Step]) -> cards.Card:
        # Announce a length only to a learner who has just come through the one before it.
        if self.previous.length == steps[0].length or self.previous.kind == "cluster":
            steps = [dataclasses.replace(steps[0], opening=""), *steps[1:]]
        return cards.Card(self.course.root, self.terminal, self.progress, steps)
