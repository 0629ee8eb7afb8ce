"""The interactive loop of an exercise: handles keys, and checks the file after each save.

learn/path/walk.py chooses the exercises, pages.py renders the pages, paging.py divides them into
screens, and checking.py runs the checks. The file is polled, because inotify does not see a Windows
editor under WSL2.
"""
from __future__ import annotations

import dataclasses
import pathlib
from collections.abc import Callable
from typing import Protocol

from learn.practice import claims, editor, functions, paging, questions, traces, timeline_page
from learn.practice.builds import Builds
from learn.practice.checking import Check, CheckUpdate, describe_error
from learn.practice.course import Course, Exercise, Failure
from learn.practice.kits import Workbench
from learn.practice.mine import Mine, Stamp, stamp
from learn.practice.pages import Pages
from learn.practice.paging import Page, Pager
from learn.practice.progress import Progress, State
from learn.practice.terminal import LEAVING, Terminal
from learn.practice.unseen import UnseenVerdicts
from learn.practice.verdicts import Verdict
from learn.practice.written import is_at_start

_POLL_SECONDS = 0.05
_KEYS = (*LEAVING, *"hstcelrw123 \n\x1b")
_HINTS_MAX = 3
_POLLS_UNTIL_GONE = 20  # An editor may remove the file briefly while it saves.


class Playground(Protocol):
    """A simulated cluster in which the learner can watch a function that has failed its check.

    learn/playground/watching.py implements this interface.
    """

    def shows_harm(self, builds: Builds, exercise: Exercise) -> bool:
        """Whether watch() would show what the saved function breaks. It finds that out in the
        background, and returns False meanwhile."""

    def watch(self, builds: Builds, exercise: Exercise) -> None: ...


class Session:
    """The learner's work on one exercise at a time, with a shared queue of builds."""

    def __init__(self, course: Course, mine: Mine, terminal: Terminal,
                 home: pathlib.Path, chosen: list[Exercise],
                 listed: Callable[[], list[str]] = list,
                 playground: Playground | None = None) -> None:
        self.course = course
        self.mine = mine
        self.terminal = terminal
        self.chosen = chosen  # in the order in which they will be opened
        self.listed = listed  # returns the lines that the key l shows
        self.playground = playground
        self.last_key = ""
        self.progress = Progress(mine)
        self.unseen = UnseenVerdicts(mine)
        self.pages = Pages(course, mine, self.progress, terminal, home, chosen)
        self.pager = Pager(terminal)
        self.builds = Builds(course, Workbench(course, mine.build))
        self.check: Check | None = None  # the latest check, which may still be running
        self.exercise = chosen[0]
        self.verdict: Verdict | None = None
        self.is_verdict_final = False  # It is about the saved file, and no test is left to run.
        # between the failed test's traces with the learner's functions and with the course's
        self.difference: traces.Difference | None = None
        self.question: questions.Question | None = None
        self.can_watch = False  # The key w is offered.
        self.answer = 0  # to the closing question, from 1; 0: not answered
        self.hints = 0  # the number of hints shown
        # Stamps of the learner's file (see mine.stamp()) at three moments:
        self.checked_stamp: Stamp | None = None  # when the latest check began
        self.opened_stamp: Stamp | None = None   # when the exercise was opened
        self.polled_stamp: Stamp | None = None   # at the previous poll
        self.polls_without_file = 0  # in a row
        self.note = ""  # shown below the page
        self.signpost: list[str] = []  # lines below each task, which name other commands
        self.has_file_grown = False  # Opening the exercise added functions to an existing file.
        self.is_reading = False  # A hint or another screen is shown, and must not be replaced.
        self.has_unseen_update = False  # A result has arrived while is_reading was set.

    def run(self, exercise: Exercise) -> str:
        """Runs the exercise until the learner presses a key of LEAVING, and returns that key. A
        running check continues in the background until close()."""
        self.open(exercise)
        while self.step():
            pass
        if stamp(self.mine.file(exercise)) not in (self.opened_stamp, self.checked_stamp):
            self.unseen.mark_saved(exercise)  # No poll has seen this save.
        return self.last_key

    def is_checking(self, exercise: Exercise) -> bool:
        """Whether a check is still on its way to a verdict on the exercise."""
        check = self.check
        if not check or check.exercise is not exercise or check.is_over:
            return False
        return not check.latest or check.latest.verdict.state == "passed"

    def close(self) -> None:
        if self.check:
            self.check.stop()
        self.mine.commit(f"{self.exercise.id}: the end of a session")
        self.builds.close()
        if self.check:
            self.check.wait()

    def check_once(self, exercise: Exercise) -> bool:
        """Checks the exercise once, without interaction. Returns whether it is done."""
        try:
            self.exercise = exercise
            self.mine.open(exercise)
            for update in self.new_check().results(with_question=False):
                self.apply_update(update)
            self.show()
        finally:
            self.builds.close()
        return self.verdict is not None and self.verdict.state == "done"

    def step(self) -> bool:
        """Polls the keyboard, the check and the file once. Returns False to leave the exercise."""
        key = self.last_key = self.terminal.key(_POLL_SECONDS, _KEYS)
        try:
            if key and not self.press(key):
                return False
        except (Failure, OSError) as problem:  # such as a full disk
            self.say(describe_error(problem))
        self.poll_check()
        self.poll_playground()
        if self.terminal.has_changed:
            self.terminal.has_changed = False
            self.show(0 if self.is_reading else self.pager.at)
        now = stamp(self.mine.file(self.exercise))
        # An editor saves in several steps, so wait until two polls see the same file.
        is_stable, self.polled_stamp = now == self.polled_stamp, now
        self.polls_without_file = 0 if now else self.polls_without_file + 1
        if self.polls_without_file == _POLLS_UNTIL_GONE:
            self.checked_stamp = self.question = self.difference = None
            self.verdict = Verdict("missing", message="\n".join(self.exercise.functions))
            self.show()
        if now and is_stable and now != self.checked_stamp:
            self.begin_check(now)
        self.terminal.status(f"  {self.status() or self.terminal.alert()}".rstrip())
        return True

    def poll_check(self) -> None:
        """Fetches the latest check's new results, and shows them unless the learner is reading."""
        for update in self.check.take_updates() if self.check else []:
            if self.check and self.check.exercise is self.exercise:
                # A further detail of the same failure must not turn the learner's screen.
                failed = update.verdict.failed
                is_same = failed and self.verdict and self.verdict.failed is failed
                self.apply_update(update)
                if self.is_reading:
                    self.has_unseen_update = True
                else:
                    self.show(self.pager.at if is_same else 0)

    def poll_playground(self) -> None:
        """Offers the key w while the saved function has failed its check, and does harm in the
        playground."""
        could_watch = self.can_watch
        has_failed = (self.verdict is not None and self.verdict.state == "failed"
                      and self.check is not None and self.check.is_over
                      and self.checked_stamp == stamp(self.mine.file(self.exercise)))
        self.can_watch = (has_failed and self.playground is not None
                          and self.playground.shows_harm(self.builds, self.exercise))
        if self.can_watch != could_watch and not self.is_reading:
            self.show(self.pager.at)

    def apply_update(self, update: CheckUpdate) -> None:
        self.verdict, self.difference = update.verdict, update.difference
        self.question, self.note = update.question, update.note
        self.is_verdict_final = update.verdict.state not in ("passed", "broken")

    def status(self) -> str:
        """Returns the status line, which says what is running in the background."""
        if self.has_unseen_update:
            return "A result is ready: press Space."
        if not self.builds.exercise(self.exercise).done():
            return ("You can write. The tests are being prepared: "
                    + self.builds.progress)
        if self.check and self.check.exercise is self.exercise:
            return "" if self.check.is_over else self.check.status
        return ""

    def begin_check(self, saved: Stamp) -> None:
        """Starts a check of the saved file if the build and the previous check have ended.
        Otherwise step() calls this method again."""
        self.is_verdict_final = False
        if saved != self.opened_stamp:
            self.unseen.mark_saved(self.exercise)
        built = self.builds.exercise(self.exercise)
        if not built.done():
            return
        if self.check and not self.check.is_over:
            # The previous exercise's check may continue until the learner saves this one.
            if saved != self.opened_stamp or self.check.exercise is self.exercise:
                self.check.stop()
        # The check reports a failed build. If a build is outdated, the next call starts it again.
        elif built.exception() or self.builds.is_current(built.result()):
            self.checked_stamp, self.answer, self.is_reading = saved, 0, False
            self.check = self.new_check()
            self.check.start()

    def new_check(self) -> Check:
        return Check(self.course, self.mine, self.progress, self.builds, self.exercise)

    def open(self, exercise: Exercise) -> None:
        """Adds the exercise's starting code to the file if needed, and shows its page."""
        had_file = self.mine.file(exercise).exists()
        self.has_file_grown = self.mine.open(exercise) and had_file
        self.exercise = exercise
        self.opened_stamp = stamp(self.mine.file(exercise))
        self.verdict = self.difference = self.question = self.checked_stamp = None
        self.note, self.is_verdict_final = "", False
        self.hints = self.answer = 0
        self.builds.prioritize(exercise)
        # While the learner writes, build the regression suites and the next exercise.
        self.builds.core(exercise.stage)
        following = self.progress.next_open(self.chosen, exercise)
        if following:
            self.builds.exercise(following)
        if is_at_start(self.course, exercise, self.mine.text(exercise)):
            self.checked_stamp = stamp(self.mine.file(exercise))  # nothing to check yet
            self.is_verdict_final = True
        elif failure := self.unseen_failure():
            self.checked_stamp = self.opened_stamp
            self.apply_update(failure)
        self.show()

    def unseen_failure(self) -> CheckUpdate | None:
        """Returns the failed test that the latest check has found since the learner left the
        exercise, if the code is still the same."""
        check, exercise = self.check, self.exercise
        if not check or check.exercise is not exercise or not self.unseen.has_failed(exercise):
            return None
        check.take_updates()  # They are no newer than `latest`.
        is_same_code = functions.is_same_code(check.written, self.mine.text_of(exercise))
        latest = check.latest
        return latest if is_same_code and latest and latest.verdict.failed else None

    def show(self, at: int = 0) -> None:
        """Shows the screen with this index of the exercise's main page."""
        self.is_reading = self.has_unseen_update = False
        self.pager.show(self.fitting_page(), at)
        if self.is_verdict_final:
            self.unseen.forget(self.exercise)

    def show_other(self, lines: list[str], keys: str, at: int = 0) -> None:
        """Shows another page, which stays until the learner leaves it or saves."""
        self.is_reading = True
        self.pager.show(Page(self.pages.title(self.exercise), ["", *lines], self.pages.keys(keys),
                             ["  Space goes back."]), at)

    def fitting_page(self) -> Page:
        """Returns the main page: in full if it fits one screen, and else in its short form."""
        page = self.page()
        if self.terminal.rows(page.body) > paging.room_for_body(page, self.terminal):
            return self.page(is_short=True)
        return page

    def page(self, is_short: bool = False) -> Page:
        """Returns the exercise's main page. The short form of a result has its essence on the first
        screen."""
        pages, exercise, verdict = self.pages, self.exercise, self.verdict

        def page_of(lines: list[str], keys: str, foot: str = "") -> Page:
            note = ["", *self.terminal.wrap(self.note)] if self.note else []
            return Page(pages.title(exercise), [*lines, *note], pages.keys(keys),
                        self.terminal.wrap(foot) if foot else [])

        if verdict is None or verdict.state == "unwritten":
            reload = ("The function is new in your file: reload the file in "
                      "your editor. " if self.has_file_grown else "")
            missing = pages.still_to_write(exercise, verdict) if verdict else []
            order = f"{reload}Write it in {pages.file_name(exercise)}, and save."
            return page_of([*pages.where(exercise), "", *missing, *pages.task(exercise)], "hsenlq",
                           "\n".join([order, *self.signpost]))
        lines = [*(pages.file_row(exercise) if is_short else pages.where(exercise)), ""]
        if self.question:
            lines += pages.unjudged(exercise, verdict)
            room = paging.room_for_body(page_of([], "snlq"), self.terminal) - len(lines)
            return page_of([*lines, *pages.question(self.question, self.answer,
                                                    room if is_short else None)], "snlq")
        lines += pages.verdict(exercise, verdict, self.difference, is_short)
        if verdict.state == "done":
            return page_of([*lines, "", *pages.done(verdict)], "snlq")
        if verdict.state == "passed":
            return page_of([*lines, "", *pages.passed(self.unseen.has_failed(exercise))], "hsenlq")
        keys = "hstcenlq" if self.difference else "hsenlq"
        if self.can_watch:
            keys += "w"
        page = page_of(lines, keys, f"Checked in {verdict.seconds:.1f} s. Save to try again.")
        if not (failed := verdict.failed):
            return page
        has_finding = failed.test != "sim" and not claims.broken_rule(failed.message)
        # The file's name and the story come before the finding.
        return dataclasses.replace(page, leading_paragraphs=3 if has_finding else 2)

    def press(self, key: str) -> bool:
        """Handles a key. Returns False to leave the exercise."""
        if key in LEAVING:
            return False
        actions = {"h": self.hint, "s": self.solution, "t": self.timeline,
                   "c": self.test_code, "e": self.edit, "l": self.show_list,
                   "r": self.restore, "w": self.watch}
        if key in actions:
            actions[key]()
        elif key in "123" and self.question:
            self.answer = self.answer or int(key)
            self.show()
        elif key in " \n\x1b":
            # As in a chapter, Space turns the screens too, unless it leads back to the main page.
            turns = key == "\n" or (key == " " and not self.is_reading)
            if not (turns and self.pager.turn()):
                self.show()
        return True

    def hint(self) -> None:
        self.hints = min(self.hints + 1, _HINTS_MAX)
        hint = self.pages.hint(self.exercise, self.hints, self.verdict)
        page = self.fitting_page()
        both = dataclasses.replace(page, body=[*page.body, "", *hint])
        if len(paging.screens(both, self.terminal)) == 1:
            self.is_reading = True
            self.pager.show(both)
        else:  # The newest hint is the last. That for a whole file is a list of its functions.
            self.show_other(hint, "hsenlq", 0 if self.exercise.is_whole_file else paging.LAST)

    def solution(self) -> None:
        """Shows the solution. Asks for confirmation the first time, unless the exercise is done."""
        if (self.progress.state(self.exercise) == State.OPEN
                and not self.progress.has_seen(self.exercise)):
            if not self.terminal.confirm("Show the course's function before yours is done?"):
                self.show()
                return
            self.progress.mark_seen(self.exercise)
        self.show_other(self.pages.solution(self.exercise), "henlq")

    def timeline(self) -> None:
        if self.difference:
            self.pager.redraw(timeline_page.show(
                self.course.root, self.mine.build, self.exercise, self.difference).split("\n"))

    def test_code(self) -> None:
        if self.verdict and self.verdict.failed:
            self.show_other(self.pages.test_code(self.verdict.failed), "hstenlq")

    def watch(self) -> None:
        if self.playground and self.can_watch:
            self.playground.watch(self.builds, self.exercise)
            self.show()

    def edit(self) -> None:
        self.terminal.restore()
        found = editor.edit(self.mine.file(self.exercise),
                            self.mine.line_of(self.exercise))
        self.terminal.resume()
        if not found:
            self.terminal.has_changed = False  # Redrawing the page would erase the message.
            self.say(f"No editor has started. Open {self.pages.file_name(self.exercise)} in yours: "
                     "each save is checked. To open it with e, set EDITOR to your editor's name.")

    def say(self, text: str) -> None:
        """Prints a message below the page."""
        self.pager.redraw(self.terminal.wrap(text))

    def show_list(self) -> None:
        self.show_other(self.listed(), "nq")

    def restore(self) -> None:
        """Adds the starting code of any function that is missing from the file."""
        if self.mine.open(self.exercise):
            self.show()
