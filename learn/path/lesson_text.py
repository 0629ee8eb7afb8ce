"""The Markdown that a terminal shows for a step: an excerpt of a page, adapted to ./practice."""
import pathlib
import re

from learn import markdown
from learn.path import reading, sources
from learn.path.steps import Step

# The parts of a chapter that are only for a reader of its README: the link to its tests, and
# commands that need another shell.
_LEFT_OUT = re.compile(r"^\| Tests \| .*\n|^## Run it in 60 seconds\n(?:(?!##).*\n)*", re.MULTILINE)
# The diff of the function that a learner on the path has just written.
_JUST_WRITTEN = re.compile(r"--- stage1_client/\S+\n-Reply Client::call\(")
# A page tells its reader which command or link comes next. In ./practice a key does that, so these
# substitutions rewrite or delete such sentences.
_WITH_KEYS = {
    re.compile(r"(?ms)^Next: .*"): "",
    re.compile(r"(it yourself:\*\*)\s+`./practice "): r"\1 press `n` for `",
    re.compile(r"(?<=`)\./practice (?=hunt \d`)"): "",
    re.compile(r"the\s+number\s+after\s+its\s+name\s+is\s+the\s+line"):
        "the bottom of the screen will say what to press",
    reading.PAPER: r"\g<0>Press `o` to open it.\n",
    re.compile(r"`./practice (?:mission [\w-]+|quiz)`"): "Press `n` for it.",
    re.compile(r"\*\*This detour is optional\.\*\*(?:.+\n)+"):
        r"\g<0>Press `g` to go on with Raft. `./practice networks` brings you back.\n",
}
# The start of a link whose text may be a path, as in [server/api.cc:23](server/api.cc#L23).
_LINKED_NAME = re.compile(r"(?<=\[)[\w./-]+(?=(?::\d+)?\]\((?P<target>[\w./-]+))")


def text_of(step: Step, root: pathlib.Path) -> str:
    """Returns the step's excerpt, as its page has it. `root` is the course's directory."""
    if step.stretch:
        return step.stretch.text
    file, _, section = step.page.partition("#")
    text = (root / file).read_text(encoding="utf-8", errors="replace")
    headings = [block for block in markdown.parse(text) if block.level]
    start = next((one.start for one in headings if markdown.anchor(one) == section), 0)
    # A project's page is a manual: its first section says what it is about.
    end = next((one.start for one in headings if one.level == 2 and one.start > start), None)
    return "\n".join(text.split("\n")[start:end])


def passages_of(step: Step, root: pathlib.Path) -> list[str]:
    """Returns the adapted text before each of the step's questions, and then the rest."""
    lines = text_of(step, root).split("\n")
    passages, at = [], 0
    if stretch := step.stretch:
        for question in stretch.predictions:
            passages.append(lines[at:question.start - stretch.start])
            at = question.end - stretch.start
    return [_adapted("\n".join(passage) + "\n", step.page) for passage in [*passages, lines[at:]]]


def _adapted(text: str, page: str) -> str:
    def from_root(name: re.Match[str]) -> str:
        """A learner's shell is in the course's directory, and not in that of the page."""
        path = sources.path_of(name["target"], page)
        return path if f"/{path}".endswith(f"/{name[0]}") else name[0]

    def unless_left_out(block: markdown.Block) -> str:
        is_left_out = reading.starts_experiment(block) or _JUST_WRITTEN.match(block.text)
        return "" if is_left_out else block.source

    text = markdown.rewritten(_LEFT_OUT.sub("", text), unless_left_out)
    for sentence, with_key in _WITH_KEYS.items():
        text = sentence.sub(with_key, text)
    return _LINKED_NAME.sub(from_root, text)
