"""Builds the playground's engine with the functions that a learner has written."""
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
    """Queues the Bazel build of the stage's kit, and returns its future."""
    return builds.submit(f"{stage}:playground", lambda: builds.kits(stage, "playground"))


def build(builds: Builds, mine: Mine, terminal: Terminal, exercises: list[Exercise],
          program: pathlib.Path) -> list[Exercise]:
    """Builds `program`, and shows the progress. Returns the exercises whose functions it contains.
    The directory of `program` must have the stage's name."""
    kits = prepare(builds, program.parent.name)
    builds.put_first([kits])
    try:
        while concurrent.futures.wait([kits], _POLL_SECONDS).not_done:
            terminal.status(f"Building: {builds.progress}")
        terminal.status("Compiling your functions")
        return link(builds.bench, mine, kits.result(), exercises, program)
    except BuildError as error:
        builds.forget()  # The next attempt builds again.
        raise Failure(f"the playground does not build:\n{error}") from None
    finally:
        terminal.status("")


def link(compiler: Workbench, mine: Mine, kits: Kits, exercises: list[Exercise],
         program: pathlib.Path) -> list[Exercise]:
    """Links `program` from a kit that is already built. Returns the exercises whose functions it
    contains."""
    kit, = kits.kits
    used = [exercise for exercise in exercises if kit.has_source(exercise.file)]
    program.parent.mkdir(parents=True, exist_ok=True)
    # This locks only the program's directory, so an exercise can be checked meanwhile.
    with Workbench(mine.course, program.parent).locked():
        objects = play.compile_functions(compiler, mine, kits, used, program.parent)
        compiler.link(kits, kit, objects, program)
    return used


def with_finished(builds: Builds, mine: Mine, terminal: Terminal,
                  stage: str) -> tuple[pathlib.Path, str]:
    """Builds an engine with all finished exercises. Returns its path, and a phrase that names them,
    such as "your 6.4, 6.5"."""
    program = mine.build / "playground" / stage / "playground"
    used = build(builds, mine, terminal, play.finished(mine, stage), program)
    ids = ", ".join(exercise.id for exercise in used)
    return program, f"your {ids}" if used else "none of your functions yet"
