"""The words and scripts of the missions, from missions/NAME.md. The engine judges them."""
import dataclasses
import pathlib

from learn.playground.sections import items, paragraphs, script, sections


@dataclasses.dataclass(frozen=True)
class Mission:
    """In its texts, an empty line separates paragraphs, and backticks are the only markup."""
    name: str
    title: str
    stage: int
    task: str
    goal: str
    rules: str
    set_up: list[str]
    hints: list[str]
    solution: list[str]
    lesson: str

    @property
    def opening(self) -> list[str]:
        """The lines that begin it in a new engine."""
        return [*self.set_up, f"judge {self.name}"]

    @property
    def step(self) -> str:
        """Its name on the path, and in a learner's progress."""
        return f"mission-{self.name}"


def load(root: pathlib.Path) -> dict[str, Mission]:
    """By name, in the order of their stages. `root` is the course's directory."""
    found = map(_read, (root / "learn/playground/missions").glob("*.md"))
    return {one.name: one for one in sorted(found, key=lambda one: (one.stage, one.name))}


def _read(file: pathlib.Path) -> Mission:
    parts = sections(file.read_text(encoding="utf-8"))
    title = next(iter(parts))

    def prose(heading: str) -> str:
        return "\n\n".join(paragraphs(parts[heading]))

    return Mission(name=file.stem, title=title, stage=int(prose(title).removeprefix("Stage ")),
                   task=prose("Task"), goal=prose("Goal"), rules=prose("Rules"),
                   set_up=script(parts["Set-up"]), hints=items(parts["Hints"]),
                   solution=script(parts["Solution"]), lesson=prose("Lesson"))
