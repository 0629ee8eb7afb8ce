#!/usr/bin/env python3
"""Takes you along the course's path: levels, chapters, exercises and hunts.

  ./practice                 the next step; n leads to the one after it
  ./practice list [NAME]     the steps of your chapter, of another one, or all
  ./practice networks        only one subject: raft, networks or testing
  ./practice all             back to your place on the whole path
  ./practice chapter-3       the first open step of a chapter
  ./practice 3               only the exercises of a stage, without its lessons
  ./practice 6.4             one step, by its name in the list. Each save is checked
  ./practice 3.all           all functions of a file
  ./practice again [6.4]     starts one over; by default one whose solution you saw
  ./practice hunt [1]        you write the tests: see ./practice hunt --help
  ./practice play 6 [...]    starts stage 6 with your functions in it
  ./practice play finale     the last step: see ./practice play finale --help
  ./practice playground 6    a simulated cluster of stage 6: you kill, cut and nominate
  ./practice mission [NAME]  such a cluster, with a goal to reach
  ./practice break [NAME]    shows what one mistake does to a real cluster
  ./practice import FILE     brings your progress and solutions from the web site
  ./practice verify [...]    checks many: see ./practice verify --help
  ./practice --node COMMAND  tests a node in any language: see docs/own_node.md
  ./practice server COMMAND  tests a server (likewise: client, relay): see docs/own_network.md

Your solutions are in mine/, your own git repository. A `git pull` of the
course leaves it alone. Outside a terminal, ./practice gives one verdict on the
next exercise, and exits with 0 if that is done.
"""
import contextlib
import functools
import io
import os
import pathlib
import re
import signal
import sys

signal.signal(signal.SIGINT, signal.SIG_DFL)  # until main() can handle Ctrl-C

from learn import processes
from learn.hunts import hunts, ladder
from learn.path import finale, importing, mission, returning, steps
from learn.path.steps import Step
from learn.path.table import NETWORKS, SUBJECTS, TESTING, WHOLE_COURSE
from learn.path.walk import Walk
from learn.playground import playground
from learn.practice import breaking, migrating, play, verify
from learn.practice.course import Course, Exercise, Failure
from learn.practice.mine import Mine, write_atomically
from learn.practice.progress import Progress, State
from learn.practice.terminal import Terminal

_LAST = "last.txt"  # in mine/.build: the selection of steps, and the learner's last Step.stop
_LEFT_AT = "left_at.txt"  # in mine/.build: the stop at which another selection has left the path


class Practice:
    """The subcommands of ./practice.

    The course is in `tree`, and mine/ is in `home`. These are the same directory, unless Bazel
    works in a tree of links to the course, or the course is read-only. `directory` is the user's
    working directory.
    """

    def __init__(self, tree: pathlib.Path, home: pathlib.Path,
                 directory: pathlib.Path) -> None:
        # Paths are shown relative to self.home: the course's directory, if mine/ is in it.
        self.home = home if (home / "practice").exists() else directory
        self.directory = directory
        self.course = Course(tree)
        self.mine = Mine(home / "mine", self.course)
        self.mine.prepare()
        migrating.migrate(self.mine, self.course.exercises + self.course.whole_files)
        migrating.migrate(ladder.Work(self.mine), [hunt.exercise for hunt in ladder.HUNTS])
        self.progress = Progress(self.mine)
        self.last = self.mine.build / _LAST
        self.terminal = Terminal()

    @functools.cached_property
    def route(self) -> list[Step]:
        return steps.load(self.course)

    @functools.cached_property
    def path(self) -> list[Step]:
        return steps.without_repeats(self.route)

    def run(self, words: list[str]) -> int:
        """Runs the subcommand that `words` name, and returns the exit status."""
        command, rest = (words or [""])[0], words[1:]
        if command == "verify":
            return verify.verify(self.course, self.mine, rest, self.directory)
        if command == "hunt":
            return self.hunt(rest)
        if command == "play" and rest[:1] == [finale.STEP]:
            return finale.main(self.mine, self.terminal, rest[1:])
        if command == "play":
            return play.play(self.course, self.mine, rest, self.directory)
        if command == "playground":
            return playground.main(self.mine, self.terminal, rest)
        if command == "mission":
            return mission.main(self.mine, self.terminal, rest)
        if command == "break":
            return breaking.run(self.course, self.mine.build, rest, self.directory)
        if command == "import":
            return self.import_file(rest)
        joined = "-".join(words).lower()  # "Chapter 3" is chapter-3, and "level 2" is level-2.
        if stop := self.entrance_of(joined):
            return self.start_walk("all", stop)
        if self.name_of(joined):
            command, rest = joined, []
        if command == "list":
            return self.show(self.listed("-".join(rest).lower()) + self.mine.refusals())
        arguments_max = 1 if command == "again" else 0
        if len(rest) > arguments_max:
            raise Failure(f"one exercise at a time, not {' '.join(words)}")
        if command == "again":
            command = self.again(rest).id
        if not command:
            return self.start_walk(*self.resume_point(_saved(self.last)))
        if name := self.name_of(command):
            return self.start_walk("all", self.stop_of(name))
        if joined == "all" and self.terminal.is_interactive:
            return self.start_walk(*self.resume_point(f"all {self.place_on_path()}"))
        if re.match(r"[a-z]+-", command.lower()):  # It is no range of exercises, such as 3.1-3.4.
            raise Failure(f"there is no chapter or step {command}; "
                          "`./practice list all` shows the names")
        return self.start_walk(command.lower())

    def listed(self, name: str) -> list[str]:
        """Returns the output of ./practice list. `name` is a chapter, "all", or "" for the current
        chapter."""
        chapters = {one.chapter for one in self.route} - {""}
        if name == "all" or not (name or chapters):  # An early stage's tag has no chapters.
            return self.walk(self.path).listed()
        if name and name not in chapters:
            raise Failure(f"there is no chapter {name}; `./practice list all` shows the names")
        return self.walk(self.route).listed_chapter(name or self.current_chapter())

    def current_chapter(self) -> str:
        """Returns the chapter in which the learner was last, or else that of the first open
        step."""
        which, _, stop = _saved(self.last).partition(" ")
        stop = self.name_of(stop) or stop
        last = next((one for one in self.route if one.stop == stop), None)
        if last and which in ("all", *SUBJECTS):
            return last.chapter
        # An exercise that was taken by its number belongs to the last chapter that has it.
        having = [one for one in self.route if one.stop in (stop, f"again-{stop}")]
        if having:
            return having[-1].chapter
        if stage := re.match(r"(\d)\.", stop):  # It is off the path.
            return f"chapter-{stage[1]}"
        return (self.walk(self.route).first_open() or self.route[-1]).chapter

    def hunt(self, words: list[str]) -> int:
        """Runs ./practice hunt."""
        is_command = words[1:] or {"record", "-h", "--help", "help"} & set(words)
        if not self.terminal.is_interactive or is_command:
            return hunts.main(self.mine, words, self.home)
        hunt = (ladder.get(words[0]) if words else
                ladder.Work(self.mine).next_open() or ladder.HUNTS[0])
        if not self.name_of(hunt.exercise.id):
            raise Failure(f"hunt {hunt.label} needs {hunt.stage}")
        return self.start_walk("all" if words else TESTING, self.stop_of(hunt.exercise.id),
                               is_remembered=bool(words))

    def import_file(self, words: list[str]) -> int:
        """Runs ./practice import, and continues on the path where the visitor stopped."""
        if len(words) != 1:
            raise Failure("import needs one file, which the web site saves: raft-progress.json")
        saved = importing.read(self.directory / words[0])
        self.show(importing.import_saved(saved, self.mine, self.path))
        if name := self.name_of(saved.next):
            write_atomically(self.last, f"all {name}\n".encode())
        if not self.terminal.is_interactive:
            return 0
        with contextlib.suppress(EOFError):
            input("\nPress Enter to continue. Later, ./practice is enough. ")
        return self.start_walk("all", name)

    def show(self, lines: list[str]) -> int:
        self.terminal.write("\n".join(lines) + "\n")
        return 0

    def name_of(self, word: str) -> str:
        """Returns the id of the step that `word` names or once named, in any letter case, or ""."""
        return next((one.id for one in self.path
                     if word.lower() in (one.id.lower(), *one.formerly)), "")

    def entrance_of(self, chapter: str) -> str:
        """Returns the chapter's first open stop, or its first one if it is done. Returns "" if
        there is no such chapter."""
        own = [one for one in self.route if chapter and one.chapter == chapter]
        return (self.walk(own).first_open() or own[0]).stop if own else ""

    def place_on_path(self) -> str:
        """Returns the learner's last stop on the whole path; "" if none is known."""
        which, _, stop = _saved(self.last).partition(" ")
        return stop if which == "all" else _saved(self.mine.build / _LEFT_AT)

    def remember(self, which: str, stop: str) -> None:
        """Saves where a bare ./practice continues, without losing place_on_path()."""
        with contextlib.suppress(OSError):  # a full disk
            if which != "all":
                write_atomically(self.mine.build / _LEFT_AT, f"{self.place_on_path()}\n".encode())
            write_atomically(self.last, f"{which} {stop}\n".encode())

    def signpost(self, which: str) -> list[str]:
        """For a selection of exercises, returns the lines that lead to the lessons."""
        if which == "all" or which in SUBJECTS:
            return []
        lines = ["./practice all leads back to your place on the path."]
        if any(one.chapter == f"chapter-{which}" for one in self.route):
            lines.insert(0, f"./practice chapter-{which} has the lessons for these exercises.")
        return lines

    def stop_of(self, step_id: str) -> str:
        """Returns the stop at which to open a step. For a learner who is in the chapters, that is
        the step's repeat, if it has one. Then the key n leads on in its chapter."""
        try:
            _, last = self.last.read_text().split()
        except (OSError, ValueError):
            return step_id
        is_in_chapters = any(one.stop == last and one.length == WHOLE_COURSE for one in self.route)
        return next((one.stop for one in self.route
                     if is_in_chapters and one.is_repeat and one.id == step_id), step_id)

    def walk(self, chosen: list[Step]) -> Walk:
        return Walk(self.mine, self.terminal, self.home, chosen)

    def steps_of(self, which: str) -> list[Step]:
        """Returns the steps that `which` selects: "all", a subject, or exercises as for
        Course.pick(). Without a terminal, "all" selects only the exercises."""
        chosen = [one for one in self.route
                  if which == one.subject or (which == "all" and self.terminal.is_interactive)]
        if which == NETWORKS:  # Its repeats would directly follow the steps that they repeat.
            chosen = steps.without_repeats(chosen)
        return chosen or [steps.step_of(one) for one in self.course.pick(which)]

    def start_walk(self, which: str, name: str = "", is_remembered: bool = True) -> int:
        """Leads through steps_of(which), from the stop `name` on, by default from the first open
        step. With `is_remembered`, a bare ./practice continues there. Returns the exit status."""
        chosen, optional = self.steps_of(which), None
        if self.terminal.is_interactive and len(chosen) == 1:
            # A single exercise that is off the path leads back to the path.
            which, name, optional = "all", chosen[0].id, chosen[0]
            chosen = self.route_with(optional)
        walk = Walk(self.mine, self.terminal, self.home, chosen, optional)
        first = next((one for one in walk.steps + self.route if one.stop == name), None)
        first = first or (walk.first_open() if len(walk.steps) > 1 else walk.steps[0])
        if first and not self.terminal.is_interactive:
            return walk.once(first)
        if first:
            walk.session.signpost = signpost = self.signpost(which)
            try:
                if not walk.run(first, returning.welcome_back(self.mine)):
                    return self.show(signpost) if signpost else 0
            finally:
                if is_remembered:
                    self.remember(which, walk.step.stop)
        return self.show(walk.end(is_whole_path=which == "all"))

    def route_with(self, optional: Step) -> list[Step]:
        """Returns the route with an exercise inserted before the first open step of its chapter."""
        walk, page = self.walk(self.route), f"chapter-{optional.id.partition('.')[0]}"
        places = [at for at, one in enumerate(self.route) if one.name == page] or [0]
        at = next((at for at in range(places[0], places[-1])
                   if walk.state(self.route[at]) == State.OPEN), places[-1])
        return [*self.route[:at], optional, *self.route[at:]]

    def resume_point(self, last: str) -> tuple[str, str]:
        """Returns the arguments for start_walk() that continue a session: its selection, and the
        first open step from where it stopped. `last` is a line as in _LAST. Falls back to the whole
        path."""
        try:
            which, name = last.split()
            name = self.name_of(name) or name
            if which == "evening":  # A stored line may have this selection, which no command has.
                which = name.partition(".")[0]  # the exercises of that stage
            if name == self.route[0].id == "cluster" and self.terminal.is_interactive:
                return which, name  # Even if it is done, the choice at its end is still open.
            if name[0].isdigit() and which == "all" and not self.name_of(name):
                which = name  # An exercise off the path, or a whole file.
            elif which in SUBJECTS and not self.terminal.is_interactive:
                which = "all"  # A script wants a verdict on an exercise.
            choices = {which: self.steps_of(which)}
        except (OSError, ValueError, Failure):  # The file is missing, or names nothing known.
            choices, name = {}, ""
        for which, chosen in {**choices, "all": self.steps_of("all")}.items():
            stops = [one.stop for one in chosen]
            # Without a terminal, `chosen` has no repeats, and so a repeat stands for its step.
            step_id = next((one.id for one in self.route if one.stop == name), "")
            # After an exercise that is off the path, continue with its chapter. For exercise 6.4,
            # the chapter's first step is "chapter-6a".
            places = (name, step_id, self.name_of(f"chapter-{name[:1]}a"))
            start = next((stops.index(one) for one in places if one in stops), 0)
            if step := self.walk(chosen).first_open(start):
                return which, step.stop
            if self.terminal.is_interactive:  # The selection is done, so return to the path.
                name = self.place_on_path() or name
        return "all", "" if self.terminal.is_interactive else self.course.exercises[0].id

    def again(self, words: list[str]) -> Exercise:
        """Resets an exercise to its starting code, and returns it. The default is a finished
        exercise, preferably one whose solution the learner has seen."""
        done = [one for one in self.course.exercises
                if self.progress.state(one) != State.OPEN]
        if words:
            exercise = self.course.get(words[0])
        elif done:
            exercise = next((one for one in done
                             if self.progress.state(one) == State.DONE_AFTER_SOLUTION), done[0])
        else:
            raise Failure("no exercise is done yet")
        self.mine.start_over(exercise)
        self.progress.forget(exercise)
        return exercise


def _saved(file: pathlib.Path) -> str:
    """Returns the file's line; "" if it can't be read."""
    try:
        return file.read_text(encoding="utf-8", errors="replace").strip()
    except OSError:
        return ""


def main(words: list[str]) -> int:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="replace")
    if words and words[0] in ("-h", "--help", "help"):
        print(__doc__.strip())
        return 0
    # The script ./practice sets these variables. Without it, each is the working directory.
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
        return 128 + signal.SIGINT
    except SystemExit as end:  # raised by a signal's handler, or by argparse
        return int(end.code or 0)
    return 1


if __name__ == "__main__":
    exit_status = main(sys.argv[1:])
    with contextlib.suppress(OSError):
        sys.stdout.flush()
    # A thread may still be building the next exercise. sys.exit() would wait for it.
    os._exit(exit_status)
