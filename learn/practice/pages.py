"""Renders the pages of an exercise in ./practice. Each method returns lines for the terminal.
session.py chooses the page."""
from __future__ import annotations

import itertools
import pathlib
import shlex

from learn.practice import claims, contracts, crashes, drawing, functions, questions
from learn.practice.course import BLANK, Course, Exercise
from learn.practice.mine import Mine
from learn.practice.progress import Progress
from learn.practice.questions import Question
from learn.practice.rendering import wrapped
from learn.practice.traces import Difference
from learn.practice.terminal import Terminal
from learn.practice.verdicts import Failed, Verdict
from learn.practice.written import find_in, is_unwritten

KEYS = [("h", "hint"), ("s", "solution"), ("t", "timeline"), ("c", "test's code"),
        ("w", "watch it run"), ("e", "editor"), ("n", "next"), ("b", "back"), ("l", "list"),
        ("q", "quit")]
_COMPILER_LINES_MAX = 18
_PRINTED_LINES_MAX = 8


class Pages:
    def __init__(self, course: Course, mine: Mine, progress: Progress,
                 terminal: Terminal, home: pathlib.Path,
                 chosen: list[Exercise]) -> None:
        self.course = course
        self.mine = mine
        self.progress = progress
        self.terminal = terminal
        self.home = home  # Paths are shown relative to this directory.
        self.chosen = chosen  # the exercises that the learner has selected

    def title(self, exercise: Exercise) -> str:
        return self.terminal.paint("bold", f"{exercise.id}  {exercise.title}")

    def file_name(self, exercise: Exercise) -> str:
        return contracts.relative(self.mine.file(exercise), self.home)

    def where(self, exercise: Exercise) -> list[str]:
        """Lists the functions to write, the file that has them, and what to read beside it."""
        counted = self.chosen if len(self.chosen) > 1 else self.course.exercises
        done = f"{self.progress.count(counted)} of {len(counted)} done"
        lines = self.terminal.wrap(f"{exercise.paper}   {done}", 5)
        if exercise.is_whole_file:
            lines += self._row("write", f"{len(exercise.functions)} functions")
        else:
            lines += [line for name in exercise.functions for line in self._row("write", name)]
        lines += self.file_row(exercise)
        # Only for a whole file: elsewhere, the declaration's comment may give the answer away.
        if exercise.is_whole_file:
            lines += [line for place in contracts.places(self.course, exercise)[:1]
                      for line in self._row("see", place)]
        if exercise.detour:
            lines += self._row("read", exercise.detour)
        for name in self.mine.renamed(exercise):
            lines += self.terminal.wrap(
                f"The course has no {name}, or it has another name now. Yours "
                "stays in your file, and is not used.", 5)
        return lines

    def file_row(self, exercise: Exercise) -> list[str]:
        """Returns the row of where() that names the learner's file."""
        return self._row("in", f"{self.file_name(exercise)}:{self.mine.line_of(exercise)}")

    def _row(self, label: str, text: str) -> list[str]:
        first, *rest = self.terminal.wrap(text, 12)
        return [f"     {label:7}{first.strip()}", *rest]

    def task(self, exercise: Exercise) -> list[str]:
        """Shows the task, its rules, and the course's helpers that the learner may call."""
        lines = wrapped(exercise.task, self.terminal, "  ")
        lines += [line for rule in exercise.rules for line in self._list_item("-", rule)]
        for helper in contracts.helpers(self.course, exercise):
            lines += ["", *self.terminal.wrap(f"You can call {helper.signature}"),
                      *self.terminal.wrap(helper.comment.replace("\n", " "), 4)]
        return lines

    def still_to_write(self, exercise: Exercise, verdict: Verdict) -> list[str]:
        """For an "unwritten" verdict, points out a leftover call of not_written_yet(), or lists the
        missing functions. Returns nothing if the learner has not started on any."""
        names = verdict.message.split("\n")
        text = self.mine.text(exercise)
        for name, one in find_in(text, exercise).items():
            body = text[one.body_start:one.body_end]
            if is_unwritten(body) and not functions.is_same_code(body, BLANK):
                return [*self.terminal.wrap(
                    f"{functions.name_of(name)}() still calls "
                    "practice::not_written_yet(). Delete that line when you have "
                    "written the function."), ""]
        if len(names) == len(exercise.functions):
            return []
        lines = [f"  {len(verdict.passed)} tests pass. Still to write:"]
        for name in names[:8]:
            lines += self.terminal.wrap(name, 4)
        return [*lines, ""]

    def _list_item(self, mark: str, text: str) -> list[str]:
        """Returns a list item: the text, wrapped and indented, after `mark`."""
        first, *rest = wrapped(text, self.terminal, "    ")
        return [f"  {mark} {first.strip()}", *rest]

    def verdict(self, exercise: Exercise, verdict: Verdict,
                difference: Difference | None, is_short: bool) -> list[str]:
        """Shows a check's result. `is_short` asks for a version that needs fewer lines."""
        terminal = self.terminal
        if verdict.state == "missing":
            return self._missing(exercise, verdict.message)
        if verdict.state == "broken":
            return [terminal.paint("yellow", "  This can't be checked now:"),
                    *(piece for line in claims.errors(verdict.message)[:12]
                      for piece in terminal.wrap(line.strip()))]
        if verdict.state == "compiler":
            return self._compiler(exercise, verdict.message)
        lines = self.unjudged(exercise, verdict)
        passed = [exercise.claim(test) for test in verdict.passed]
        if is_short and passed:
            passed = [f"{len(passed)} tests pass" if passed[1:] else "1 test passes"]
        for one in passed:
            lines += self._list_item(terminal.paint("green", "\u2713"), one)
        if verdict.failed is None:
            return lines
        lines += self._failed(exercise, verdict.failed, difference, is_short)
        # Show the first warning about the learner's file, and none about the course's headers.
        warning = next((line for line in verdict.warnings.split("\n")
                        if "warning: " in line
                        and line.startswith(str(self.mine.file(exercise)))), "")
        if warning:
            lines += ["", *terminal.wrap(self._with_short_path(exercise, warning))]
        waiting = len(exercise.tests) - len(verdict.passed) - len(verdict.unjudged) - 1
        if waiting > 0 and verdict.failed.test in exercise.tests:
            tests = "test runs" if waiting == 1 else "tests run"
            lines += ["", f"  {waiting} more {tests} when this one passes."]
        return lines

    def _missing(self, exercise: Exercise, names: str) -> list[str]:
        """Names the functions that the file lacks, and says how to get them back."""
        terminal = self.terminal
        lines = [terminal.paint("yellow", "  Your file does not have:"),
                 *terminal.wrap(names, 4), ""]
        if commit := self.mine.last_commit_with(exercise):
            git = f"git -C {shlex.quote(contracts.relative(self.mine.path, self.home))}"
            # A file that is still there may have newer functions of other exercises.
            offer = (["  This shows your last version:",
                      f"    {git} show {commit}:{exercise.source}"]
                     if self.mine.file(exercise).exists() else
                     ["  This brings your last version back:",
                      f"    {git} checkout {commit} -- {exercise.source}"])
            lines += [*offer, ""]
        return [*lines, "  Press r to get the starting code."]

    def unjudged(self, exercise: Exercise, verdict: Verdict) -> list[str]:
        """Lists the tests that the simulated kernel could not judge, and says why."""
        mark = self.terminal.paint("yellow", "?")
        lines = [line for test in verdict.unjudged
                 for line in self._list_item(mark, exercise.claim(test))]
        for why in dict.fromkeys(verdict.unjudged.values()):
            lines += [*self.terminal.wrap(f"{why} Only the tests on real sockets judge your "
                                          "function, and they notice fewer mistakes.", 4), ""]
        return lines

    def exercise_for_hint(self, exercise: Exercise, verdict: Verdict | None) -> Exercise:
        """Returns the exercise whose hint to show. For a whole file, that is the part whose test
        fails."""
        failed = verdict.failed.test if verdict and verdict.failed else ""
        return next((part for part in self.course.parts(exercise) if failed in part.tests),
                    exercise)

    def passed(self, has_failed_before: bool) -> list[str]:
        advice = ("Last time, the check failed, so wait for them." if has_failed_before else
                  "You need not wait: press n. You will be told if one fails.")
        return [self.terminal.paint("green", "  All tests of this exercise pass."),
                *self.terminal.wrap(f"The remaining tests are running. {advice}")]

    def done(self, verdict: Verdict) -> list[str]:
        rest = f", and so do {verdict.message}" if verdict.message else ""
        first, *more = self.terminal.wrap(f"Done. Your tests pass{rest}: {verdict.seconds:.1f} s.")
        return [self.terminal.paint("green", "  Done.") + first.removeprefix("  Done."), *more]

    def question(self, question: Question, answer: int, room: int | None = None) -> list[str]:
        """Shows the closing question. Once `answer` is not 0, also shows the right answer, and a
        diagram or the test's code as evidence. With `room`, it leaves out unchanged lines of the
        function, until all but the evidence fits that many rows."""
        terminal = self.terminal
        opening = [terminal.paint("green", "  Done.")
                   + " One question. Somebody changes the course's function:", ""]
        options = ["", "  What can happen now?"]
        for number, symptom in enumerate(question.symptoms, 1):
            mark = "\u25b6" if answer and number == question.right else " "
            options += wrapped(symptom, terminal, f"  {mark} {number} ")
        result = "Yes." if answer == question.right else f"No, it is {question.right}."
        closing = ["", *wrapped(f"{result} The rule: {question.rule}.", terminal, "  ")]
        if room is not None:
            room -= terminal.rows([*opening, *options, *closing])
        lines = [*opening, *self._change(question.change, room), *options]
        if not answer:
            return [*lines, "", f"  Press 1 to {len(question.symptoms)}, or n for the next step."]
        if question.difference:
            return [*lines, *closing, "", *drawing.draw(question.difference, terminal.width,
                                                        "without the rule:", "with it:")]
        return [*lines, *closing, "", *self.test_code(question.failed)]

    def _change(self, change: list[str], room: int | None) -> list[str]:
        """Shows a diff, with as many unchanged lines around its changes as fit `room` rows."""
        terminal, colours = self.terminal, {"-": "red", "+": "green", " ": "dim"}
        for context in reversed(range(len(change) + 1)):
            shown = questions.excerpt(change, context)
            indent = "  " if max(map(len, shown)) + 2 <= terminal.width else ""
            lines = [indent + terminal.paint(colours[line[0]], line) for line in shown]
            if room is None or terminal.rows(lines) <= room:
                break
        return lines

    def _with_short_path(self, exercise: Exercise, output: str) -> str:
        """Shortens the path of the learner's file in a tool's output."""
        file = self.mine.file(exercise)
        return output.replace(str(file), contracts.relative(file, self.home))

    def _compiler(self, exercise: Exercise, output: str) -> list[str]:
        """Shows the compiler's output, from its first error on."""
        lines = self._with_short_path(exercise, output).strip().split("\n")
        first = next((at for at, line in enumerate(lines)
                      if "error:" in line or "undefined reference" in line), 0)
        shown = lines[first:first + _COMPILER_LINES_MAX]
        # g++ demands a return even after a switch over all values of an enum. The advice appears
        # only if this error is the first: after a missing brace, for example, it would mislead.
        help_with_return = self.terminal.wrap(
            "Each way through the function needs a return. Behind a switch that "
            "handles all cases, write std::abort();") \
            if "-Werror=return-type" in shown[0] else []
        return [self.terminal.paint("yellow", "  It does not compile yet:"), "",
                *[f"  {line}" for line in shown], *help_with_return]

    def _failed(self, exercise: Exercise, failed: Failed,
                difference: Difference | None, is_short: bool) -> list[str]:
        """Explains a failed test: its story, its message, and a diagram or the test's code."""
        terminal = self.terminal
        source = claims.source(self.course.root, failed.test)
        report = claims.broken_rule(failed.message)
        if is_short:
            report = claims.with_calls_last(report)
        lines = self._list_item(terminal.paint("red", "\u2717"),
                             report[0] if report else self._story(exercise, failed, source))
        for line_of_report in report[1:]:
            if line_of_report.startswith(" "):  # a row in the table of system calls
                lines.append(f"    {line_of_report}")
            else:
                lines += terminal.wrap(line_of_report, 4)
        if failed.test != "sim" and not report:
            lines += ["", *terminal.wrap(self.finding(exercise, failed), 4)]
        if failed.fault:
            lines += terminal.wrap("Probably here: " + self._with_short_path(
                exercise, failed.fault), 4)
        if source:
            line = claims.failing_line(failed.message, failed.test.split(".")[0])
            lines.append(terminal.paint("dim", f"    {source.path}:{line or source.line}"))
        printed = failed.printed.strip("\n").split("\n")[-_PRINTED_LINES_MAX:]
        if any(printed):
            lines += ["", "  Your function has printed:",
                      *terminal.wrap(claims.short(printed), 4)]
        if difference:
            return [*lines, "", *terminal.wrap("The first difference from the course's node, which "
                                               "need not be the mistake:"),
                    *drawing.draw(difference, terminal.width)]
        if claims.is_trial(failed.test):
            return lines
        return [*lines, "", *self._code(failed, 14 if is_short else 24)]

    def finding(self, exercise: Exercise, failed: Failed) -> str:
        """Says what the test has checked and found, or why it has crashed."""
        return self._with_short_path(exercise, claims.finding(failed.message))

    def _story(self, exercise: Exercise, failed: Failed, source: claims.Source | None) -> str:
        """Returns the paragraph that explains the failure: the test's *story* from tests.md, or
        else a sentence made of the test's name and comment."""
        if failed.test == "sim":
            return ("Your tests pass, but the simulator finds a bug: "
                    + crashes.explained(failed.message))
        if failed.test in exercise.stories:
            return exercise.stories[failed.test]
        rule = exercise.claim(failed.test).removesuffix(".")
        comment = source.comment if source else ""
        if failed.test in exercise.tests:
            return f"Your function fails the test of this rule: {rule}. {comment}"
        return f"Your tests pass, but the course's test of this rule fails: {rule}. {comment}"

    def test_code(self, failed: Failed) -> list[str]:
        """Shows the failed test's comment and code."""
        source = claims.source(self.course.root, failed.test)
        comment = self.terminal.wrap(source.comment) if source and source.comment else []
        return [*comment, *self._code(failed, 24)]

    def _code(self, failed: Failed, lines_max: int) -> list[str]:
        source = claims.source(self.course.root, failed.test)
        if source is None:
            return []
        line = claims.failing_line(failed.message, failed.test.split(".")[0])
        # Leave out the line with the test's name, which may give the answer away.
        return [one for one in claims.marked_lines(source, line, lines_max) if "TEST(" not in one]

    def keys(self, wanted: str) -> list[str]:
        """Returns the labels of the keys whose letters are in `wanted`, and always of "b"."""
        return [f"{key} {name}" for key, name in KEYS if key in wanted + "b"]

    def hint(self, exercise: Exercise, level: int,
             verdict: Verdict | None = None) -> list[str]:
        """Shows the hints up to `level`. Level 1 is a leading question. Level 2 adds the names that
        the solution uses. Level 3 adds the exercise's plan, or else the solution's comments."""
        lines = wrapped(self.exercise_for_hint(exercise, verdict).hint, self.terminal, "  ")
        solution = self.course.solution(exercise)
        if level >= 2:
            for shipped in solution.values():
                names = ", ".join(contracts.names_used(shipped)) or "nothing else"
                lines += ["", *self.terminal.wrap(
                    f"The course's {shipped.signature.split('(')[0].split()[-1]}"
                    f" uses: {names}.")]
        if level >= 3 and exercise.plan:
            lines.append("")
            for number, step in enumerate(exercise.plan, 1):
                lines += self._list_item(str(number), step)
        elif level >= 3:
            for shipped in solution.values():
                lines += ["", f"  {shipped.signature} {{",
                          *[f"  {line}" for line in contracts.comments_of(
                              shipped).split("\n")], "  }"]
        elif not exercise.is_whole_file:
            lines += ["", "  Press h again for more."]
        return lines

    def solution(self, exercise: Exercise) -> list[str]:
        """Shows the learner's functions beside the course's, or above them in a narrow window."""
        mine = self.mine.text_of(exercise).replace("\r", "").split("\n")
        course = "\n".join(shipped.text for shipped in self.course.solution(
            exercise).values()).rstrip().split("\n")
        half = max(len(line) for line in mine + ["Yours"]) + 3
        if half + max(len(line) for line in course) > self.terminal.width:
            return ["Yours:", *mine, "", "The course's:", *course]
        return [f"{one:{half}}{other}".rstrip() for one, other in itertools.zip_longest(
            ["Yours", "", *mine], ["The course's", "", *course], fillvalue="")]
