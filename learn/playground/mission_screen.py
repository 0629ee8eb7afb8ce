"""A mission in a terminal: the playground's screen, with the goal and the verdict below it."""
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
    """converse() returns "q", or on the path also "n" or "b". It calls `on_win` at each win."""

    def __init__(self, terminal: Terminal, engine: Engine, mission: Mission,
                 on_win: Callable[[], None], is_on_path: bool) -> None:
        super().__init__(terminal, engine)
        self._mission = mission
        self._on_win = on_win
        self._hints = 0  # that were shown
        self._words = ["hint", "undo", "again", "task", "solution", "help", "quit"]
        if is_on_path:
            self._leaving = self._leaving | {"next": "n", "n": "n", "back": "b", "b": "b"}
            self._words[-1:-1] = ["next", "back"]

    def begin(self, whose: str) -> None:
        """`whose` says which of the learner's functions the engine has."""
        for line in self._mission.opening:
            report = self._engine.run(line)[-1]
            if report["mistake"]:
                raise Failure(f"the mission can't be set up with {whose}: {report['mistake']}")
        self._cluster, self._verdict = report["cluster"], report["verdict"]
        terminal = self._terminal
        terminal.show([terminal.paint("bold", f"Mission · {self._mission.title}"),
                       *(terminal.paint("dim", line) for line in terminal.wrap(
                           f"Simulated nodes of stage {self._mission.stage}, with {whose}."))])
        self._draw(self._prose(self._mission.task), self._standing())

    def obey(self, line: str) -> None:
        answers = {"hint": self._hint, "h": self._hint, "task": self._task,
                   "solution": self._solution, "again": self._again}
        if answer := answers.get(line.lower()):
            told = [self._terminal.paint("blue", transcript.PROMPT + line), *answer()]
            self._draw(told, self._standing())
            return
        reports = self._engine.run(line)
        if reports and reports[-1]["verdict"]["state"] == "won":
            self._on_win()
            # Only the winning move has the words of the win, and the line may go on after it.
            wins = [one["verdict"] for one in reports if one["verdict"]["state"] == "won"]
            reports[-1]["verdict"] = wins[0]
        self._tell(reports)

    def _hint(self) -> list[str]:
        """After the last one, they begin again."""
        hints = self._mission.hints
        at = self._hints % len(hints)
        self._hints += 1
        return self._prose(hints[at], f"    Hint {at + 1} of {len(hints)}: ")

    def _task(self) -> list[str]:
        return self._prose(self._mission.task, "    ")

    def _solution(self) -> list[str]:
        return self._prose(f"From the start: `{'; '.join(self._mission.solution)}`", "    ")

    def _again(self) -> list[str]:
        while not (report := self._engine.run("undo")[-1])["mistake"]:
            pass
        self._cluster, self._verdict = report["cluster"], report["verdict"]
        return ["    The cluster is as it was at the start."]

    def _below(self, table: Table) -> list[str]:
        has_lesson = self._verdict["state"] == "won" and self._verdict["text"]
        legend = [] if has_lesson else table.legend()  # The window has no room for both.
        # Elsewhere they only take room from the story.
        snapshots = table.snapshots() if "`snapshot`" in self._mission.rules else []
        return [*snapshots, *legend, "", *self._status(), self._word_line()]

    def _below_help(self) -> list[str]:
        # After a win, all commands are permitted, and their list fills the window.
        return [] if self._verdict["state"] == "won" else ["", *self._status(), self._word_line()]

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

    def _word_line(self) -> str:
        return self._terminal.paint("dim", f"  Also: {' '.join(self._words)}")

    def _coloured(self, colour: str, text: str, mark: str) -> list[str]:
        return [self._terminal.paint(colour, line) for line in self._prose(text, mark)]

    def _prose(self, text: str, mark: str = "  ") -> list[str]:
        return [line for paragraph in text.split("\n\n")
                for line in wrapped(paragraph, self._terminal, mark)]
