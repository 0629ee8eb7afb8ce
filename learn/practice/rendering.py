"""Renders the Markdown of the course's pages as lines for a terminal.

It knows only a part of CommonMark. learn/path/markdown_test.py fails if a text needs more.
"""
import dataclasses
import html
import pathlib
import re
import string
import textwrap
from collections.abc import Iterator

from learn.practice.terminal import TERM_COLOURS, Terminal

PICTURE = re.compile(r"!\[(?P<description>[^]]*)\]\((?P<picture>\S+)\)")

_ITEM = r" *(?:[-*]|\d+\.) "  # the mark of a list item
# Matches one block. The name of the group that matches tells its kind.
_BLOCK = re.compile("|".join([
    r"^ *```(?P<info>.*)\n(?P<code>(?s:.*?))^ *```$",
    PICTURE.pattern,
    r"^#+ (?:Part \d+: )?(?P<heading>.*)",  # Drops "Part N: ": the path skips some parts.
    r"(?P<table>^\|.*\n\|---.*(?:\n\|.*)*)",
    r"(?P<quote>^>.*(?:\n>.*)*)",
    r"^(?P<indented>    .*(?:\n    .*)*)",
    rf"(?P<prose>(?:^{_ITEM}|\S).*(?:\n(?! *(?:```|$)).*)*)"]), re.MULTILINE)
# A link. Its target may have pairs of parentheses, and its title any, as a line of C++ does.
_LINK = r'\[(?P<link>(?:[^][`]|`[^`]*`)+)\]\((?P<target>(?:[^\s()]|\([^\s()]*\))+)(?: "[^"]*")?\)'
# Matches inline markup. The group "term" is text in italics, which the pages use for a new term.
_INLINE = re.compile("|".join([
    rf"\\(?P<escaped>[{re.escape(string.punctuation)}])", r"(?P<entity>&#?\w+;)",
    r"(?P<ticks>`+)(?P<code>.+?)(?P=ticks)", r"<code>(?P<tagged>.*?)</code>",
    _LINK, r"<(?P<address>https?://[^\s>]+)>",
    r"\*\*(?P<bold>.+?)\*\*", r"(?<!\w)\*(?P<term>[^\s*][^*]*)\*", r"</?(?:a|i)\b[^>]*>"]))
# A log entry in a table of the playground, such as "[1 no-op]", which has the Raft term 1.
_ENTRY = re.compile(r"[\[(<](?P<term>\d+) [a-z][^\])>]*[\])>]")
# While a paragraph is wrapped, one placeholder character stands for each change of style.
# Afterwards it becomes an escape sequence (_COLOURED) or plain text (_PLAIN).
_CODE, _END_OF_CODE, _BOLD, _END_OF_BOLD = _STYLES = "\x01", "\x02", "\x03", "\x04"
_COLOURED = dict(zip(map(ord, _STYLES), ["\x1b[36m", "\x1b[39m", "\x1b[1m", "\x1b[22m"]))
_PLAIN = dict(zip(map(ord, _STYLES), ["`", "`", "", ""]))


@dataclasses.dataclass(frozen=True)
class Block:
    """A paragraph, a heading, a table, a picture or a piece of code."""
    lines: list[str]
    is_heading: bool = False
    is_lead_in: bool = False  # It ends with a colon, and so announces the next block.
    links: tuple[str, ...] = ()  # their targets


def paragraphs(markdown: str, terminal: Terminal, folder: pathlib.Path) -> Iterator[list[str]]:
    """Yields the lines of each of blocks()."""
    return (block.lines for block in blocks(markdown, terminal, folder))


def blocks(markdown: str, terminal: Terminal, folder: pathlib.Path) -> Iterator[Block]:
    """Renders each block of the text. `folder` is the page's directory. The picture NAME.svg is
    replaced by the text in NAME.txt, or else by its description."""
    for block in _BLOCK.finditer(markdown):
        if block["code"] is not None:
            lines = _code(block["info"], block["code"].splitlines(), terminal)
        elif block["picture"]:
            drawn = (folder / block["picture"]).with_suffix(".txt")
            lines = (_code("", drawn.read_text("utf-8").splitlines(), terminal) if drawn.exists()
                     else wrapped(f"**Picture.** {block['description']}", terminal))
        elif block["heading"]:
            lines = wrapped(f"**{block['heading']}**", terminal)
        elif block["table"]:
            lines = list(_table(block["table"], terminal))
        elif block["indented"]:
            lines = block["indented"].split("\n")
        elif block["quote"]:
            lines = _prose(re.sub(r"(?m)^> ?", "", block["quote"]), terminal, "    ")
        else:
            lines = _prose(block["prose"], terminal)
        if lines:
            text = block["prose"] or block["table"] or block["quote"] or ""
            links = tuple(one["target"] for one in re.finditer(_LINK, " ".join(text.split())))
            yield Block(lines, is_heading=bool(block["heading"]), is_lead_in=text.endswith(":"),
                        links=links)


def _prose(markdown: str, terminal: Terminal, indent: str = "") -> list[str]:
    """Renders a paragraph, and the list that it may be or end with."""
    items: list[tuple[str, str]] = []  # each with its mark; the paragraph has none
    for line in markdown.split("\n"):
        found = re.match(_ITEM, line)
        if found and (not items or _begins_item(found[0], items[-1][0])):
            items.append((found[0], line[found.end():]))
        else:
            mark, text = items.pop() if items else ("", "")
            items.append((mark, f"{text} {line}"))
    return [line for mark, text in items for line in wrapped(text, terminal, indent + mark)]


def _begins_item(mark: str, mark_before: str) -> bool:
    """Whether a line that begins with `mark` is a new item. As in CommonMark, no number but 1 can
    begin a list within a paragraph, or within the text of an item."""
    is_within_text = not mark_before or mark.startswith(" " * len(mark_before))
    return not is_within_text or mark.strip() in ("-", "*", "1.")


def wrapped(markdown: str, terminal: Terminal, mark: str = "") -> list[str]:
    """Styles and wraps one paragraph. With `mark`, it is a list item with a hanging indent."""
    lines = textwrap.wrap(_styled(" ".join(markdown.split())).strip(), terminal.width,
                          initial_indent=mark, subsequent_indent=" " * len(mark),
                          break_long_words=False, break_on_hyphens=False)
    return [line.translate(_COLOURED if terminal.has_colours else _PLAIN) for line in lines]


def diff_line(line: str, terminal: Terminal) -> str:
    """Colours one line of a diff."""
    if line.startswith(("--- ", "+++ ", "=== ")):
        return terminal.paint("bold", line)
    colour = {"-": "red", "+": "green", "@": "blue"}.get(line[:1])
    return terminal.paint(colour, line) if colour else line


def _styled(text: str) -> str:
    """Replaces inline markup with the placeholders of _STYLES, and each link with its text."""
    def styled(span: re.Match[str]) -> str:
        if span["code"] or span["tagged"]:
            return _CODE + (span["code"] or html.unescape(span["tagged"])) + _END_OF_CODE
        if inner := span["bold"] or span["term"]:
            return _BOLD + _styled(inner).strip() + _END_OF_BOLD
        if span["entity"]:
            return html.unescape(span["entity"])
        return span["escaped"] or span["address"] or _styled(span["link"] or "")

    return _INLINE.sub(styled, text)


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


def _table(table: str, terminal: Terminal) -> Iterator[str]:
    """Renders each row as a list item, with one line for each cell, labelled with its column."""
    def cells_of(line: str) -> list[str]:
        between_bars = re.split(r"(?<!\\)\|", line)[1:-1]
        return [cell.strip().replace("\\|", "|") for cell in between_bars]

    names, _separator, *rows = map(cells_of, table.split("\n"))
    for row in rows:
        if not any(names):
            yield from wrapped(": ".join(row), terminal, "- ")
            continue
        for column, (name, cell) in enumerate(zip(names, row)):
            if cell:
                yield from wrapped(f"*{name}:* {cell}" if name else cell, terminal,
                                   "  " if column else "- ")
