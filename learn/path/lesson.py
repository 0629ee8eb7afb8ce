"""Shows a step of reading in the terminal, one screenful at a time.

At each of the text's questions (predictions.py), the learner predicts an outcome. Then the
question's commands run, and show the answer.
"""
import concurrent.futures
import contextlib
import functools
import os
import pathlib
import re
import shutil
import signal
import subprocess
import textwrap
from collections.abc import Callable

from learn import markdown
from learn.path import commands, lesson_text, reading, runs, sources
from learn.path.predictions import SHELL, Prediction
from learn.path.scroll import Scroll, StepLeft
from learn.path.steps import Step
from learn.playground import transcript
from learn.playground.engine import Engine
from learn.playground.screen import Screen
from learn.playground.table import Table
from learn.practice import rendering, timeline_page
from learn.practice.builds import Builds
from learn.practice.course import Failure
from learn.practice.kits import BuildError
from learn.practice.progress import Progress
from learn.practice.rendering import Block
from learn.practice.terminal import LEAVING, Terminal

PUT_OFF = "g"  # the key that postpones an optional detour on networking
_TAKE_OVER, _SHOW_SET_UP = "t take over", "s set-up"  # the keys that belong to one question's run
_POLL_SECONDS = 0.05
# The commands that load the chapters' shell functions, and clean up. Only the key s shows them.
_SET_UP = re.compile(rf"source {SHELL} .*|finish")
_Programs = concurrent.futures.Future[list[pathlib.Path]]


def prepare(builds: Builds, step: Step, work: pathlib.Path) -> list[_Programs]:
    """Queues the builds of the programs for each of the step's questions, in the directory `work`.
    Returns a future for each question. A second call returns the same futures."""
    found = []
    for one in step.stretch.predictions if step.stretch else ():
        name = f"{step.id}-{one.start}"
        found.append(builds.submit(name, functools.partial(
            runs.build, builds.bench, builds.kits, one, work / name)))
    return found


class Lesson:
    """One step of reading. `work` is as for prepare(). The key l shows the lines of `nearby()`."""

    def __init__(self, terminal: Terminal, progress: Progress, builds: Builds, step: Step,
                 work: pathlib.Path, nearby: Callable[[], list[str]]) -> None:
        self.terminal = terminal
        self.progress = progress
        self.builds = builds
        self.step = step
        self.work = work
        self.root = builds.course.root
        self.folder = (self.root / step.page).parent
        self.predictions = step.stretch.predictions if step.stretch else ()
        self.unanswered = set(range(len(self.predictions)))  # the indexes of questions
        self.passages = lesson_text.passages_of(step, self.root)
        text = "\n".join(self.passages)
        self.scroll = Scroll(terminal, step.page, self._view)
        self.scroll.actions["l list"] = lambda: self.scroll.say(nearby())
        if pictures := [(self.folder / file).resolve().as_uri()
                        for block in markdown.parse(text) for file in markdown.pictures(block)]:
            self.scroll.actions["p pictures"] = lambda: self._open(pictures)
        if paper := reading.PAPER.search(text):
            addresses = [target for target in markdown.links(markdown.parse(paper[0])[0])
                         if target.startswith("http")]
            self.scroll.actions["o open the paper"] = lambda: self._open(addresses)

    def offer_to_put_off(self) -> None:
        """Adds the key PUT_OFF to the prompts."""
        def leave() -> None:
            raise StepLeft(PUT_OFF)

        self.scroll.actions[f"{PUT_OFF} go on with Raft"] = leave

    def run(self, heading: list[str]) -> str:
        """Shows the step until the learner presses PUT_OFF or a key of LEAVING, and returns that
        key.

        A step stays open until its questions are answered, rightly or not. Then it is done when the
        learner leaves it with n, or has been shown the explanation after its last question.
        """
        try:
            while True:
                self.scroll.begin(heading)
                self._show_text_and_questions()
                if self.predictions and not self.unanswered:
                    self.progress.mark_step_done(self.step.id)
                self.scroll.wait_at_end()
        except StepLeft as left:
            key: str = left.args[0]
        if key == "n" and not self.unanswered:
            self.progress.mark_step_done(self.step.id)
        return key

    def _show_text_and_questions(self) -> None:
        """Shows the whole text, and asks each question at its place."""
        for number, prediction in enumerate(self.predictions):
            if number > 0:
                self.scroll.turn()
            # The text before a question may already show that question's cluster.
            for label in _TAKE_OVER, _SHOW_SET_UP:
                self.scroll.actions.pop(label, None)
            self.scroll.show([*self._blocks(self.passages[number]), self._question(prediction)])
            self._ask(prediction, number)
            self.scroll.end_screen()  # The answer stays visible until the next key.
        self.scroll.show(self._blocks(self.passages[-1]))

    def _blocks(self, text: str) -> list[Block]:
        return list(rendering.blocks(text, self.terminal, self.folder))

    def _show(self, lines: list[str]) -> None:
        self.scroll.show([Block(lines)])

    def _question(self, prediction: Prediction) -> Block:
        """Returns the question together with its options."""
        lines = [line for one in rendering.paragraphs(prediction.question, self.terminal,
                                                      self.folder) for line in [*one, ""]]
        for option, text in enumerate(prediction.options, 1):
            lines += rendering.wrapped(text, self.terminal, f"  {option}  ")
        return Block(lines)

    def _ask(self, prediction: Prediction, number: int) -> None:
        """Waits for the learner's prediction, runs the question, and explains the answer. If the
        run fails, the question stays unanswered."""
        terminal = self.terminal
        count, answer = len(prediction.options), prediction.answer
        chosen = int(self.scroll.wait(f"Your prediction: 1 to {count}", "123456789"[:count]))
        self._show([f"You predict option {chosen}."])
        try:
            run = self._run_in_playground if prediction.run else self._run_in_shell
            run(prediction, self._wait_for_programs(number))
        except (BuildError, Failure, OSError) as problem:
            self.builds.forget()  # A repetition builds again.
            terminal.drop_keys()
            course = self.builds.course
            self._show([*terminal.wrap(f"No verdict: {problem}", 0), "",
                        *terminal.wrap(course.warning_if_changed(*course.stages), 0),
                        "The step stays open. At its end, r repeats it."])
            return
        terminal.drop_keys()  # those that were pressed during the run
        verdict = [terminal.paint("green", "\u2713 As you predicted.") if chosen == answer else
                   terminal.paint("yellow", "A surprise!")]
        for option in dict.fromkeys([chosen, answer]):
            text, reason = prediction.options[option - 1], prediction.reasons[option - 1]
            verdict += [*rendering.wrapped(text, terminal, f"  {option}  "),
                        *rendering.wrapped(reason, terminal, " " * 5)]
        self._show(verdict)
        self.unanswered.discard(number)

    def _run_in_playground(self, prediction: Prediction, programs: list[pathlib.Path]) -> None:
        terminal = self.terminal
        program, = programs
        with Engine(program, program.with_name("output.txt")) as engine:
            take = runs.run_in_playground(engine, prediction)
        self._show([line for report in take.told
                    for line in transcript.lines_of(report, terminal.width, terminal.paint)])
        paint = terminal.paint if terminal.has_colours else None
        table = Table(take.cluster, terminal.width, paint)
        self._show(table.rows(take.before) + table.legend())
        self.scroll.actions[_TAKE_OVER] = lambda: self._take_over(prediction, program)

    def _take_over(self, prediction: Prediction, program: pathlib.Path) -> None:
        """Replays the question's run, and lets the learner command the resulting cluster."""
        self.scroll.say(self.terminal.wrap(
            "The cluster is yours. Type help for the commands, undo to go back in time, and quit "
            "to read on."))
        self.terminal.restore()  # The terminal reads whole lines, until resume().
        try:
            with (Engine(program, program.with_name("output.txt")) as engine,
                  contextlib.suppress(KeyboardInterrupt)):
                cluster = runs.run_in_playground(engine, prediction).cluster
                Screen(self.terminal, engine).take_over(cluster)
        except Failure as failure:
            self.scroll.say(self.terminal.wrap(str(failure)))
        finally:
            self.terminal.resume()

    def _run_in_shell(self, prediction: Prediction, programs: list[pathlib.Path]) -> None:
        typed = [command.text for block in prediction.blocks
                 for command in commands.commands_of(block)]
        set_up = [f"$ {text}" for text in typed if _SET_UP.fullmatch(text)]
        note = "This runs on real processes."
        if set_up:
            note += " Afterwards, s shows the set-up."
        self._show([self.terminal.paint("dim", f"  {note}"), ""])
        with commands.session_in(self.root, programs) as session:
            runs.run_in_shell(session, prediction, self._show_command)
        if set_up:
            functions = (self.root / SHELL).read_text(encoding="utf-8")
            self.scroll.actions[_SHOW_SET_UP] = lambda: self._show_in_pager(
                ["The run has also typed:", *set_up, "", f"This is {SHELL}:", functions])

    def _wait_for_programs(self, number: int) -> list[pathlib.Path]:
        """Waits until the programs of the question with this index are built, and returns them."""
        programs = prepare(self.builds, self.step, self.work)[number]
        while not concurrent.futures.wait([programs], _POLL_SECONDS).done:
            self.terminal.status(
                f"  The run waits for its programs to be built: {self.builds.progress}")
            if key := self.terminal.key(0, LEAVING):
                raise StepLeft(key)
        self.terminal.status("")
        return programs.result()

    def _show_command(self, kind: str, text: str) -> None:
        if kind == "command" and _SET_UP.fullmatch(text):
            return
        colour = {"command": "blue", "output": "", "answer": "bold"}[kind]
        prompt = "$ " if kind == "command" else ""
        for line in (prompt + text).splitlines():
            for part in textwrap.wrap(line, self.terminal.width - 2, subsequent_indent="    ",
                                      break_on_hyphens=False):
                self.scroll.stream(f"  {self.terminal.paint(colour, part)}")

    def _open(self, addresses: list[str]) -> None:
        self.scroll.say(f"  Now in your browser: {one}" if timeline_page.browse(one) else
                        f"  Open in a browser: {one}" for one in addresses)

    def _view(self, source: sources.Source) -> None:
        self.terminal.restore()
        try:
            sources.view(source, self.root, self.work / "copies")
            self.scroll.redraw()
        except (Failure, OSError) as problem:
            self.scroll.say(self.terminal.wrap(f"Can't open {source.path}. {problem}"))
        finally:
            self.terminal.resume()

    def _show_in_pager(self, lines: list[str]) -> None:
        """Shows the lines in a pager."""
        self.terminal.restore()
        previous_handler = signal.signal(signal.SIGINT, lambda *_: None)  # Ctrl-C is for the pager.
        try:
            subprocess.run(os.environ.get("PAGER") or shutil.which("less") or "more", shell=True,
                           input="\n".join(["Space shows more, and q leads back.", "", *lines]),
                           text=True, env=os.environ | {"LESS": "R", "LESSCHARSET": "utf-8"},
                           check=False)
        finally:
            signal.signal(signal.SIGINT, previous_handler)
            self.terminal.resume()
