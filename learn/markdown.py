"""Parses Markdown for the terminal, the web site and the tools, with markdown-it-py."""
from __future__ import annotations

import dataclasses
import functools
import re
import sys
from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from markdown_it import MarkdownIt
    from markdown_it.token import Token

# A Python from elsewhere, such as pyenv's, does not look here. The parser runs with any of them.
_DEBIANS_PACKAGES = "/usr/lib/python3/dist-packages"


@dataclasses.dataclass
class Block:
    """A paragraph, a heading, a fenced code block, a list, an item of a list, and so on."""
    kind: str  # the parser's name for it, such as "paragraph", "fence" or "bullet_list"
    start: int  # Its lines in the text are [start, end), counted from 0.
    end: int
    source: str  # those lines, without the last line break
    text: str  # of a paragraph, a heading or a cell: its Markdown; of a code block: the code
    info: str  # the words after an opening fence, or the number of a list's item
    markup: str  # such as "##" for a heading, and "-" or "." for a list's item
    children: list[Block] = dataclasses.field(default_factory=list)

    @property
    def lines(self) -> list[str]:
        """The lines of a code block."""
        return self.text.splitlines()

    @property
    def level(self) -> int:
        """1 for a page's title, 2 for a section's heading, and so on; 0 for any other block."""
        return len(self.markup) if self.kind == "heading" else 0


@functools.lru_cache(maxsize=8)  # Several modules read the same page, one after the other.
def parse(markdown: str) -> list[Block]:
    """Returns the text's outermost blocks. The caller must not change them."""
    lines = markdown.split("\n")
    page = Block("page", 0, len(lines), markdown, "", "", "")
    parents = [page]
    for token in _block_parser().parse(markdown):
        if token.nesting < 0:
            parents.pop()
        elif token.type == "inline":
            parents[-1].text = token.content
        else:
            start, end = token.map or (parents[-1].start, parents[-1].end)
            source = "\n".join(lines[start:end]).rstrip("\n")
            block = Block(token.type.removesuffix("_open"), start, start + source.count("\n") + 1,
                          source, token.content, token.info, token.markup)
            parents[-1].children.append(block)
            if token.nesting > 0:
                parents.append(block)
    return page.children


def walk(blocks: Iterable[Block]) -> Iterator[Block]:
    """Yields each block, and then those within it."""
    for block in blocks:
        yield block
        yield from walk(block.children)


def fences(markdown: str, language: str) -> list[Block]:
    """Returns the fenced code blocks whose opening fence has `language` as its first word."""
    return [block for block in walk(parse(markdown))
            if block.kind == "fence" and block.info.partition(" ")[0] == language]


def rewritten(markdown: str, change: Callable[[Block], str]) -> str:
    """Returns the text with change(block) in place of the source of each outermost block."""
    lines = markdown.split("\n")
    for block in reversed(parse(markdown)):
        lines[block.start:block.end] = [change(block)]
    return "\n".join(lines)


def spans(paragraph: str) -> list[Token]:
    """Returns a paragraph's pieces of text and code, and the beginning and end of each style."""
    return _inline_parser().parseInline(paragraph)[0].children or []


def links(block: Block) -> list[str]:
    """Returns the targets of the links in the block."""
    return _attributes(block, "link_open", "href")


def pictures(block: Block) -> list[str]:
    """Returns the files of the pictures in the block."""
    return _attributes(block, "image", "src")


def anchor(heading: Block) -> str:
    """Returns what follows the "#" in a link to the heading, by GitHub's rule."""
    words = "".join(span.content for span in spans(heading.text)
                    if span.type in ("text", "code_inline"))
    return re.sub(r"[^\w\- ]", "", words.strip().lower()).replace(" ", "-")


def html_of_sentence(sentence: str) -> str:
    """Renders a text whose only markup is backticks, such as an exercise's rule or a comment.
    Each URL becomes a link."""
    return _with_links(_plain_parser().renderInline(sentence))


def html_of_paragraphs(text: str) -> str:
    """Like html_of_sentence(), for a text that has paragraphs and lists."""
    return _with_links(_plain_parser().render(text))


def _with_links(html: str) -> str:
    return re.sub(r"https://[^\s<]*\w", r'<a href="\g<0>" target="_blank">\g<0></a>', html)


def _attributes(block: Block, span_type: str, name: str) -> list[str]:
    return [str(span.attrs[name]) for one in walk([block])
            if one.kind in ("paragraph", "heading", "th", "td")
            for span in spans(one.text) if span.type == span_type]


@functools.cache
def _block_parser() -> MarkdownIt:
    """./practice parses all lessons at its start. So spans() parses a paragraph only on demand, and
    the line ends stay as Python has read them."""
    return _new_parser("commonmark").enable("table").disable(["inline", "normalize"])


@functools.cache
def _inline_parser() -> MarkdownIt:
    return _new_parser("commonmark")


@functools.cache
def _plain_parser() -> MarkdownIt:
    return _new_parser("zero").enable(["backticks", "list"])


def _new_parser(preset: str) -> MarkdownIt:
    """Imports the package only now, so that a command's --help works before it is installed."""
    sys.path.append(_DEBIANS_PACKAGES)
    try:
        from markdown_it import MarkdownIt
    except ModuleNotFoundError:
        sys.exit("This command needs the Python package markdown-it-py.\n"
                 "  On Debian or Ubuntu:  sudo apt-get install python3-markdown-it\n"
                 "  Without root:         set the PATH that ./check prints\n"
                 f"  Elsewhere:            {sys.executable} -m pip install markdown-it-py")
    finally:
        sys.path.pop()
    return MarkdownIt(preset)
