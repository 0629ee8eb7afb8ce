"""./practice playground 6: builds the stage's engine with the learner's functions, and runs it."""
import contextlib

from learn.bzl_tables import stages_with, what_has
from learn.playground import building
from learn.playground.engine import Engine
from learn.playground.screen import Screen
from learn.practice.builds import Builds
from learn.practice.course import Failure
from learn.practice.kits import Workbench
from learn.practice.mine import Mine
from learn.practice.terminal import Terminal


def main(mine: Mine, terminal: Terminal, words: list[str]) -> int:
    """`words` are the arguments after "playground"."""
    stages = {name: stage for stage in stages_with("peers") for name in (stage, _number(stage))}
    if not stages:
        raise Failure("the playground needs a stage with several nodes, and this tag has none. "
                      "To get all stages: git switch main")
    if len(words) != 1 or words[0] not in stages:
        numbers = [_number(stage) for stage in stages.values()]
        example = "6" if "6" in numbers else numbers[-1]
        raise Failure(f"the playground needs a stage from {numbers[0]} to {numbers[-1]}. "
                      f"For example: ./practice playground {example}")
    stage = stages[words[0]]
    has_elections = what_has(stage)["elections"]
    with contextlib.closing(Builds(mine.course, Workbench(mine.course, mine.build))) as builds:
        program, functions_phrase = building.with_finished(builds, mine, terminal, stage)
    terminal.show([terminal.paint("bold", f"Playground · Stage {_number(stage)}"), "",
                   *terminal.wrap(_welcome(functions_phrase, has_elections)), ""])
    with Engine(program, program.with_name("output.txt")) as engine:
        screen = Screen(terminal, engine)
        screen.run("cluster 3")
        screen.interact()
    return 0


def _number(stage: str) -> str:
    return stage.removeprefix("stage").partition("_")[0]


def _welcome(functions_phrase: str, has_elections: bool) -> str:
    """`functions_phrase` names the learner's functions in the engine: "your 6.4, 6.5"."""
    first = ("No election begins until you say so: try nominate 1." if has_elections else
             "Node 1 always leads. Try: put color red")
    return (f"These nodes are simulated. They run the stage's real code, with {functions_phrase}. "
            f"Type help for the commands, help cut for one of them, and quit to leave.\n{first}")
