"""An exercise in the terminal, checked at each save. walk.py chooses the next one.

The file's time is polled: inotify does not see a Windows editor under WSL2.
"""
import pathlib
from collections.abc import Callable
from typing import Protocol

from learn.practice import editor, questions, tapes, timeline_page
from learn.practice.builds import Builds
from learn.practice.checking import Check, News, words_of
from learn.practice.course import Course, Exercise, Failure
from learn.practice.kits import Workbench
from learn.practice.mine import Mine, Stamp, stamp
from learn.practice.pages import Pages
from learn.practice.progress import Progress, State
from learn.practice.terminal import LEAVING, Terminal
from learn.practice.verdicts import Verdict
from learn.practice.written import is_at_start

_POLL_SECONDS = 0.05
_POLLS_UNTIL_GONE = 20


class Playground(Protocol):
    """Where the learner can watch a function that has failed its check."""

    def runs(self, exercise: Exercise) -> bool: ...

    def prepare(self, builds: Builds, exercise: Exercise) -> None: ...

    def watch(self, builds: Builds, exercise: Exercise) -> None: ...


class Session:
    def __init__(self, course: Course, mine: Mine, terminal: Terminal,
                 home: pathlib.Path, chosen: list[Exercise],
                 listed: Callable[[], list[str]] = list,
                 playground: Playground | None = None) -> None:
        self.course = course
        self.mine = mine
        self.terminal = terminal
        self.chosen = chosen  # in the order in which they will be opened
        self.listed = listed  # what `l` shows
        self.playground = playground
        self.last_key = ""
        self.progress = Progress(mine)
        self.pages = Pages(course, mine, self.progress, terminal, home, chosen)
        self.builds = Builds(course, Workbench(course, mine.build))
        self.check: Check | None = None  # the last one: it may still go on
        self.exercise = chosen[0]
        self.verdict: Verdict | None = None
        self.difference: tapes.Difference | None = None
        self.question: questions.Question | None = None
        self.answer = 0  # to the question, from 1
        self.hints = 0
        self.saved: Stamp | None = None  # what was checked last
        self.opened: Stamp | None = None  # the file, when the exercise was
        self.seen: Stamp | None = None   # what the last step has found
        self.polls_without = 0  # that have found no file
        self.note = ""
        self.has_grown = False  # the file, when the exercise was opened
        self.is_reading = False  # something else than the verdict
        self.has_news = False    # meanwhile

    def run(self, exercise: Exercise) -> str:
        """Until a key of LEAVING, which it returns. A check goes on until close()."""
        self.open(exercise)
        while self.step():
            pass
        return self.last_key

    def close(self) -> None:
        if self.check:
            self.check.stop()
        self.mine.commit(f"{self.exercise.id}: the end of a session")
        self.builds.close()
        if self.check:
            self.check.wait()

    def check_once(self, exercise: Exercise) -> bool:
        """Where nobody presses keys: one verdict. Returns whether it is done."""
        try:
            self.exercise = exercise
            self.mine.open(exercise)
            for news in self.new_check().results(with_question=False):
                self.take(news)
            self.show()
        finally:
            self.builds.close()
        return self.verdict is not None and self.verdict.state == "done"

    def step(self) -> bool:
        """Looks for a key, and at the file. Returns whether to go on."""
        key = self.last_key = self.terminal.key(_POLL_SECONDS)
        try:
            if key and not self.press(key):
                return False
        except (Failure, OSError) as problem:  # such as a full disk
            self.say(words_of(problem))
        self.hear()
        if self.terminal.has_changed:
            self.terminal.has_changed = False
            self.show()
        now = stamp(self.mine.file(self.exercise))
        # An editor saves in several steps, which take some milliseconds.
        is_at_rest, self.seen = now == self.seen, now
        self.polls_without = 0 if now else self.polls_without + 1
        if self.polls_without == _POLLS_UNTIL_GONE:
            self.saved = self.question = self.difference = None
            self.verdict = Verdict("missing", said="\n".join(self.exercise.functions))
            self.show()
        if now and is_at_rest and now != self.saved:
            self.begin_check(now)
        self.terminal.status(f"  {self.status()}".rstrip())
        return True

    def hear(self) -> None:
        """Takes what the last check has found."""
        for news in self.check.take() if self.check else []:
            if self.check and self.check.exercise is self.exercise:
                self.take(news)
                if self.playground and self.can_watch():
                    self.playground.prepare(self.builds, self.exercise)
                if self.is_reading:
                    self.has_news = True
                else:
                    self.show()

    def take(self, news: News) -> None:
        self.verdict, self.difference = news.verdict, news.difference
        self.question, self.note = news.question, news.note

    def status(self) -> str:
        """What happens behind the page."""
        if self.has_news:
            return "A result is ready: press Space."
        if not self.builds.exercise(self.exercise).done():
            return ("You can write. The tests are being prepared: "
                    + self.builds.progress)
        if self.check and self.check.exercise is self.exercise:
            return "" if self.check.is_over else self.check.status
        return ""

    def begin_check(self, saved: Stamp) -> None:
        """Of what was saved, as soon as it can begin."""
        built = self.builds.exercise(self.exercise)
        if not built.done():
            return
        if self.check and not self.check.is_over:
            # That of the exercise before goes on until the learner saves.
            if saved != self.opened or self.check.exercise is self.exercise:
                self.check.stop()
        elif built.exception() or self.builds.is_current(built.result()):
            self.saved, self.answer, self.is_reading = saved, 0, False
            self.check = self.new_check()
            self.check.start()

    def new_check(self) -> Check:
        return Check(self.course, self.mine, self.progress, self.builds, self.exercise)

    def open(self, exercise: Exercise) -> None:
        had_file = self.mine.file(exercise).exists()
        self.has_grown = self.mine.open(exercise) and had_file
        self.exercise = exercise
        self.opened = stamp(self.mine.file(exercise))
        self.verdict = self.difference = self.question = self.saved = None
        self.note = ""
        self.hints = self.answer = 0
        self.builds.hurry(exercise)
        # What is needed next is built meanwhile.
        self.builds.core(exercise.stage)
        following = self.progress.next_open(self.chosen, exercise)
        if following:
            self.builds.exercise(following)
        if is_at_start(self.course, exercise, self.mine.text(exercise)):
            self.saved = stamp(self.mine.file(exercise))  # nothing to check yet
        self.show()

    def show(self) -> None:
        self.is_reading = self.has_news = False
        lines = self.page()
        if len(lines) > self.terminal.height:
            lines = self.page(is_short=True)
        if self.note:
            lines += ["", *self.terminal.wrap(self.note)]
        self.terminal.show(lines)

    def show_other(self, lines: list[str], keys: str) -> None:
        """Until the next page, or the next save."""
        self.is_reading = True
        self.terminal.show([*self.pages.title(self.exercise), "", *lines,
                            *self.pages.keys(keys)])

    def page(self, is_short: bool = False) -> list[str]:
        pages, exercise, verdict = self.pages, self.exercise, self.verdict
        lines = [*pages.title(exercise), *pages.where(exercise), ""]
        if verdict and verdict.state == "unwritten":
            lines += pages.still_to_write(exercise, verdict)
        if verdict is None or verdict.state == "unwritten":
            reload = ("The function is new in your file: reload the file in "
                      "your editor. " if self.has_grown else "")
            return [*lines, *pages.task(exercise), *pages.keys("hsenlq"),
                    *self.terminal.wrap(f"{reload}Write it in "
                                        f"{pages.file_name(exercise)}, and save.")]
        if self.question:
            return [*lines, *pages.unjudged(exercise, verdict),
                    *pages.question(self.question, self.answer), *pages.keys("snlq")]
        lines += pages.verdict(exercise, verdict, self.difference, is_short)
        if verdict.state == "done":
            return [*lines, "", *pages.done(verdict), *pages.keys("snlq")]
        if verdict.state == "passed":
            return [*lines, "", *pages.passed(), *pages.keys("hsenlq")]
        keys = "hstcenlq" if self.difference else "hsenlq"
        keys += "w" * self.can_watch()
        return [*lines, *pages.keys(keys),
                f"  Checked in {verdict.seconds:.1f} s. Save to try again."]

    def press(self, key: str) -> bool:
        """Does what the key stands for. Returns False to leave the exercise."""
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
            self.show()
        return True

    def hint(self) -> None:
        self.hints = min(self.hints + 1, 3)
        # Below what it is about.
        self.is_reading = True
        self.terminal.write("\n".join(["", *self.pages.hint(
            self.exercise, self.hints, self.verdict), ""]))

    def solution(self) -> None:
        """Asks once, unless the exercise is done."""
        if (self.progress.state(self.exercise) == State.OPEN
                and not self.progress.has_seen(self.exercise)):
            if not self.ask("Show the course's function before yours is done?"):
                self.show()
                return
            self.progress.mark_seen(self.exercise)
        self.show_other(self.pages.solution(self.exercise), "henlq")

    def ask(self, question: str) -> bool:
        self.terminal.write(f"\n  {question} y/n ")
        while True:
            key = self.terminal.key(60)
            if key:
                return key in "yY"

    def timeline(self) -> None:
        if self.difference:
            self.terminal.write("\n" + timeline_page.show(
                self.course.root, self.mine.build, self.exercise,
                self.difference) + "\n")

    def test_code(self) -> None:
        if self.verdict and self.verdict.failed:
            self.show_other(self.pages.test_code(self.verdict.failed), "hstenlq")

    def can_watch(self) -> bool:
        has_failed = self.verdict is not None and self.verdict.state == "failed"
        return (has_failed and self.terminal.is_interactive and self.playground is not None
                and self.playground.runs(self.exercise))

    def watch(self) -> None:
        if self.playground and self.can_watch():
            self.playground.watch(self.builds, self.exercise)
            self.show()

    def edit(self) -> None:
        self.terminal.restore()
        found = editor.edit(self.mine.file(self.exercise),
                            self.mine.line_of(self.exercise))
        self.terminal.resume()
        if not found:
            self.say(f"No editor has started. Open {self.pages.file_name(self.exercise)} in yours: "
                     "each save is checked. To open it with e, set EDITOR to your editor's name.")

    def say(self, text: str) -> None:
        """Below the page."""
        self.terminal.write("\n" + "\n".join(self.terminal.wrap(text)) + "\n")

    def show_list(self) -> None:
        self.is_reading = True
        self.terminal.show([*self.listed(), *self.pages.keys("nq"), "  Space goes back."])

    def restore(self) -> None:
        """The function is not in the file any more."""
        if self.mine.open(self.exercise):
            self.show()
