"""Reads the Markdown of missions/ and watch/. README.md describes those files."""
import re

_SCRIPT = re.compile(r"^```text\n(.*?)^```$", re.MULTILINE | re.DOTALL)


def sections(markdown: str) -> dict[str, str]:
    """The text below each heading, beginning with the title."""
    _, *parts = re.split(r"^##? (.*)\n", markdown, flags=re.MULTILINE)
    return dict(zip(parts[::2], parts[1::2]))


def paragraphs(section: str) -> list[str]:
    """Each in one line. The section's script is not among them."""
    return [" ".join(one.split()) for one in _SCRIPT.sub("", section).strip().split("\n\n")]


def items(section: str) -> list[str]:
    """Of a numbered list."""
    return [" ".join(one.split()) for one in re.split(r"(?m)^\d+\. ", section)[1:]]


def script(section: str) -> list[str]:
    """Its lines of commands."""
    return [line for block in _SCRIPT.findall(section) for line in block.splitlines()]
