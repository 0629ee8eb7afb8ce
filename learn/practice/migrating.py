"""Migrates stored solutions from the library tl::expected to C++23's std::expected.

A file is rewritten once, after its old version is committed, and its exercises keep their ticks.
learn/web/kept.js does the same for the solutions in a browser.
"""
import re
from collections.abc import Iterable

from learn.practice import renewing
from learn.practice.course import Exercise
from learn.practice.mine import Mine
from learn.practice.progress import Progress

_NAME = re.compile(r"\btl\s*::\s*(?:make_)?(expected|unexpected|unexpect|in_place)\b")
_HEADER = re.compile(r'[<"]tl/expected\.hpp[>"]')


def migrated(text: str) -> str:
    """Returns the code with the standard's names."""
    return _HEADER.sub("<expected>", _NAME.sub(r"std::\1", text))


def migrate(mine: Mine, exercises: Iterable[Exercise]) -> None:
    """Migrates the files of these exercises."""
    outdated = [one for one in exercises if (text := mine.text(one)) != migrated(text)]
    if not outdated:
        return
    # This comes first, because it recognizes an untouched task by its old text.
    renewing.renew(mine)
    # Until a file is rewritten, both versions have the tick. So a crash loses none.
    progress = Progress(mine)
    for exercise in outdated:
        for text in mine.texts_of(exercise):
            progress.share_tick(exercise, text, migrated(text))
    for exercise in outdated:
        mine.change(exercise, "is migrated to std::expected", lambda source: migrated(source.text))
