"""./practice play finale: the last step of the path.

Real servers of stages 6, 7 and 8 run with the learner's functions through three *acts*, the fault
scripts of finale_acts.py. Then the learner's linearizability checker judges the clients' history.
The learner has written that checker in hunt 9.

_HELP says whose code runs, and when the finale is done.
"""
import contextlib
import dataclasses
import re

from learn.hunts import ladder, recordings
from learn.hunts.judge import judge
from learn.hunts.recordings import Operation
from learn.path import chaos_run, table
from learn.path.finale_acts import ACTS, Act
from learn.practice import functions, play, written
from learn.practice.course import Course, Exercise, Failure, in_one_program
from learn.practice.kits import Bazel, BuildError, Kits, Workbench
from learn.practice.mine import Mine, write_atomically
from learn.practice.progress import Progress, State
from learn.practice.terminal import Terminal

STEP = "finale"
_DONE_ONLY = "--done-only"
_HUNT = ladder.get("9")
# The name of a history that is deliberately wrong. The real ones have their acts' titles.
_FORGED = "the forgery"
_PATRONI = ("Let it fail over a real PostgreSQL, with Patroni", "examples/patroni/README.md")
# The ids of the exercises that are on the path; the others are optional.
_PATH_EXERCISES = {row.name for length in table.LENGTHS.values() for rows in length.values()
                   for row in rows if row.kind == "exercise"}
_HELP = f"""\
./practice play finale [{_DONE_ONLY}]

Real servers run your functions through three acts, while clients put and get:

{{acts}}

Your checker of hunt 9 then judges what the clients saw, and the course's
checker verifies each of its verdicts. The finale fails if a node ends by
itself, the cluster makes no progress for a minute, both sides of a partition
commit, a history is not linearizable, or your checker errs.

The course's code stands in for what you have not written. A function or
checker that is written but not done runs too, unless you add {_DONE_ONLY}.

One run can't prove a function right. So the finale gets its tick only if each
of your functions in it is done, and so are the path's exercises of these
stages. For some of those, it also accepts smaller ones:

{{smaller}}"""


def main(mine: Mine, terminal: Terminal, options: list[str]) -> int:
    """Returns the exit status, which is 0 if Finale.run() returns true."""
    if options in (["-h"], ["--help"], ["help"]):
        print(_help(mine.course))
        return 0
    if options not in ([], [_DONE_ONLY]):
        raise Failure(f"the finale takes only {_DONE_ONLY}")
    print("Building the finale's three servers and its checker.", flush=True)
    bazel = Bazel(mine.course.root)
    try:
        acts = {act: bazel.build(play.stage_of(mine.course, act.stage), "server") for act in ACTS}
        checker_kits = bazel.build(_HUNT.stage, f"hunt_{_HUNT.name}")
    except BuildError as error:
        raise Failure(f"the finale does not build:\n{error}") from None
    return 0 if Finale(mine, terminal, is_done_only=bool(options)).run(acts, checker_kits) else 1


def _help(course: Course) -> str:
    stages = [play.stage_of(course, act.stage) for act in ACTS]
    return _HELP.format(
        acts="\n".join(f"  {act.title}, on stage {act.stage}" for act in ACTS),
        smaller="\n".join(f"  {' and '.join(one.replaces)} in place of {one.id}"
                          for one in course.exercises
                          if one.id in _PATH_EXERCISES and one.replaces and one.stage in stages))


class Finale:
    def __init__(self, mine: Mine, terminal: Terminal, is_done_only: bool) -> None:
        self.mine = mine
        self.course = mine.course
        self.terminal = terminal
        self.is_done_only = is_done_only
        self.progress = Progress(mine)
        self.hunts = ladder.Work(mine)
        self.work = mine.build / STEP
        checker = self.hunts.text(_HUNT.exercise)
        is_checker_written = bool(checker) and not functions.is_same_code(checker, _HUNT.start)
        # Whether the learner's checker judges the history, rather than the course's.
        self.has_checker = self._is_hunt_done(_HUNT) or (is_checker_written and not is_done_only)

    def run(self, acts: dict[Act, Kits], checker_kits: Kits) -> bool:
        """Plays the acts and judges their histories. Returns True if the cluster and the checker
        have passed, and each of the learner's functions that ran is done. The step is marked as
        done only if, in addition, no exercise was skipped."""
        self.terminal.show([self.terminal.paint("bold", "The finale"), ""])
        self._say(self._opening(list(acts)))
        histories: dict[Act, list[Operation]] = {}
        for number, (act, kits) in enumerate(acts.items(), 1):
            self._introduce(number, act)
            server = self.work / kits.stage / "server"
            try:
                play.build(self.course, self.mine, kits, self._own([act]), server)
                histories[act] = act.play(server, self.terminal)
            except BuildError as error:
                return self._report_failure(act, f"The server does not build:\n{error}")
            except chaos_run.Broken as broken:  # The cluster has failed during the act.
                self.terminal.write("\n")
                return self._report_failure(act, str(broken))
            self.terminal.write("\n")
        return self._judge(histories, checker_kits) and self._conclude(histories)

    def _conclude(self, histories: dict[Act, list[Operation]]) -> bool:
        """Says whether the finale is done, after a run without failures. Returns run()'s result."""
        acts = list(histories)
        if unproven := self._unproven(acts):
            self._say("The finale is not done, because one run can't prove a function right. "
                      + self._advice_on(unproven), "yellow")
            return False
        if skipped := self._skipped(acts):
            self._say("The finale is not done yet, because the course has stood in for "
                      f"{len(skipped)} of its exercises. The first of them is "
                      f"{_names([skipped[0]])}: `./practice {skipped[0].id}`.", "yellow")
            return True
        self.progress.mark_step_done(STEP)
        self._say("✓ The finale is done.", "green")
        if self.terminal.is_interactive:
            with contextlib.suppress(EOFError):
                input("  Press Enter for the end. ")
        self.terminal.show(self._ending([one for act in acts for one in histories[act]]))
        return True

    def _exercises(self, acts: list[Act]) -> list[Exercise]:
        """Returns all exercises whose functions can run in the servers of these acts."""
        stages = [play.stage_of(self.course, act.stage) for act in acts]
        return [one for one in self.course.exercises if any(map(one.is_for, stages))]

    def _offered(self, acts: list[Act]) -> list[Exercise]:
        """Returns the exercises that are done, and, without --done-only, those that are written."""
        return [one for one in self._exercises(acts)
                if self._is_done(one) or (not self.is_done_only and self._is_written(one))]

    def _own(self, acts: list[Act]) -> list[Exercise]:
        """Returns the exercises whose functions in the servers are the learner's."""
        return in_one_program(self._offered(acts))

    def _unproven(self, acts: list[Act]) -> list[Exercise]:
        """Returns the exercises whose functions run although they have not passed their tests."""
        return [one for one in self._own(acts) if not self._is_done(one)]

    def _skipped(self, acts: list[Act]) -> list[Exercise]:
        """Returns the path's Raft exercises for which the course's functions run. An exercise is
        not skipped if the learner has written all the exercises that it replaces."""
        offered = {one.id for one in self._offered(acts)}
        return [one for one in self._exercises(acts)
                if one.id in _PATH_EXERCISES and not one.detour and one.id not in offered
                and not (one.replaces and offered.issuperset(one.replaces))]

    def _is_done(self, exercise: Exercise) -> bool:
        return self.progress.state(exercise) != State.OPEN

    def _is_hunt_done(self, hunt: ladder.Hunt) -> bool:
        return self.hunts.progress.state(hunt.exercise) != State.OPEN

    def _is_written(self, exercise: Exercise) -> bool:
        text = self.mine.text(exercise)
        return (len(written.find_in(text, exercise)) == len(exercise.functions)
                and not written.is_unwritten(self.mine.text_of(exercise))
                and not written.is_at_start(self.course, exercise, text))

    def _say(self, text: str, colour: str = "") -> None:
        lines = self.terminal.wrap(text)
        self.terminal.write("".join(
            f"{self.terminal.paint(colour, line) if colour else line}\n" for line in lines) + "\n")

    def _opening(self, acts: list[Act]) -> str:
        text = ("Real servers run your functions, while nodes crash and the network splits. In the "
                f"end, {self._checker_name().lower()} of hunt 9 judges what the clients saw.")
        if detours := [one for one in self._own(acts) if one.detour]:
            text += f" In each act, the sockets run on your {_names(detours)}."
        return text

    def _introduce(self, number: int, act: Act) -> None:
        paint = self.terminal.paint
        title = f"Act {number}: {act.title}, on stage {act.stage}"
        self.terminal.write(f"  {paint('bold', title)}   {paint('dim', chaos_run.LEGEND)}\n")
        own = [one for one in self._own([act]) if not one.detour]
        skipped = self._skipped([act])
        if not own:
            self._say("No function of this stage is yours, so the course stands in for all.")
        elif skipped:
            self._say(f"Yours: {_names(own)}.\nThe course stands in for {_names(skipped)}.")
        else:
            self._say(f"Yours: {_names(own)}.")

    def _checker_name(self) -> str:
        return "Your checker" if self.has_checker else "The course's checker"

    def _advice_on(self, unproven: list[Exercise]) -> str:
        return (f"Written, but not done: {_names(unproven)}. `./practice {unproven[0].id}` tests "
                f"the first. `./practice play finale {_DONE_ONLY}` runs the course's functions in "
                "their place.")

    def _report_failure(self, act: Act, what: str) -> bool:
        """Reports that the act's cluster has failed, and gives advice. Always returns False."""
        self._say(what, "red")
        if unproven := self._unproven([act]):
            self._say(self._advice_on(unproven))
        elif self._own([act]):
            self._say(f"Your functions have passed their tests. `./practice verify {act.stage}` "
                      f"repeats those of stage {act.stage}. If they still pass, either the tests "
                      "miss a bug, or this machine is overloaded: run the finale again.")
        else:
            self._say("No function of yours was in it. Is this machine overloaded?")
        return False

    def _judge(self, histories: dict[Act, list[Operation]], kits: Kits) -> bool:
        """Has the checker judge the histories, and a forged one. Returns whether it accepts all
        real histories. Hunt 9's test program runs the checker, and compares each of its verdicts
        with that of the course's checker."""
        operations = [one for history in histories.values() for one in history]
        files = {_FORGED: self.work / "forged.txt"}
        write_atomically(files[_FORGED],
                         recordings.text_of(_with_a_lost_write(operations)).encode())
        for act, history in histories.items():
            files[act.title] = self.work / f"history-{act.stage}.txt"
            write_atomically(files[act.title], recordings.text_of(history).encode())
        # The exam is the input of hunt 9's test program: all recordings in one file.
        exam, source = self.work / "exam.txt", self.hunts.file(_HUNT.exercise)
        write_atomically(exam, recordings.for_the_exam(files).encode())
        if not self.has_checker:
            source = self.work / source.name
            write_atomically(source, _HUNT.solution.encode())
        checker = self._checker_name()
        self.terminal.status(f"  {checker} reads {len(operations)} operations.")
        verdict = judge(Workbench(self.course, self.work), kits, _HUNT, source,
                        {"HUNT_RECORDINGS": str(exam)})
        self.terminal.status("")
        # For each act, the report says how many (group 1) of all histories (2) were rejected.
        counts = {act: found for act in histories if (found := re.search(
            rf"^{act.title}: (\d+) of (\d+) histories", verdict.text, re.MULTILINE))}
        if not verdict.is_done or len(counts) < len(histories):
            self._say(f"{checker} cannot judge the cluster.", "red")
            self._say(verdict.text)
            self._say(f"Fix it with `./practice hunt 9`, or let the course's checker stand in: "
                      f"`./practice play finale {_DONE_ONLY}`." if self.has_checker else
                      "Is this machine overloaded?")
            return False
        # The report draws one rejected history, from the last recording that has any.
        rows = re.findall(r"^(?:put|get) .*\[-.*", verdict.text.rpartition("The first of")[2], re.M)
        drawing = "".join(f"\n  {row}" for row in rows)
        for act, count in reversed(counts.items()):
            if int(count[1]):
                return self._report_failure(
                    act, f"{checker} says no: on stage {act.stage}, the histories of {count[1]} of "
                    f"{count[2]} keys are not linearizable. All are in {files[act.title]}, and "
                    f"this is the first:\n{drawing}")
        self._say("Can the judge say no? Here are the operations on one key. We have forged the "
                  f"last, as if its writes were lost. {checker} rejects that:\n{drawing}")
        keys = sum(int(count[2]) for count in counts.values())
        self._say(f"{checker} accepts what really happened: {len(operations)} operations on "
                  f"{keys} keys, all linearizable.")
        return True

    def _ending(self, history: list[Operation]) -> list[str]:
        """Returns the closing screen."""
        paint, wrap = self.terminal.paint, self.terminal.wrap
        writes = sum(one.kind == "put" and one.returned is not None for one in history)
        lines = [paint("bold", "The end"), "", *(paint("green", line) for line in wrap(
            "Leaders have crashed, the network has split, and every machine was replaced. "
            f"Meanwhile {writes} writes were acknowledged, and the clients could have taken each "
            "cluster for one server that never fails. That is what Raft is for."))]
        if built := self._built():
            lines += ["", paint("bold", "What you have built"), *built]
        offers = [(project.title, project.page) for project in table.PROJECTS.values()]
        return [*lines, "", paint("bold", "Where to go from here"),
                *(f"  {title:50}{page.partition('#')[0]}" for title, page in [*offers, _PATRONI]),
                "", *wrap("`./practice play 8` starts such a cluster for you to break by hand.")]

    def _built(self) -> list[str]:
        """Returns the rows of "What you have built": one for each stage in which an exercise is
        done, one for the exercises on sockets, and one for the hunts."""
        rows = []
        for stage in self.course.stages:
            if done := [one for one in self.course.exercises
                        if one.stage == stage and not one.detour and self._is_done(one)]:
                title = (self.course.root / stage / "README.md").read_text("utf-8").split("\n")[0]
                rows.append(self._row(title.removeprefix("# "), done))
        if done := [one for one in self.course.exercises if one.detour and self._is_done(one)]:
            rows.append(self._row("The sockets below them", done))
        if hunts := [one for one in ladder.HUNTS if self._is_hunt_done(one)]:
            bugs = sum(len(one.bugs) for one in hunts)
            rows.append(self._bar_row("Tests of your own", len(hunts), f"{bugs:3} bugs found"))
        return rows

    def _row(self, title: str, done: list[Exercise]) -> str:
        lines = sum(bool(functions.code_of(line))
                    for one in done for line in self.mine.text_of(one).split("\n"))
        return self._bar_row(title, len(done), f"{lines:3} lines")

    def _bar_row(self, title: str, count: int, size: str) -> str:
        """Returns a row with a bar of `count` squares."""
        return f"  {title:42}" + self.terminal.paint("green", ("■" * count).ljust(15)) + size


def _names(exercises: list[Exercise]) -> str:
    return ", ".join(f'{one.id} "{one.title.removeprefix("Detour: ")}"' for one in exercises)


def _with_a_lost_write(history: list[Operation]) -> list[Operation]:
    """Forges a history that is not linearizable: takes a key with an acknowledged put, and makes
    its last get find nothing."""
    key = next(one.key for one in history if one.kind == "put" and one.returned is not None)
    *before, last = sorted((one for one in history if one.key == key), key=lambda one: one.invoked)
    return [*before, dataclasses.replace(last, value=recordings.ABSENT)]
