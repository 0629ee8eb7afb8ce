"""./practice play finale: the last step of the path.

Real servers of stages 6, 7 and 8 run with the learner's functions through the acts of
finale_acts.py, and the learner's checker of hunt 9 judges what the clients saw. Where the learner
has written nothing, the course's code runs, and the page says so. A function that is written but
not done runs too, unless --done-only is given.

One run can't prove a function right. So the finale is done only if its exercises are done.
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
from learn.practice.course import Exercise, Failure, in_one_program
from learn.practice.kits import Bazel, BuildError, Kits, Workbench
from learn.practice.mine import Mine, write_atomically
from learn.practice.progress import Progress, State
from learn.practice.terminal import Terminal

STEP = "finale"
_DONE_ONLY = "--done-only"
_HUNT = ladder.get("9")
_FORGED = "the forgery"  # the name of a recording; the others have their acts' titles
_PATRONI = ("Let it fail over a real PostgreSQL, with Patroni", "examples/patroni/README.md")
_PATH_EXERCISES = {row.name for length in table.LENGTHS.values() for rows in length.values()
                   for row in rows if row.kind == "exercise"}


def main(mine: Mine, terminal: Terminal, options: list[str]) -> int:
    """Returns the exit status, which is 0 if Finale.run() returns true."""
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
        self.has_checker = self._is_hunted(_HUNT) or not (
            is_done_only or not checker or functions.is_same_code(checker, _HUNT.start))

    def run(self, acts: dict[Act, Kits], checker_kits: Kits) -> bool:
        """Whether the cluster and the checker have passed, and each function of the learner's
        that ran is done. The step gets its tick if the course has not stood in for any either."""
        self.terminal.show([self.terminal.paint("bold", "The finale"), ""])
        self._say(self._opening(list(acts)))
        seen: dict[Act, list[Operation]] = {}
        for number, (act, kits) in enumerate(acts.items(), 1):
            self._introduce(number, act)
            server = self.work / kits.stage / "server"
            try:
                play.build(self.course, self.mine, kits, self._own([act]), server)
                seen[act] = act.play(server, self.terminal)
            except BuildError as error:
                return self._blame_server(act, f"The server does not build:\n{error}")
            except chaos_run.Broken as broken:
                self.terminal.write("\n")
                return self._blame_server(act, str(broken))
            self.terminal.write("\n")
        return self._judge(seen, checker_kits) and self._conclude(seen)

    def _conclude(self, seen: dict[Act, list[Operation]]) -> bool:
        """After a run in which nothing went wrong."""
        acts = list(seen)
        if unproven := self._unproven(acts):
            self._say("The finale is not done, because one run can't prove a function right. "
                      + self._advice_on(unproven), "yellow")
            return False
        if skipped := self._skipped(acts):
            self._say("The finale is not done yet, because the course has stood in for "
                      f"{len(skipped)} of its exercises. The first of them is "
                      f"{_names([skipped[0]])}: `./practice {skipped[0].id}`.", "yellow")
            return True
        self.progress.tick(STEP)
        self._say("✓ The finale is done.", "green")
        if self.terminal.is_interactive:
            with contextlib.suppress(EOFError):
                input("  Press Enter for the end. ")
        self.terminal.show(self._ending([one for act in acts for one in seen[act]]))
        return True

    def _exercises(self, acts: list[Act]) -> list[Exercise]:
        """All whose functions can run in the servers of these acts."""
        stages = [play.stage_of(self.course, act.stage) for act in acts]
        return [one for one in self.course.exercises if any(map(one.is_for, stages))]

    def _offered(self, acts: list[Act]) -> list[Exercise]:
        """Those for which the learner has functions that may run."""
        return [one for one in self._exercises(acts)
                if self._is_done(one) or (not self.is_done_only and self._is_written(one))]

    def _own(self, acts: list[Act]) -> list[Exercise]:
        """Those that run with the learner's functions."""
        return in_one_program(self._offered(acts))

    def _unproven(self, acts: list[Act]) -> list[Exercise]:
        return [one for one in self._own(acts) if not self._is_done(one)]

    def _skipped(self, acts: list[Act]) -> list[Exercise]:
        """The path's exercises on Raft that run with the course's functions. One counts as
        the learner's if all that it replaces are."""
        offered = {one.id for one in self._offered(acts)}
        return [one for one in self._exercises(acts)
                if one.id in _PATH_EXERCISES and not one.detour and one.id not in offered
                and not (one.replaces and offered.issuperset(one.replaces))]

    def _is_done(self, exercise: Exercise) -> bool:
        return self.progress.state(exercise) != State.OPEN

    def _is_hunted(self, hunt: ladder.Hunt) -> bool:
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
                f"end, {self._checker().lower()} of hunt 9 judges what the clients saw.")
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

    def _checker(self) -> str:
        return "Your checker" if self.has_checker else "The course's checker"

    def _advice_on(self, unproven: list[Exercise]) -> str:
        return (f"Written, but not done: {_names(unproven)}. `./practice {unproven[0].id}` tests "
                f"the first. `./practice play finale {_DONE_ONLY}` runs the course's functions in "
                "their place.")

    def _blame_server(self, act: Act, what: str) -> bool:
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

    def _judge(self, seen: dict[Act, list[Operation]], kits: Kits) -> bool:
        """The exam of hunt 9 runs the checker, and compares each verdict with the course's."""
        operations = [one for history in seen.values() for one in history]
        files = {_FORGED: self.work / "forged.txt"}
        write_atomically(files[_FORGED],
                         recordings.text_of(_with_a_lost_write(operations)).encode())
        for act, history in seen.items():
            files[act.title] = self.work / f"history-{act.stage}.txt"
            write_atomically(files[act.title], recordings.text_of(history).encode())
        exam, source = self.work / "exam.txt", self.hunts.file(_HUNT.exercise)
        write_atomically(exam, recordings.for_the_exam(files).encode())
        if not self.has_checker:
            source = self.work / source.name
            write_atomically(source, _HUNT.solution.encode())
        checker = self._checker()
        self.terminal.status(f"  {checker} reads {len(operations)} operations.")
        verdict = judge(Workbench(self.course, self.work), kits, _HUNT, source,
                        {"HUNT_RECORDINGS": str(exam)})
        self.terminal.status("")
        counts = {act: found for act in seen if (found := re.search(
            rf"^{act.title}: (\d+) of (\d+) histories", verdict.text, re.MULTILINE))}
        if not verdict.is_done or len(counts) < len(seen):
            self._say(f"{checker} cannot judge the cluster.", "red")
            self._say(verdict.text)
            self._say(f"Fix it with `./practice hunt 9`, or let the course's checker stand in: "
                      f"`./practice play finale {_DONE_ONLY}`." if self.has_checker else
                      "Is this machine overloaded?")
            return False
        # The report draws one history, of the last recording that has a rejected one.
        rows = re.findall(r"^(?:put|get) .*\[-.*", verdict.text.rpartition("The first of")[2], re.M)
        drawing = "".join(f"\n  {row}" for row in rows)
        for act, count in reversed(counts.items()):
            if int(count[1]):
                return self._blame_server(
                    act, f"{checker} says no: on stage {act.stage}, the histories of {count[1]} of "
                    f"{count[2]} keys are not linearizable. All are in {files[act.title]}, and "
                    f"this is the first:\n{drawing}")
        self._say("Can the judge say no? Here are the operations on one key. We have forged the "
                  f"last, as if its writes were lost. {checker} rejects that:\n{drawing}")
        keys = sum(int(count[2]) for count in counts.values())
        self._say(f"{checker} accepts what really happened: {len(operations)} operations on "
                  f"{keys} keys, all linearizable.")
        return True

    def _ending(self, seen: list[Operation]) -> list[str]:
        paint, wrap = self.terminal.paint, self.terminal.wrap
        writes = sum(one.kind == "put" and one.returned is not None for one in seen)
        lines = [paint("bold", "The end"), "", *(paint("green", line) for line in wrap(
            "Leaders have crashed, the network has split, and every machine was replaced. "
            f"Meanwhile {writes} writes were acknowledged, and the clients could have taken each "
            "cluster for one server that never fails. That is what Raft is for."))]
        if built := self._built():
            lines += ["", paint("bold", "What you have built"), *built]
        offers = [(title, page) for title, page, _, _ in table.PROJECTS.values()]
        return [*lines, "", paint("bold", "Where to go from here"),
                *(f"  {title:50}{page.partition('#')[0]}" for title, page in [*offers, _PATRONI]),
                "", *wrap("`./practice play 8` starts such a cluster for you to break by hand.")]

    def _built(self) -> list[str]:
        """A row for each stage in which something is done, and one for the hunts."""
        rows = []
        for stage in self.course.stages:
            if done := [one for one in self.course.exercises
                        if one.stage == stage and not one.detour and self._is_done(one)]:
                title = (self.course.root / stage / "README.md").read_text("utf-8").split("\n")[0]
                rows.append(self._row(title.removeprefix("# "), done))
        if done := [one for one in self.course.exercises if one.detour and self._is_done(one)]:
            rows.append(self._row("The sockets below them", done))
        if hunts := [one for one in ladder.HUNTS if self._is_hunted(one)]:
            bugs = sum(len(one.bugs) for one in hunts)
            rows.append(self._marked("Tests of your own", len(hunts), f"{bugs:3} bugs found"))
        return rows

    def _row(self, title: str, done: list[Exercise]) -> str:
        lines = sum(bool(functions.code_of(line))
                    for one in done for line in self.mine.text_of(one).split("\n"))
        return self._marked(title, len(done), f"{lines:3} lines")

    def _marked(self, title: str, count: int, size: str) -> str:
        return f"  {title:42}" + self.terminal.paint("green", ("■" * count).ljust(15)) + size


def _names(exercises: list[Exercise]) -> str:
    return ", ".join(f'{one.id} "{one.title.removeprefix("Detour: ")}"' for one in exercises)


def _with_a_lost_write(seen: list[Operation]) -> list[Operation]:
    """The history of a key with an acknowledged put, after which its last get finds nothing."""
    key = next(one.key for one in seen if one.kind == "put" and one.returned is not None)
    *before, last = sorted((one for one in seen if one.key == key), key=lambda one: one.invoked)
    return [*before, dataclasses.replace(last, value=recordings.ABSENT)]
