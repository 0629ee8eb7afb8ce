"""Searches the course for the names and sentences that a change has removed from its sources.

The quick checks of stages_refresh.py read no prose, no starting code and no quoted output, so only
a search finds an old name there. A match may be about something else, so it fails no check.
"""
import shlex
from collections.abc import Iterator

import stages_parts
from learn.bzl_tables import copies_of_stages, is_course_file
from stages_git import Git

# More matches than this are only counted. Such a name, as `tick`, usually has other meanings too.
LINES_MAX = 60


def defined_names(sources: list[str]) -> set[str]:
    """Returns the names of the functions, types, members and constants that the texts define."""
    return {name for text in sources for place in stages_parts.definitions(text.split("\n"))
            for name in place.names if name}


def sentences(sources: list[str]) -> set[str]:
    """Returns the string literals that have several words, without punctuation at their ends."""
    literals = (found[0] for text in sources for found in stages_parts.NOT_CODE.finditer(text)
                if found[0].startswith('"'))
    texts = (literal[1:-1].removesuffix(r"\n").strip(" ,.:;") for literal in literals)
    return {text for text in texts if " " in text}


def removed(before: list[str], after: list[str]) -> list[str]:
    """Returns the names and sentences that the source texts `before` have, and `after` lack."""
    names = defined_names(before) - defined_names(after)
    kept = "\n".join(sentences(after))
    return sorted(names | {text for text in sentences(before) if text not in kept})


def lines_with(git: Git, text: str) -> list[str]:
    """Returns the course's lines that have the text, as FILE:NUMBER:LINE."""
    found = git("grep", "--untracked", "--no-recurse-submodules", "--no-color", "--no-column", "-I",
                "--null", "--line-number", "--word-regexp", "--fixed-strings", "-e", text,
                "--", *(f":!{path}" for path in copies_of_stages(git.root)),
                statuses=(0, 1))  # 1 means that nothing matches.
    matches = [line.split("\0") for line in found.split("\n")[:-1]]
    return [":".join(fields) for fields in matches if is_course_file(fields[0])]


def reports(git: Git, before: list[str], after: list[str]) -> Iterator[str]:
    """Yields a paragraph for each text of removed() that the course still has, with its places."""
    for text in removed(before, after):
        lines = lines_with(git, text)
        if len(lines) > LINES_MAX:
            yield (f'\nThe change removes "{text}", but {len(lines)} lines still have it: '
                   f"git grep -nwF -e {shlex.quote(text)}\n")
        elif lines:
            places = "\n".join(lines)
            yield f'\nThe change removes "{text}", but these lines still have it:\n{places}\n'
