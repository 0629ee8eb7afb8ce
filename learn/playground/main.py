"""./practice playground 6: builds the stage's engine with the learner's functions, and runs it."""
import pathlib
import runpy

from learn.playground.engine import Engine
from learn.playground.screen import Screen
from learn.practice import play
from learn.practice.course import Exercise, Failure
from learn.practice.kits import Bazel, BuildError, Kits, Workbench
from learn.practice.mine import Mine
from learn.practice.terminal import Terminal


def main(mine: Mine, terminal: Terminal, words: list[str]) -> int:
    features = runpy.run_path(str(mine.course.root / "tools/stages.bzl"))
    stages = {name: stage for stage in features["stages_with"]("peers")
              for name in (stage, _number(stage))}
    if len(words) != 1 or words[0] not in stages:
        first, *_, last = map(_number, stages.values())
        raise Failure(f"the playground needs a stage from {first} to {last}. "
                      "For example: ./practice playground 6")
    stage = stages[words[0]]
    has_elections = features["what_has"](stage)["elections"]
    program = mine.build / "playground" / stage / "playground"
    try:
        kits = Bazel(mine.course.root).build(
            stage, "playground", lambda progress: terminal.status(f"Building: {progress}"))
        terminal.status("Compiling your functions")
        used = link(mine, kits, play.finished(mine, stage), program)
    except BuildError as error:
        raise Failure(f"the playground does not build:\n{error}") from None
    finally:
        terminal.status("")
    terminal.show([terminal.paint("bold", f"Playground · Stage {_number(stage)}"), "",
                   *terminal.wrap(_welcome(used, has_elections)), ""])
    with Engine(program, program.with_name("output.txt")) as engine:
        screen = Screen(terminal, engine)
        screen.run("cluster 3")
        screen.converse()
    return 0


def link(mine: Mine, kits: Kits, done: list[Exercise], program: pathlib.Path) -> list[Exercise]:
    """Links an engine. Returns the exercises whose functions are in it."""
    kit, = kits.kits
    bench = Workbench(mine.course, mine.build)
    used = [one for one in done if kit.has_source(one.file)]
    program.parent.mkdir(parents=True, exist_ok=True)
    with bench.alone():
        objects = play.compile_functions(bench, mine, kits, used, program.parent)
        bench.link(kits, kit, objects, program)
    return used


def _number(stage: str) -> str:
    return stage.removeprefix("stage").partition("_")[0]


def _welcome(used: list[Exercise], has_elections: bool) -> str:
    whose = f"your {', '.join(one.id for one in used)}" if used else "none of your functions yet"
    first = ("No election begins until you say so: try nominate 1." if has_elections else
             "Node 1 always leads. Try: put color red")
    return (f"These nodes are simulated. They run the stage's real code, with {whose}. "
            f"Type help for the commands, and quit to leave.\n{first}")
