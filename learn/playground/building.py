"""Builds a stage's engine with a learner's functions in it."""
import concurrent.futures
import pathlib

from learn.practice import play
from learn.practice.builds import Builds
from learn.practice.course import Exercise, Failure
from learn.practice.kits import BuildError, Kits, Workbench
from learn.practice.mine import Mine
from learn.practice.terminal import Terminal

_POLL_SECONDS = 0.05


def prepare(builds: Builds, stage: str) -> concurrent.futures.Future[Kits]:
    """Has Bazel build the course's part, in its turn."""
    return builds.other(f"{stage}:playground", lambda: builds.kits(stage, "playground"))


def build(builds: Builds, mine: Mine, terminal: Terminal, exercises: list[Exercise],
          program: pathlib.Path) -> list[Exercise]:
    """Returns those of the exercises whose functions are in the engine. `program` is in a
    directory with the stage's name."""
    kits = prepare(builds, program.parent.name)
    builds.put_first([kits])
    try:
        while concurrent.futures.wait([kits], _POLL_SECONDS).not_done:
            terminal.status(f"Building: {builds.progress}")
        terminal.status("Compiling your functions")
        return link(mine, kits.result(), exercises, program)
    except BuildError as error:
        builds.forget()
        raise Failure(f"the playground does not build:\n{error}") from None
    finally:
        terminal.status("")


def link(mine: Mine, kits: Kits, exercises: list[Exercise],
         program: pathlib.Path) -> list[Exercise]:
    """The same, from what Bazel has built."""
    kit, = kits.kits
    bench = Workbench(mine.course, mine.build)
    used = [one for one in exercises if kit.has_source(one.file)]
    program.parent.mkdir(parents=True, exist_ok=True)
    with Workbench(mine.course, program.parent).alone():  # A check may go on meanwhile.
        objects = play.compile_functions(bench, mine, kits, used, program.parent)
        bench.link(kits, kit, objects, program)
    return used


def with_finished(builds: Builds, mine: Mine, terminal: Terminal,
                  stage: str) -> tuple[pathlib.Path, str]:
    """An engine with the exercises that are done, and a phrase that says which those are."""
    program = mine.build / "playground" / stage / "playground"
    used = build(builds, mine, terminal, play.finished(mine, stage), program)
    ids = ", ".join(one.id for one in used)
    return program, f"your {ids}" if used else "none of your functions yet"
