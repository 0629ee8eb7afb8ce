"""You write the tests, and they must find the bugs of broken cores.

  ./practice hunt              the first hunt that is not done; n stays with testing
  ./practice hunt 3            one hunt: A to E, or 1 to 9; in a terminal, each
                               save is judged
  ./practice hunt 3 hint       hints for the hunt
  ./practice hunt 3 hint 2     the first hint for its second bug
  ./practice hunt 3 hint 2 3   the first three hints for that bug
  ./practice hunt 3 solution   the course's tests
  ./practice hunt record [--server HOST:PORT,...]
                               records a running stage, or your own server,
                               for your checker of hunt 9

Your files are in mine/hunts/. Delete one to start over. See docs/hunts.md.
Outside a terminal, a hunt gives one verdict, and exits with 0 if it is done.
"""
import concurrent.futures
import dataclasses
import pathlib
import re
import time

from learn.bzl_tables import course_glob
from learn.hunts import ladder, record, recordings
from learn.hunts.judge import Verdict, judge
from learn.hunts.ladder import HUNTS, NUMBERED, Hunt, Work
from learn.practice import editor, paging
from learn.practice.contracts import relative
from learn.practice.course import Failure
from learn.practice.kits import Bazel, BuildError, Kits, Workbench
from learn.practice.mine import Mine, Source, Stamp, stamp, write_atomically
from learn.practice.progress import State
from learn.practice.terminal import LEAVING, Terminal

_POLL_SECONDS = 0.1
_LOCAL_CLUSTER = ",".join(f"127.0.0.1:{port}" for port in range(7001, 7006))
_RECORDED_KEYS = 300  # how many keys the clients of `record` use
_CHECKER_HUNT = HUNTS[-1]  # hunt 9, whose linearizability checker judges the recordings
_KEYS = ("h hint", "s solution", "e editor", "n next", "b back", "q quit")


def main(mine: Mine, words: list[str], home: pathlib.Path) -> int:
    """Runs the command in `words`, and returns its exit status. File names are printed relative to
    `home`. A hunt is judged only once here: in a terminal, learn/path/walk.py runs the interactive
    Session instead."""
    work, terminal = Work(mine), Terminal()
    if {"-h", "--help", "help"} & set(words):
        terminal.write(__doc__)
        return 0
    is_record = words[:1] == ["record"]
    if is_record:
        hunt = _CHECKER_HUNT
    elif words:
        hunt = ladder.get(words[0])
    else:
        hunt = _first_open(work)
    if hunt.stage not in mine.course.stages:
        raise Failure(f"hunt {hunt.label} needs {hunt.stage}")
    if is_record:
        return _record(work, terminal, words[1:], home)
    match words[1:]:
        case []:
            return Session(work, terminal, home, hunt).judge_once()
        case ["hint"]:
            terminal.write(_wrapped(terminal, hunt.hints))
        case ["hint", number, *count] if number in map(str, range(1, len(hunt.bugs) + 1)):
            terminal.write(_wrapped(terminal, _hints_for(hunt, int(number), " ".join(count))))
        case ["hint", number, *_]:
            raise Failure(f'hunt {hunt.label} has {len(hunt.bugs)} '
                          f'bug{"s" * (len(hunt.bugs) != 1)}, and no bug "{number}"')
        case ["solution"]:
            work.progress.mark_seen(hunt.exercise)
            terminal.write(hunt.solution)
        case _:
            raise Failure(f'"{" ".join(words[1:])}" is no command; see ./practice hunt --help')
    return 0


def _hints_for(hunt: Hunt, bug: int, count: str) -> list[str]:
    """Returns the first `count` hints for bug number `bug`, or only the first hint if `count` is
    empty. They are not all shown at once, because the last hint gives the whole test away."""
    hints = hunt.bugs[bug - 1].hints
    if count not in ("", *map(str, range(1, len(hints) + 1))):
        raise Failure(f'bug {bug} has the hints 1 to {len(hints)}, and no hint "{count}"')
    shown = int(count or 1)
    more = [f"For one more: ./practice hunt {hunt.label} hint {bug} {shown + 1}"]
    return [*hints[:shown], *(more if shown < len(hints) else [])]


def _first_open(work: Work) -> Hunt:
    """Returns the first numbered hunt that is not done. Hunts with a letter are skipped, because
    users' scripts rely on getting a numbered one."""
    return work.next_open(NUMBERED) or NUMBERED[0]


def verdict_on(work: Work, kits: Kits, hunt: Hunt,
               environment: dict[str, str] | None = None) -> Verdict:
    """Judges the learner's file, saves the result as progress, and returns the verdict."""
    file, bench = work.begin(hunt), Workbench(work.course, work.build)
    with bench.locked():
        try:
            text = Source.read(file).text
            recorded = _recordings(work) if hunt is _CHECKER_HUNT else {}
            # The exam is hunt 9's test of the learner's checker. It reads the recordings here.
            exam_input = work.build / "recordings.txt"
            write_atomically(exam_input, recordings.for_the_exam(recorded).encode(errors="replace"))
        except Failure as failure:
            return Verdict(str(failure))
        verdict = judge(bench, kits, hunt, file,
                        {"HUNT_RECORDINGS": str(exam_input), **(environment or {})},
                        work.optional_bugs(hunt, text))
    if verdict.is_done:
        work.progress.mark_done(hunt.exercise, text)
        work.commit(f"Hunt {hunt.label} is done")
    else:
        work.progress.mark_wrong(hunt.exercise, text)
        work.commit(f"Hunt {hunt.label}")
    if not verdict.is_done and (warning := work.course.warning_if_changed(hunt.stage)):
        return dataclasses.replace(verdict, text=f"{verdict.text}\n\n{warning}")
    return verdict


def _recordings(work: Work) -> dict[str, pathlib.Path]:
    """Returns the files of recorded histories by their displayed names: first the course's, then
    the learner's, oldest first."""
    own = sorted(work.recordings.glob("*.txt"), key=lambda path: path.stat().st_mtime)
    return {**{path.stem: path for path in course_glob(ladder.HERE, "recordings/*.txt")},
            **{f"your {path.name}": path for path in own}}


def _record(work: Work, terminal: Terminal, words: list[str], home: pathlib.Path) -> int:
    """Runs `./practice hunt record`: saves a recording, and has the learner's checker judge it."""
    match [part for word in words for part in word.split("=", 1)]:
        case []:
            servers = _LOCAL_CLUSTER
        case ["--server", servers]:
            pass
        case _:
            raise Failure("record takes only --server HOST:PORT,...")
    stage, operations = record.record(list(map(_address, servers.split(","))), _RECORDED_KEYS)
    name = re.sub(r"\W", "_", stage) + time.strftime("-%Y%m%d-%H%M%S.txt")
    write_atomically(work.recordings / name, recordings.text_of(operations).encode())
    shown_path = relative(work.recordings / name, home)
    terminal.write(f"{len(operations)} operations are in {shown_path}\n")
    terminal.can_clear = False  # The verdict must not erase that line.
    return Session(work, terminal, home, _CHECKER_HUNT).judge_once()


def _address(text: str) -> tuple[str, int]:
    found = re.fullmatch(r"\[?(.+?)\]?:([0-9]{1,5})", text.strip())
    if not found or not 0 < int(found[2]) < 1 << 16:
        raise Failure(f'invalid address "{text}": expected HOST:PORT')
    return found[1], int(found[2])


def _wrapped(terminal: Terminal, paragraphs: list[str]) -> str:
    return "\n".join(terminal.wrap("\n\n".join(paragraphs))) + "\n"


class Session:
    """One hunt in the terminal. It polls the learner's file, and judges it after each save."""

    def __init__(self, work: Work, terminal: Terminal, home: pathlib.Path, hunt: Hunt) -> None:
        self.work = work
        self.terminal = terminal
        self.home = home
        self.hunt = hunt
        self.pager = paging.Pager(terminal)
        self.file = work.begin(hunt)
        self.verdict = Verdict(f"You can write. The {hunt.subject}s are being built.")
        self.hints = hunt.hints  # The key h shows these hints one by one.
        self.hints_shown = 0
        self.bazel = Bazel(work.course.root)
        self.progress = ""  # the build's latest progress message
        self.kits: Kits | None = None
        self.judged: Stamp | None = None  # identifies the version of the file that was judged last

    def build(self) -> None:
        try:
            self.kits = self.bazel.build(self.hunt.stage, f"hunt_{self.hunt.name}",
                                         lambda text: setattr(self, "progress", text))
        except BuildError as error:
            self.verdict = Verdict(f"This hunt can't be built:\n{error}")
            self.terminal.has_changed = True

    def judge_once(self) -> int:
        """Builds, judges and prints the verdict. Returns the exit status: 0 if the hunt is done."""
        self.build()
        if not self.kits:
            raise Failure(self.verdict.text)
        self.judge(self.kits)
        page = self.page()
        self.terminal.show([page.title, *page.body, ""])
        if bug := self.verdict.hidden:
            number = f" {self.hunt.bugs.index(bug) + 1}" if self.verdict.found else " [BUG]"
            self.terminal.write(f"  For hints: ./practice hunt {self.hunt.label} hint{number}\n")
        return 0 if self.verdict.is_done else 1

    def run(self) -> str:
        """Runs the hunt until the learner presses a key in LEAVING, and returns that key."""
        self.show()
        built = concurrent.futures.ThreadPoolExecutor(1).submit(self.build)
        try:
            seen = None
            while (key := self.terminal.key(_POLL_SECONDS, (*LEAVING, *"hse \n"))) not in LEAVING:
                self.press(key)
                # An editor saves in several steps, so wait until two polls see the same file.
                before, seen = seen, stamp(self.file)
                if self.kits and seen and seen == before and seen != self.judged:
                    self.judge(self.kits)
                    self.terminal.has_changed = True
                if self.terminal.has_changed:
                    self.terminal.has_changed = False
                    self.show()
                status = "Each save is judged." if built.done() else f"Building: {self.progress}"
                self.terminal.status(f"  {self.terminal.alert() or status}")
            return key
        finally:
            self.bazel.stop()

    def judge(self, kits: Kits) -> None:
        self.terminal.status("  Your tests run.")
        self.judged = stamp(self.file)
        self.verdict = verdict_on(self.work, kits, self.hunt)
        if self.verdict.is_done or self.verdict.found is not None:
            hints = self.current_hints()
            # Keep showing the hints that still apply, but show none for the next bug unasked.
            shown = self.hints[:self.hints_shown]
            self.hints_shown = sum(old == new for old, new in zip(shown, hints))
            self.hints = hints

    def press(self, key: str) -> None:
        if key == "h":
            self.hints_shown = min(self.hints_shown + 1, len(self.hints))
            self.show(paging.LAST)  # The hints follow the verdict.
        elif key == " " or (key == "\n" and not self.pager.turn()):
            self.show()
        elif key == "s":
            self.solution()
        elif key == "e":
            self.terminal.restore()
            has_editor = editor.edit(self.file, 1)
            self.terminal.resume()
            if not has_editor:
                self.verdict = Verdict(
                    f"No editor has started. Open {relative(self.file, self.home)} in yours: each "
                    "save is checked. To open it with e, set EDITOR to your editor's name.")

    def current_hints(self) -> list[str]:
        """Returns the hints for the first bug that is not found. The hunt's general hints come
        before them, but only until the learner has found a bug."""
        bug = self.verdict.hidden
        about_bug = [f"Bug {self.hunt.bugs.index(bug) + 1}: {hint}"
                     for hint in bug.hints] if bug else []
        if self.verdict.found or self.verdict.is_done:
            return about_bug
        return self.hunt.hints + about_bug

    def solution(self) -> None:
        progress, exercise = self.work.progress, self.hunt.exercise
        if progress.state(exercise) == State.OPEN and not progress.has_seen(exercise):
            if not self.terminal.confirm("Show the course's tests before yours are done?"):
                return self.show()
            progress.mark_seen(exercise)
        self.pager.show(paging.Page(self.page().title, ["", *self.hunt.solution.splitlines()],
                                    _KEYS, ["  Space goes back."]))

    def show(self, at: int = 0) -> None:
        """Shows the screen with this index of the hunt's page."""
        page = self.page()
        # The verdict ends with its sum, which must not be hidden on a later screen.
        is_long = len(paging.screens(page, self.terminal)) > 1
        if is_long and self.hunt.bugs and self.verdict.found is not None:
            done = " Done." if self.verdict.is_done else ""
            page = dataclasses.replace(page, foot=[
                f"  Bugs found: {self.verdict.found} of {len(self.hunt.bugs)}.{done}"])
        self.pager.show(page, at)

    def page(self) -> paging.Page:
        terminal, hunt = self.terminal, self.hunt
        hints = [f"Hint: {hint}" for hint in self.hints[:self.hints_shown]]
        return paging.Page(terminal.paint("bold", f"Hunt {hunt.label}: {hunt.title}"),
                           [f"  Your task is in {relative(self.file, self.home)}", "",
                            *terminal.wrap("\n\n".join([self.verdict.text, *hints]))], _KEYS)
