"""A step of the path without a file to write: it says what to do, and Enter starts it."""
import os
import pathlib
import signal
import subprocess
import tempfile
from collections.abc import Callable

from learn.path.steps import Step, duration
from learn.practice.progress import Progress
from learn.practice.terminal import LEAVING, Terminal

TASKS = {
    "cluster": "Raft is a consensus algorithm: it replicates data, and keeps working when some machines fail. "
               "See that first, in five real processes. The first build takes a few minutes. Then open the "
               'address in the last line, choose "Scenes", and play "The leader dies". After that scene, '
               "Ctrl-C leads back here.",
    "level": "In a level, you are the network and the clock of a cluster, and try to break it. Enter starts it "
             "in your browser, and counts your wins. When the page says that you are through, Ctrl-C leads back here.",
    "mission": "In a mission, you command a simulated cluster that runs your functions, until you reach a goal.",
    "quiz": "Five questions on logs that the course's core has made up, so they are new each time. It also "
            "judges your answers, and says why. A wrong answer costs nothing.",
    "experiment": "Predict what this mistake does to a real cluster, and then watch it.",
    "finale": "Real servers run your elections, your snapshots and your membership changes, while nodes crash and "
              "the network splits. Then your checker of hunt 9 judges all that the clients saw. The course's code "
              "stands in for whatever you have skipped, but the finale is done only when the exercises of "
              "chapters 6 to 8 are.",
    "project": "You are ready for a program of your own, in any language. No later step needs it. "
               "This is how its page begins:",
    "read": "To try this page's commands, use another terminal.",
}


class Card:
    """For one step, or for levels in a row. Commands run in `root`. Of a page, it is only the heading."""

    def __init__(self, root: pathlib.Path, terminal: Terminal, progress: Progress, steps: list[Step]) -> None:
        self.root = root
        self.progress = progress
        self.terminal = terminal
        self.steps = steps
        self.step = steps[0]
        # A project's command is for the learner to complete.
        self.command = [] if self.step.page else [
            *self.step.command.split(), *(one.command.split()[-1] for one in steps[1:])]

    def lines(self) -> list[str]:
        step, stretch = self.step, self.step.stretch
        where = (f"Run   {' '.join(self.command)}" if self.command else
                 f"Read  {step.page}" + (f", lines {stretch.start + 1} to {stretch.end}" if stretch else ""))
        ideas = "; ".join(dict.fromkeys(one.idea for one in self.steps))
        opening = [*self.terminal.wrap(step.opening), ""] if step.opening else []
        return [*(self.terminal.paint("bold", str(one)) for one in self.steps),
                f"     {ideas}, about {duration(sum(one.minutes for one in self.steps))}", "",
                *(self.terminal.paint("green", line) for line in opening),
                f"  {where}", *[f"  Try   {step.command}"] * (step.kind == "project"),
                *([] if stretch and stretch.is_lesson else ["", *self.terminal.wrap(TASKS[step.kind])])]

    def run(self, nearby: Callable[[], list[str]]) -> str:
        """Until a key of LEAVING, which it returns. `l` shows `nearby()`."""
        keys = ["", "  Enter runs it   n next   b back   l list   q quit"]
        key = " "
        while key not in LEAVING:
            if key == "\n":
                self._start()
                if self.step.kind not in ("level", "finale"):  # These must be won.
                    self.progress.tick(self.step.id)
                # Below what the command has said: that may be an error.
                self.terminal.write(f"\n\n{self._score()}  n next   Enter again   q quit\n")
            elif key == "l":
                self.terminal.show([*nearby(), "  Space goes back."])
            elif key == " " or self.terminal.has_changed:
                self.terminal.show(self.lines() + keys)
            self.terminal.has_changed = False
            key = self.terminal.key(0.2)
        return key

    def _score(self) -> str:
        return "".join(f"  {one}: {'won' if self.progress.is_ticked(one.id) else 'not won yet'}\n"
                       for one in self.steps if one.kind == "level")

    def _run_command(self) -> None:
        """A level is done when its page reports a win: see learn/levels/serve.py."""
        shared = self.progress.mine.build  # The levels' container would not see our /tmp.
        with tempfile.NamedTemporaryFile("r", encoding="ascii", dir=shared) as won:
            try:
                subprocess.Popen(self.command, cwd=self.root, env=os.environ | {"LEVELS_WON": won.name}).wait()
            finally:
                for number in set(won.read().split()):
                    self.progress.tick(f"level-{number}")

    def _start(self) -> None:
        self.terminal.restore()
        before = signal.signal(signal.SIGINT, lambda *_: None)  # Ctrl-C is for the command.
        try:
            self._run_command()
        finally:
            signal.signal(signal.SIGINT, before)
            self.terminal.resume()
