"""Renders the Markdown of the course's pages as lines for a terminal."""
import dataclasses
import pathlib
import re
import textwrap
from collections.abc import Iterator

from learn import markdown
from learn.practice.terminal import TERM_COLOURS, Terminal

_PART = re.compile(r"^Part \d+: ")  # A heading drops it, because the path skips some parts.
# A log entry in a table of the playground, such as "[1 no-op]", which has the Raft term 1.
_ENTRY = re.compile(r"[\[(<](?P<term>\d+) [a-z][^\])>]*[\])>]")
# While a paragraph is wrapped, one placeholder character stands for each change of style.
# Afterwards it becomes an escape sequence (_COLOURED) or plain text (_PLAIN).
_CODE, _END_OF_CODE, _BOLD, _END_OF_BOLD = _STYLES = "\x01", "\x02", "\x03", "\x04"
_COLOURED = dict(zip(map(ord, _STYLES), ["\x1b[36m", "\x1b[39m", "\x1b[1m", "\x1b[22m"]))
_PLAIN = dict(zip(map(ord, _STYLES), ["`", "`", "", ""]))
# The placeholder for each kind of markup. Italics, which the pages use for a new term, become bold.
_MARKUP = {"strong_open": _BOLD, "strong_close": _END_OF_BOLD, "em_open": _BOLD,
           "em_close": _END_OF_BOLD}
_TAGS = {"<code>": _CODE, "</code>": _END_OF_CODE}


@dataclasses.dataclass(frozen=True)
class Block:
    """A paragraph, a list, a heading, a table, a picture or a piece of code."""
    lines: list[str]
    is_heading: bool = False
    is_lead_in: bool = False  # It ends with a colon, and so announces the next block.
    links: tuple[str, ...] = ()  # their targets


def paragraphs(text: str, terminal: Terminal, folder: pathlib.Path) -> Iterator[list[str]]:
    """Yields the lines of each of blocks()."""
    return (block.lines for block in blocks(text, terminal, folder))


def blocks(text: str, terminal: Terminal, folder: pathlib.Path) -> Iterator[Block]:
    """Renders each block of the text. `folder` is the page's directory. The picture NAME.svg is
    replaced by the text in NAME.txt, or else by its description."""
    for block in markdown.parse(text):
        if lines := _lines(block, terminal, folder):
            yield Block(lines, is_heading=block.kind == "heading",
                        is_lead_in=block.source.endswith(":"), links=tuple(markdown.links(block)))


def _lines(block: markdown.Block, terminal: Terminal, folder: pathlib.Path,
           mark: str = "") -> list[str]:
    """Renders a block. `mark` begins the first line of its prose, and indents the others."""
    if block.kind == "heading":
        return _filled(_BOLD + _styled(_PART.sub("", block.text)) + _END_OF_BOLD, terminal, mark)
    if block.kind == "fence":
        return _code(block.info, block.lines, terminal)
    if block.kind == "code_block":
        return block.source.split("\n")
    if block.kind == "table":
        return list(_table(block, terminal))
    if block.text.startswith("!["):
        drawn = (folder / markdown.pictures(block)[0]).with_suffix(".txt")
        if drawn.exists():
            return _code("", drawn.read_text("utf-8").splitlines(), terminal)
    if block.kind == "blockquote":
        mark += "    "
    if block.kind == "list_item":
        mark += f"{block.info}{block.markup} "
    lines = wrapped(block.text, terminal, mark)
    for child in block.children:
        lines += _lines(child, terminal, folder, " " * len(mark) if lines else mark)
    return lines


def wrapped(paragraph: str, terminal: Terminal, mark: str = "") -> list[str]:
    """Styles and wraps one paragraph. With `mark`, it is a list item with a hanging indent."""
    return _filled(_styled(paragraph), terminal, mark)


def _filled(styled: str, terminal: Terminal, mark: str) -> list[str]:
    lines = textwrap.wrap(styled, terminal.width,
                          initial_indent=mark, subsequent_indent=" " * len(mark),
                          break_long_words=False, break_on_hyphens=False)
    return [line.translate(_COLOURED if terminal.has_colours else _PLAIN) for line in lines]


def diff_line(line: str, terminal: Terminal) -> str:
    """Colours one line of a diff."""
    if line.startswith(("--- ", "+++ ", "=== ")):
        return terminal.paint("bold", line)
    colour = {"-": "red", "+": "green", "@": "blue"}.get(line[:1])
    return terminal.paint(colour, line) if colour else line


def _styled(paragraph: str) -> str:
    """Replaces inline markup with the placeholders of _STYLES, and each link with its text."""
    styled = ""
    for span in markdown.spans(" ".join(paragraph.split())):
        if span.type == "code_inline":
            styled += _CODE + span.content + _END_OF_CODE
        elif span.type == "html_inline":
            styled += _TAGS.get(span.content, "")
        elif span.type == "image":
            styled += _styled(f"**Picture.** {span.content}")
        else:
            styled += _MARKUP.get(span.type, span.content)
    return styled.strip()


def _code(info: str, lines: list[str], terminal: Terminal) -> list[str]:
    """Renders a code block; `info` is the text after its opening fence. Long lines are not wrapped,
    so that a reader can copy a command."""
    # Drop the indent if only that keeps the code from fitting, as with 80 columns of source.
    columns = terminal.width + 1
    indent = "" if columns - 2 < max(map(len, lines), default=0) <= columns else "  "
    lines = [diff_line(line, terminal) if info == "diff" else line for line in lines]
    if info.startswith("playground"):
        lines = [_playground_line(line, terminal) for line in lines]
    # A page marks a block so if its output appears only after the cluster has had some time.
    if info.endswith("eventually"):
        lines.append(terminal.paint("dim", "(If you see something else, repeat the command.)"))
    return [(indent + line).rstrip() for line in lines]


def _playground_line(line: str, terminal: Terminal) -> str:
    """Colours the line's command, and each log entry by its term."""
    line = re.sub(r"^> \S+(?: \S+)*", lambda typed: terminal.paint("blue", typed[0]), line)
    return _ENTRY.sub(lambda entry: terminal.paint(
        f"ink{int(entry['term']) % len(TERM_COLOURS)}", entry[0]), line)


def _table(table: markdown.Block, terminal: Terminal) -> Iterator[str]:
    """Renders each row as a list item, with one line for each cell, labelled with its column."""
    names, *rows = ([cell.text for cell in row.children]
                    for row in markdown.walk([table]) if row.kind == "tr")
    for row in rows:
        if not any(names):
            yield from wrapped(": ".join(row), terminal, "- ")
            continue
        for column, (name, cell) in enumerate(zip(names, row)):
            if cell:
                yield from wrapped(f"*{name}:* {cell}" if name else cell, terminal,
                                   "  " if column else "- ")
