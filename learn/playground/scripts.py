"""The scripts that put an exercise's function to the test, from watch/EXERCISE.md."""
import dataclasses
import pathlib
import re

from learn.playground.engine import Engine
from learn.playground.sections import paragraphs, script, sections

JUDGE = "judge guarantees"  # A new engine gets this before a script.
STARTER = "start.cc"  # as the name of a mistake


@dataclasses.dataclass(frozen=True)
class Script:
    title: str
    text: str  # what it tries; it claims no outcome
    lines: list[str]  # The first one founds a cluster.
    # Names of the exercise's known mistakes, and the guarantee that each breaks in this script.
    # That is empty if the mistake only crashes a node.
    mistakes: dict[str, str]


def load(root: pathlib.Path, exercise: str) -> list[Script]:
    """None, for most exercises. `root` is the course's directory."""
    file = root / f"learn/playground/watch/{exercise}.md"
    if not file.exists():
        return []
    _, *parts = sections(file.read_text(encoding="utf-8")).items()
    return [Script(title, paragraphs(text)[0], script(text),
                   dict(re.findall(r"(?m)^- `(.+)` (?:breaks (.+)|crashes a node)\.$", text)))
            for title, text in parts]


def breach_in(engine: Engine, lines: list[str]) -> str:
    """Plays the lines, up to a mistake. Says which guarantee they break, if any.
    REQUIRES: the engine has got JUDGE."""
    for line in lines:
        report = engine.run(line)[-1]
        if report["mistake"]:
            break
    return report["verdict"]["text"]
