"""The card of a step: a screen that says what to do, and runs the step's command on Enter.

Steps such as levels and experiments run as separate programs, and have only a card. A step of
reading uses the card as its heading. table.py explains the kinds of steps.
"""
import os
import pathlib
import signal
import subprocess
import tempfile
from collections.abc import Callable

from learn.path.steps import Step, duration
from learn.practice import breaking
from learn.practice.progress import Progress
from learn.practice.terminal import LEAVING, Terminal

# The card's text for each kind of step.
TASKS = {
    "cluster": "Kill the leader of a simulated cluster, and see that its data survives.",
    "level": "In a level, you are the network and the clock of a cluster, and try to break it. "
             "Enter starts it in your browser, and counts your wins. When the page says that you "
             "are through, Ctrl-C leads back here. If you have no browser, press n: no later step "
             "needs a level.",
    "mission": "In a mission, you command a simulated cluster that runs your functions, until you "
               "reach a goal.",
    "quiz": "Five questions on logs that the course's core has made up, so they are new each "
            "time. It also judges your answers, and says why. A wrong answer costs nothing.",
    "experiment": "Predict what this mistake does to a real cluster, and then watch it.",
    "finale": "Real servers run your elections, your snapshots and your membership changes, while "
              "nodes crash and the network splits. Then your checker of hunt 9 judges all that "
              "the clients saw. The course's code stands in for whatever you have skipped, but "
              "the finale is done only when the exercises of chapters 6 to 8 are.",
    "project": "You are ready for a program of your own, in any language. No later step needs it. "
               "This is how its page begins:",
    "read": "To try this page's commands, use another terminal.",
}


class Card:
    """The card of one step, or of consecutive levels. Its command runs in `root`."""

    def __init__(self, root: pathlib.Path, terminal: Terminal, progress: Progress,
                 steps: list[Step]) -> None:
        self.root = root
        self.progress = progress
        self.terminal = terminal
        self.steps = steps
        self.step = steps[0]
        # A step with a page runs nothing: a reading has no command, and a project's command has a
        # placeholder for the learner's program. For several levels, the further levels' numbers
        # are appended to the first one's command.
        self.command = [] if self.step.page else [
            *self.step.command.split(), *(one.command.split()[-1] for one in steps[1:])]

    def lines(self) -> list[str]:
        """Returns the card's text."""
        terminal, step, stretch = self.terminal, self.step, self.step.stretch
        ideas = "; ".join(dict.fromkeys(one.idea for one in self.steps))
        minutes = sum(one.minutes for one in self.steps)
        lines = [terminal.paint("bold", str(one)) for one in self.steps]
        lines += [f"     {ideas}, about {duration(minutes)}", ""]
        if step.opening:
            lines += [terminal.paint("green", line) for line in [*terminal.wrap(step.opening), ""]]
        if stretch and stretch.is_lesson and terminal.is_interactive:
            return lines[:-1]  # The text follows, and begins with an empty line of its own.
        if self.command:
            lines.append(f"  Run   {' '.join(self.command)}")
        elif stretch:
            lines.append(f"  Read  {step.page}, lines {stretch.start + 1} to {stretch.end}")
        else:
            lines.append(f"  Read  {step.page}")
        if step.kind == "project":
            lines.append(f"  Try   {step.command}")
        if not (stretch and stretch.is_lesson):
            lines += ["", *terminal.wrap(TASKS[step.kind])]
        return lines

    def run(self, nearby: Callable[[], list[str]]) -> str:
        """Shows the card until the learner presses a key of LEAVING, and returns that key. The key
        l shows the lines of `nearby()`, a list of the steps around this one."""
        keys = ["", "  Enter runs it   n next   b back   l list   q quit"]
        key = " "
        while key not in LEAVING:
            if key == "\n":
                # A command that fails or is interrupted may not have reached its explanation.
                # A level and the finale must also be won.
                if self._start() == 0 and self.step.kind not in ("level", "finale"):
                    self.progress.mark_step_done(self.step.id)
                # Don't clear the screen, because the command may have printed an error.
                self.terminal.write(f"\n\n{self._score()}  n next   Enter again   q quit\n")
            elif key == "l":
                self.terminal.show([*nearby(), "  Space goes back."])
            elif key == " " or self.terminal.has_changed:
                self.terminal.show(self.lines() + keys)
            self.terminal.has_changed = False
            self.terminal.status(f"  {self.terminal.alert()}".rstrip())
            key = self.terminal.key(0.2, (*LEAVING, "\n", "l", " "))
        return key

    def _score(self) -> str:
        """Returns a line for each level, which says whether it is won. Any other step gets a line
        only if it stays open."""
        if self.step.kind != "level":
            return "" if self.progress.is_step_done(self.step.id) else "  The step stays open.\n"
        return "".join(
            f"  {one}: {'won' if self.progress.is_step_done(one.id) else 'not won yet'}\n"
            for one in self.steps)

    def _run_command(self) -> int:
        """Runs the command, and returns its exit status. However it ends, the levels that were won
        are done, and so is an experiment that was explained. learn/levels/serve.py writes the
        levels' numbers into the file that LEVELS_WON names."""
        # The files are in mine/, because the levels may run in a container, which can't see /tmp.
        shared = self.progress.mine.build
        with (tempfile.NamedTemporaryFile("r", encoding="ascii", dir=shared) as won,
              tempfile.NamedTemporaryFile("r", encoding="ascii", dir=shared) as explained):
            files = {"LEVELS_WON": won.name, breaking.EXPLAINED: explained.name}
            try:
                return subprocess.Popen(self.command, cwd=self.root, env=os.environ | files).wait()
            finally:
                for number in set(won.read().split()):
                    self.progress.mark_step_done(f"level-{number}")
                if explained.read():
                    self.progress.mark_step_done(self.step.id)

    def _start(self) -> int:
        """Lends the terminal to the command, and returns its exit status."""
        self.terminal.status("")
        self.terminal.restore()  # The command gets the terminal's original settings.
        # Ignore Ctrl-C here: it is meant for the command.
        previous_handler = signal.signal(signal.SIGINT, lambda *_: None)
        try:
            return self._run_command()
        finally:
            signal.signal(signal.SIGINT, previous_handler)
            self.terminal.resume()
