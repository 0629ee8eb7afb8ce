"""The key w of ./practice: after an exercise's check has failed, the learner can watch the faulty
function do harm in the playground. The scripts (scripts.py) first run unseen, and the key is
offered only if one of them shows harm: a broken guarantee, or a crashed node."""
import contextlib
import pathlib

from learn.playground import building, scripts
from learn.playground.engine import Engine, Report
from learn.playground.screen import Screen
from learn.playground.scripts import Script
from learn.playground.table import Table
from learn.practice.builds import Builds
from learn.practice.course import Exercise
from learn.practice.mine import Mine, stamp
from learn.practice.rendering import wrapped
from learn.practice.terminal import Terminal

# The engine contains these folders of a stage; "replica" exists from stage 3 on.
_FOLDERS = ("raft", "store", "replica")


class Watching:
    """Implements the interface Playground of learn/practice/session.py."""

    def __init__(self, mine: Mine, terminal: Terminal) -> None:
        self._mine = mine
        self._terminal = terminal

    def shows_harm(self, builds: Builds, exercise: Exercise) -> bool:
        return self._script_for(builds, exercise) is not None

    def watch(self, builds: Builds, exercise: Exercise) -> None:
        """Runs the playground until the learner leaves. All functions outside this exercise are the
        course's, so that any failure is due to this exercise."""
        terminal, program = self._terminal, self._program(exercise)
        if not (script := self._script_for(builds, exercise)):
            return
        # Since the search, the program may have been linked for another exercise of the stage.
        building.build(builds, self._mine, terminal, [exercise], program)
        terminal.restore()
        try:
            with (Engine(program, program.with_name("output.txt")) as engine,
                  contextlib.suppress(KeyboardInterrupt)):
                screen = WatchScreen(terminal, engine, script)
                screen.begin(exercise)
                screen.interact()
        finally:
            terminal.resume()

    def _script_for(self, builds: Builds, exercise: Exercise) -> Script | None:
        """Returns a script that shows the harm of the saved function. The first call after a save
        starts the search for one in the background. Until that has succeeded, this returns None."""
        saved = stamp(self._mine.file(exercise))
        search = builds.submit(f"watch {exercise.id} {saved}",
                               lambda: self._search(builds, exercise))
        return search.result() if search.done() and not search.exception() else None

    def _search(self, builds: Builds, exercise: Exercise) -> Script | None:
        course, program = self._mine.course, self._program(exercise)
        known = scripts.to_try(course, exercise)
        if not known or course.path(exercise.stage, exercise.file).parent.name not in _FOLDERS:
            return None
        kits = builds.kits(exercise.stage, "playground")
        building.link(builds.bench, self._mine, kits, [exercise], program)
        return scripts.first_with_harm(program, known)

    def _program(self, exercise: Exercise) -> pathlib.Path:
        return self._mine.build / "watch" / exercise.stage / "playground"


class WatchScreen(Screen):
    """A screen on which Enter runs the script's next line. If the learner types a command that acts
    on the cluster, the rest of the script is dropped."""

    def __init__(self, terminal: Terminal, engine: Engine, script: Script) -> None:
        super().__init__(terminal, engine)
        self._script = script
        self._remaining_lines = list(script.lines)

    def begin(self, exercise: Exercise) -> None:
        terminal = self._terminal
        self._engine.run(scripts.JUDGE)
        terminal.show([terminal.paint("bold", f"Playground · {self._script.title}"), *terminal.wrap(
            f"These simulated nodes run your {exercise.id} as you have saved it. All other "
            f"functions are the course's. {self._script.text}"), ""])
        self.handle_line("")

    def handle_line(self, line: str) -> None:
        is_scripted = not line and bool(self._remaining_lines)
        reports = self._engine.run(self._remaining_lines.pop(0) if is_scripted else line)
        if is_scripted:
            has_left_script = bool(reports[-1]["mistake"])  # For example, its node has crashed.
        else:
            has_left_script = any(_is_move(report) for report in reports)
        if has_left_script:
            self._remaining_lines.clear()
        self._show_reports(reports)

    def _below(self, table: Table) -> list[str]:
        """Returns the lines below the table of the nodes."""
        terminal = self._terminal
        lines = [*table.snapshots(), *table.sessions(), *table.legend(), ""]
        if harm := scripts.harm_in(table.cluster, self._verdict):
            lines += [terminal.paint("red", line) for line in wrapped(harm, terminal, "  ✗ ")]
        if self._remaining_lines:
            return lines + wrapped(f"Enter runs `{self._remaining_lines[0]}`. Or type a command "
                                   "of your own, or quit.", terminal, "  ")
        return lines + terminal.wrap("The cluster is yours. Type help, undo, or quit to go back "
                                     "to the exercise.")


def _is_move(report: Report) -> bool:
    """Whether the report's command has acted on the cluster."""
    return not report["mistake"] and report["command"].split()[0] not in ("help", "show")
