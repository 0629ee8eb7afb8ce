"""Remembers what the last cascade has carried, so that the next one can tell what was taken back.

A change that was taken back leaves no trace in its own stage, but the later stages still have it.
The record is a file in git's directory, and counts only for the same `since` commit.
"""
from __future__ import annotations

import json
from collections.abc import Iterator

from stages_git import Git
from stages_merge import Change, Version


class Carried:
    """The version of each file that a cascade has handed on since the revision `since`."""

    def __init__(self, git: Git, since: str) -> None:
        self._git = git
        self._file = git.root / git("rev-parse", "--git-path", "last-cascade.json").strip()
        self._base = git("rev-parse", since).strip()
        self._folders: dict[str, dict[str, list[str] | None]] = {}  # None for a deleted file
        if self._file.exists():
            self._folders = json.loads(self._file.read_text("utf-8")).get(self._base, {})

    def changes_in(self, folder: str) -> Iterator[Change]:
        """Yields how the folder's files in the index differ from those that were handed on."""
        for name, fields in self._folders.get(folder, {}).items():
            before = Version(*fields) if fields else None
            entry = self._git("ls-files", "--stage", "--", f"{folder}/{name}").split()
            after = Version(*entry[:2]) if entry else None
            if before != after:
                yield Change(name, name, before, after)

    def record(self, folder: str, changes: list[Change]) -> None:
        """Notes that these are all the changes of the folder that the next stage now has."""
        versions = {change.old_name: None for change in changes} | {
            change.new_name: change.after and list(change.after) for change in changes}
        self._folders[folder] = versions
        temporary = self._file.with_suffix(".new")
        temporary.write_text(json.dumps({self._base: self._folders}), "utf-8")
        temporary.replace(self._file)
