"""Adds the path, the course's ordered list of steps, to the Markdown of the site's pages: headings
and "Next" links for the steps, the map, and the menu."""
import html
import posixpath
import re

from book import cards, markup
from book.map import map_html
from learn import markdown
from learn.path import reading, site, table
from learn.path.predictions import QUESTION_OPENING
from learn.path.steps import Step

_AFTER_TERMINAL_BOX = "\n## Run a stage\n"
_RAW_HTML = "\n```{raw} html\n%s\n```\n"
# A chapter's opening table, and its first commands, up to the next heading, question or step.
_OPENING_TABLE = re.compile(r"^\| \| \|\n(?:\|.*\n)+", re.MULTILINE)
_COMMANDS = re.compile(r"^## Run it in 60 seconds\n(.*?)(?=^## |^\*\*Predict|^<p class=\"stop)",
                       re.MULTILINE | re.DOTALL)
# The script of an interactive diagram, by the id of the step that shows it before its first
# question.
_DIAGRAMS = {"full-buffers": "buffer"}
_TOCTREE = "\n```{toctree}\n:hidden:\n:glob:\n%s\n\n%s\n```\n"
TESTS_OF_STAGES = _TOCTREE % ("", "../stage*/TESTS")  # The menu folds them into one entry.


def with_steps(name: str, page: str) -> str:
    """Returns the Markdown of the page `name` with an anchor and a heading before each of its
    reading steps, and a "Next" link after each. Also adds the map, and to the README the box on
    how to continue in a terminal."""
    lines, top = page.split("\n"), "../" * name.count("/")
    for step in reversed(site.path()):
        if step.stretch and step.page == f"{name}.md":
            start, end = step.stretch.start, step.stretch.end
            text = step.stretch.text
            if step.stretch.is_last:  # The site's "Next" link replaces that of the Markdown.
                text = text.rpartition("\nNext: ")[0]
            # Drops the command of an experiment, because that is the next step and shows it itself.
            text = markdown.rewritten(
                text, lambda block: "" if reading.starts_experiment(block) else block.source)
            if diagram := _DIAGRAMS.get(step.id):
                text = text.replace(QUESTION_OPENING, f'<div id="{diagram}"></div>'
                                    f"{markup.script_html(diagram, top)}\n\n{QUESTION_OPENING}", 1)
            anchor = f'\n\n<div id="{step.id}" class="stretch">{markup.banner_html(step)}</div>\n\n'
            text = anchor + text if start else text.replace("\n", anchor, 1)  # The title stays first.
            whole = f'<a class="whole" href="#after-{step.id}">Show the whole page</a>'
            onward = "".join([markup.next_html(step, top), markup.passed_html(step, top),
                              _skip_topic_html(step, top)])
            lines[start:end] = [text, f'\n<p class="stop" id="after-{step.id}">{onward}{whole}</p>\n']
    page = "\n".join(lines)
    if f"{name}.html" == site.MAP:
        page = page.replace("\n", f"\n{_RAW_HTML % map_html()}", 1) + _RAW_HTML % cards.cards_html()
    if re.fullmatch(r"stage\w+/README", name):
        page = _folded(page)
    if name == "README":
        box = _RAW_HTML % cards.terminal_box_html("./")
        page = page.replace(_AFTER_TERMINAL_BOX, box + _AFTER_TERMINAL_BOX)
    return page


def with_links_to_steps(page: str, top: str) -> str:
    """Links the mentions of steps that run in a browser. `./practice 6.4` becomes a link with the
    step's title, and a bare `6.4` becomes a link with that number."""
    steps = {step.id if step.kind == "quiz" else step.command.removeprefix("./practice "): step
             for step in site.path()
             if step.in_browser and step.kind in ("exercise", "hunt", "mission", "quiz")}

    def link(match: re.Match[str]) -> str:
        step = steps.get(match["name"])
        if not step or not match["command"] and step.kind not in ("exercise", "hunt"):
            return match[0]
        words = html.escape(step.title) if match["command"] else match["name"]
        return f'<a href="{top}{site.address(step)}">{words}</a>'

    return re.sub(r"`(?P<command>\./practice )?(?P<name>\d\.\d+|hunt \w|mission [\w-]+|quiz)`", link, page)


def _skip_topic_html(step: Step, top: str) -> str:
    """Returns a link that skips the step's topic, or "" if the topic is not optional."""
    if step.idea not in table.OPTIONAL:
        return ""
    raft = next(one for one in site.after(step.id) if one.in_browser and one.subject != table.NETWORKS)
    return (f'<small class="passed">This topic is optional: you may <a href="{top}{site.address(raft)}">'
            "go on with Raft</a>.</small>")


def _folded(chapter: str) -> str:
    """Folds a chapter's opening table and first commands, so that its problem comes first."""
    chapter = _OPENING_TABLE.sub(r'<details class="aside"><summary>What this stage can do</summary>'
                        r"\n\n\g<0>\n</details>\n", chapter, count=1)
    return _COMMANDS.sub(r'<details class="aside" id="run-it-in-60-seconds"><summary>Run it on your '
                         r"machine</summary>\n\1\n</details>\n\n", chapter, count=1)


def menu() -> str:
    """Returns a Sphinx toctree for each section of the index, docs/README.md, with the pages that
    the section links to. Sphinx warns about a page that is in no toctree."""
    groups: dict[str, list[str]] = {}
    for block in markdown.parse((site.COURSE.root / "docs/README.md").read_text(encoding="utf-8")):
        if block.level == 2:
            pages = groups[block.text] = []
        for link in markdown.links(block):
            if not link.endswith("/TESTS.md"):  # TESTS_OF_STAGES has these.
                pages.append(posixpath.normpath(f"docs/{link}").removesuffix(".md"))
    groups["To look up"].append("docs/README")
    return "".join(_TOCTREE % (f":caption: {caption}", "\n".join(pages))
                   for caption, pages in groups.items())
