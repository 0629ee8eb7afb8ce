"""Loads the playground scripts of watch/EXERCISE.md. A script is a list of commands that exposes
typical mistakes in the function that a learner writes for that exercise."""
import dataclasses
import pathlib
import re

from learn.playground.engine import Engine
from learn.playground.sections import paragraphs, script, sections

JUDGE = "judge guarantees"  # the command that makes a new engine check Raft's guarantees
STARTER = "start.cc"  # in Script.mistakes, stands for the exercise's starting code


@dataclasses.dataclass(frozen=True)
class Script:
    title: str
    text: str  # describes what the script tries, but claims no outcome
    lines: list[str]  # The first command creates a cluster.
    # Names of the exercise's known mistakes, and the guarantee that each breaks in this script.
    # That is empty if the mistake only crashes a node.
    mistakes: dict[str, str]


def load(root: pathlib.Path, exercise: str) -> list[Script]:
    """Returns the exercise's scripts; most exercises have none. `root` is the course's
    directory."""
    file = root / f"learn/playground/watch/{exercise}.md"
    if not file.exists():
        return []
    # Each section but the first, the file's title, is a script: prose, and a block of commands.
    _, *parts = sections(file.read_text(encoding="utf-8")).items()
    return [Script(title, paragraphs(text)[0], script(text),
                   dict(re.findall(r"(?m)^- `(.+)` (?:breaks (.+)|crashes a node)\.$", text)))
            for title, text in parts]


def breach_in(engine: Engine, lines: list[str]) -> str:
    """Runs the lines, up to the first invalid one. Returns a sentence that names the guarantee that
    they break, or "". REQUIRES: the engine has run the command JUDGE."""
    for line in lines:
        report = engine.run(line)[-1]
        if report["mistake"]:  # The engine has refused the command.
            break
    return report["verdict"]["text"]
