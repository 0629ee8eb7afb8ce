#!/usr/bin/env python3
"""You write Raft, one function at a time. Each save is checked.

  ./practice                 continues where you stopped
  ./practice evening         the twelve exercises of a first evening
  ./practice list            all exercises, and which are done
  ./practice 6.4             one exercise
  ./practice 3.all           all functions of a file
  ./practice again [6.4]     starts one over; by default one whose solution you saw
  ./practice hunt [1]        you write the tests: see ./practice hunt --help
  ./practice play 6 [...]    starts stage 6 with your functions in it
  ./practice break [NAME]    shows what one mistake does to a real cluster
  ./practice verify [...]    checks many: see ./practice verify --help
  ./practice --node COMMAND  tests a node in any language: see docs/own_node.md
  ./practice server COMMAND  tests a server (likewise: client, relay): see docs/own_network.md

Your solutions are in mine/, your own git repository. No command of the
course changes or deletes it.
"""
import contextlib
import io
import os
import pathlib
import signal
import sys

signal.signal(signal.SIGINT, signal.SIG_DFL)  # until main() can handle Ctrl-C

from learn import processes
from learn.hunts import hunts
from learn.practice import breaking, play, verify
from learn.practice.course import Course, Exercise, Failure
from learn.practice.mine import Mine, write_atomically
from learn.practice.pages import Pages
from learn.practice.progress import Progress, State
from learn.practice.session import Session
from learn.practice.terminal import Terminal

_LAST = "last.txt"  # in mine/.build: where the learner stopped


class Practice:
    """The course is in `tree`, and mine/ in `home`: that is the same directory,
    unless Bazel works in links to the course, or the course is read-only. The user
    stands in `directory`."""

    def __init__(self, tree: pathlib.Path, home: pathlib.Path,
                 directory: pathlib.Path) -> None:
        # Names of files begin there. Of what isn't in the course, all is shown.
        self.home = home if (home / "practice").exists() else directory
        self.directory = directory
        self.course = Course(tree)
        self.mine = Mine(home / "mine", self.course)
        self.mine.prepare()
        self.progress = Progress(self.mine)
        self.last = self.mine.build / _LAST

    def run(self, words: list[str]) -> int:
        """Returns the exit status."""
        what, rest = (words or [""])[0], words[1:]
        if what == "verify":
            return verify.verify(self.course, self.mine, rest, self.directory)
        if what == "hunt":
            return hunts.main(self.mine, rest, self.home)
        if what == "play":
            return play.play(self.course, self.mine, rest, self.directory)
        if what == "break":
            return breaking.run(self.course, self.mine.build, rest, self.directory)
        if len(rest) > (what == "again"):
            raise Failure(f"one exercise at a time, not {' '.join(words)}")
        if what == "list":
            return self.show(self.pages(self.course.exercises).all_exercises()[1:]
                             + hunts.listed(self.mine, Terminal()))
        if what == "again":
            return self.practise("all", self.again(rest))
        if not what:
            return self.practise(*self.where_it_stopped())
        chosen = self.course.pick(what)
        if len(chosen) > 1:
            following = self.progress.next_open(chosen)
            if following:
                return self.practise(what, following)
            return self.show(self.pages(chosen).end(chosen[-1], self.course))
        return self.practise("all", chosen[0])

    def show(self, lines: list[str]) -> int:
        Terminal().write("\n".join(lines) + "\n")
        return 0

    def pages(self, chosen: list[Exercise]) -> Pages:
        return Pages(self.course, self.mine, self.progress, Terminal(), self.home, chosen)

    def practise(self, which: str, exercise: Exercise) -> int:
        """Goes through the exercises that `which` stands for, from this one."""
        chosen = self.course.pick(which)
        if exercise not in chosen:  # a whole file
            chosen = [exercise]
        session = Session(self.course, self.mine, Terminal(), self.home, chosen)
        if not session.terminal.is_interactive:
            return 0 if session.check_once(exercise) else 1
        try:
            session.run(exercise)
        finally:
            with contextlib.suppress(OSError):  # a full disk
                write_atomically(self.last, f"{which} {session.exercise.id}\n".encode())
        return 0

    def where_it_stopped(self) -> tuple[str, Exercise]:
        try:
            which, name = self.last.read_text().split()
            exercise, chosen = self.course.get(name), self.course.pick(which)
        except (OSError, ValueError, Failure):  # another course, or none yet
            which, exercise, chosen = "all", None, self.course.exercises
        if exercise and self.progress.state(exercise) == State.OPEN:
            return which, exercise
        following = self.progress.next_open(chosen, exercise)
        if following:
            return which, following
        every = self.course.exercises
        return "all", self.progress.next_open(every, exercise) or every[0]

    def again(self, words: list[str]) -> Exercise:
        """An exercise that is done, as if it were not begun."""
        done = [one for one in self.course.exercises
                if self.progress.state(one) != State.OPEN]
        if words:
            exercise = self.course.get(words[0])
        elif done:
            exercise = min(done, key=lambda one: self.progress.state(one)
                           != State.DONE_AFTER_SOLUTION)
        else:
            raise Failure("no exercise is done yet")
        self.mine.start_over(exercise)
        self.progress.forget(exercise)
        return exercise


def main(words: list[str]) -> int:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="replace")
    if words and words[0] in ("-h", "--help", "help"):
        print(__doc__.strip())
        return 0
    # The wrapper knows these. By hand, all are here.
    tree, home, directory = (
        pathlib.Path(os.environ.get(f"PRACTICE_{name}") or os.getcwd()).resolve()
        for name in ("TREE", "HOME", "DIRECTORY"))
    try:
        signal.signal(signal.SIGINT, signal.default_int_handler)
        processes.exit_on_signals()
        return Practice(tree, home, directory).run(words)
    except Failure as failure:
        print(f"practice: {failure}", file=sys.stderr)
    except OSError as error:
        print(f"practice: {error.filename or ''}: {error.strerror}",
              file=sys.stderr)
    except KeyboardInterrupt:
        return 130
    except SystemExit as end:  # by a signal, or argparse
        return int(end.code or 0)
    return 1


if __name__ == "__main__":
    exit_status = main(sys.argv[1:])
    with contextlib.suppress(OSError):
        sys.stdout.flush()
    os._exit(exit_status)  # Nobody waits for what is still being built.
