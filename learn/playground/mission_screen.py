"""Shows a mission in a terminal: the playground's screen, with the goal and verdict below it."""
from collections.abc import Callable

from learn.playground import transcript
from learn.playground.engine import Engine
from learn.playground.missions import Mission
from learn.playground.screen import Screen
from learn.playground.table import Table
from learn.practice.course import Failure
from learn.practice.rendering import wrapped
from learn.practice.terminal import Terminal


class MissionScreen(Screen):
    """Calls `on_win` at each win. interact() returns "q" for quit. If the mission is a step of the
    course's path (`is_on_path`), it may also return "n" for next, or "b" for back."""

    def __init__(self, terminal: Terminal, engine: Engine, mission: Mission,
                 on_win: Callable[[], None], is_on_path: bool) -> None:
        super().__init__(terminal, engine)
        self._mission = mission
        self._on_win = on_win
        self._hints_shown = 0
        self._handlers = {"hint": self._hint, "h": self._hint, "task": self._task,
                          "solution": self._solution, "again": self._start_over}
        self._own_words = self._handlers.keys()
        self._extra_commands = ["hint", "undo", "again", "task", "solution", "help", "quit"]
        if is_on_path:
            self._exit_words = self._exit_words | {"next": "n", "n": "n", "back": "b", "b": "b"}
            self._extra_commands = [*self._extra_commands[:-1], "next", "back", "quit"]

    def begin(self, functions_phrase: str) -> None:
        """Sets the mission up, and shows its task. `functions_phrase` names the learner's functions
        in the engine: "your 6.4, 6.5"."""
        for line in self._mission.opening:
            report = self._engine.run(line)[-1]
            if report["mistake"]:
                raise Failure(f"the mission can't be set up with {functions_phrase}: "
                              f"{report['mistake']}")
        self._cluster, self._verdict = report["cluster"], report["verdict"]
        terminal = self._terminal
        terminal.show([terminal.paint("bold", f"Mission · {self._mission.title}"),
                       *(terminal.paint("dim", line) for line in terminal.wrap(
                           f"Simulated nodes of stage {self._mission.stage}, "
                           f"with {functions_phrase}."))])
        self._draw(self._prose(self._mission.task), self._table_lines())

    def handle_line(self, line: str) -> None:
        if handler := self._handlers.get(line.lower()):
            printed = [self._terminal.paint("blue", transcript.PROMPT + line), *handler()]
            self._draw(printed, self._table_lines())
            return
        reports = self._engine.run(line)
        if reports and reports[-1]["verdict"]["state"] == "won":
            self._on_win()
            # Only the winning move's verdict has a text, and more commands may follow in the line.
            wins = [report["verdict"] for report in reports
                    if report["verdict"]["state"] == "won"]
            reports[-1]["verdict"] = wins[0]
        self._show_reports(reports)

    def _hint(self) -> list[str]:
        """Returns the next hint. After the last hint, the first comes again."""
        hints = self._mission.hints
        at = self._hints_shown % len(hints)
        self._hints_shown += 1
        return self._prose(hints[at], f"    Hint {at + 1} of {len(hints)}: ")

    def _task(self) -> list[str]:
        return self._prose(self._mission.task, "    ")

    def _solution(self) -> list[str]:
        """Breaks the lines only between commands, so that the learner can paste them."""
        rows: list[str] = []
        for command in self._mission.solution:
            if rows and len(f"    `{rows[-1]}; {command}`") < self._terminal.width:
                rows[-1] += f"; {command}"
            else:
                rows.append(command)
        return self._prose("\n\n".join(["From the start:", *(f"`{row}`" for row in rows)]), "    ")

    def _start_over(self) -> list[str]:
        # "undo" is rejected once nothing is left to undo.
        while not (report := self._engine.run("undo")[-1])["mistake"]:
            pass
        self._cluster, self._verdict = report["cluster"], report["verdict"]
        return ["    The cluster is as it was at the start."]

    def _below(self, table: Table) -> list[str]:
        """Returns the lines below the table of the nodes."""
        has_lesson = self._verdict["state"] == "won" and self._verdict["text"]
        # The window has no room for both the lesson and the legend.
        legend = [] if has_lesson else table.legend()
        # Show snapshots only if the mission is about them, because they take room.
        snapshots = table.snapshots() if "`snapshot`" in self._mission.rules else []
        return [*snapshots, *table.sessions(), *legend, "", *self._status(),
                self._extra_commands_line()]

    def _below_help(self) -> list[str]:
        # After a win, all commands are permitted, and their list fills the window.
        if self._verdict["state"] == "won":
            return []
        return ["", *self._status(), self._extra_commands_line()]

    def _status(self) -> list[str]:
        mission, state, text = self._mission, self._verdict["state"], self._verdict["text"]
        if state == "won" and not text:
            return self._coloured("green", "You have won. The cluster is yours.", "  ✓ ")
        if state == "won":
            return [*self._coloured("green", f"You have won. {text}", "  ✓ "),
                    *self._prose(mission.lesson, "    ")]
        goal = self._prose(mission.goal, "  Goal   ")
        if state == "lost":
            return goal + self._coloured("red", f"{text} Type undo, or again.", "  Lost:  ")
        return [*goal, *self._prose(mission.rules, "  Rules  "),
                *self._coloured("yellow", text, "  Now    ")]

    def _extra_commands_line(self) -> str:
        return self._terminal.paint("dim", f"  Also: {' '.join(self._extra_commands)}")

    def _coloured(self, colour: str, text: str, mark: str) -> list[str]:
        return [self._terminal.paint(colour, line) for line in self._prose(text, mark)]

    def _prose(self, text: str, mark: str = "  ") -> list[str]:
        return [line for paragraph in text.split("\n\n")
                for line in wrapped(paragraph, self._terminal, mark)]
