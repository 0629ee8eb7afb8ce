"""Merges the changes of one folder into another, file by file: a step of stages_cascade.py.

The changes are those of git's index. They are merged into the working tree's files, so an edit that
is not in the index stays. Planning changes neither the index nor a file, so a step that meets an
obstacle can be repeated.
"""
from __future__ import annotations

import contextlib
import pathlib
import tempfile
from collections.abc import Callable, Iterator
from typing import NamedTuple

from stages_files import CONFLICT
from stages_git import Git, as_bytes

_PLAIN, _EXECUTABLE = "100644", "100755"
_CONFLICT_COUNTS = range(128)  # the statuses of `git merge-file` that are no errors


class Version(NamedTuple):
    """A file's content, as git stores it."""
    mode: str
    blob: str


class Change(NamedTuple):
    """What has happened to a file. The names are relative to its folder, and differ if the file
    was renamed. A new file has no version `before`, and a deleted one none `after`."""
    old_name: str
    new_name: str
    before: Version | None
    after: Version | None


def changes_in(git: Git, folder: str, since: str,
               is_wanted: Callable[[str], bool]) -> Iterator[Change]:
    """Yields how the index differs from the revision `since`, in the files with a wanted name."""
    def name_of(path: str) -> str:
        return path.removeprefix(f"{folder}/")

    diff = ("diff-index", "--cached", since)
    paths = [path for path in git.listed(*diff, "--name-only", "--", folder)
             if is_wanted(name_of(path))]
    if not paths:
        return
    items = iter(git.listed(*diff, "--find-renames", "--", *paths))
    for item in items:
        old_mode, new_mode, old_blob, new_blob, status = item.removeprefix(":").split()
        old_name = name_of(next(items))
        new_name = name_of(next(items)) if status.startswith("R") else old_name
        yield Change(old_name, new_name,
                     before=None if status == "A" else Version(old_mode, old_blob),
                     after=None if status == "D" else Version(new_mode, new_blob))


class _Obstacle(Exception):
    """Why a change can't be merged, and what the user can do about it."""


class Merge:
    """Call plan() for each change since the revision `since`, and then apply(), unless there are
    `obstacles`."""

    def __init__(self, git: Git, since: str) -> None:
        self.obstacles: list[str] = []
        self.gaps: list[str] = []  # about changes that end here, and reach no further stage
        self.conflicts: dict[str, list[Version]] = {}  # by path: base, ours and theirs
        self._git = git
        self._since = since
        self._written: dict[str, Version] = {}
        self._deleted: list[str] = []

    def plan(self, change: Change, target: str) -> None:
        """Decides what the change does to the folder `target`."""
        old, new = f"{target}/{change.old_name}", f"{target}/{change.new_name}"
        try:
            if change.after:
                self._plan_writing(old, new, change.before, change.after)
            else:
                self._plan_deleting(old, change.before)
        except _Obstacle as obstacle:
            self.obstacles.append(str(obstacle))

    def plan_correcting(self, change: Change, target: str) -> None:
        """Like plan(), for the difference between what an earlier cascade has carried and what the
        file has now. It makes no conflict and no obstacle, but a gap."""
        path = f"{target}/{change.new_name}"
        with contextlib.suppress(_Obstacle):
            ours = self._version_of(path)
            if self._has(ours, change) or (ours and not change.before):
                return
            if ours == change.before and not change.after:
                self._deleted.append(path)
                return
            if ours and change.before and change.after:
                merged = self._merged([change.before, ours, change.after])
                if not self._has_conflict(merged):
                    self._written[path] = merged
                    return
        self.gaps.append(f"{path} may still have a change of an earlier cascade, which you have "
                         "taken back. Undo it there, and in the later stages.")

    def is_changed(self, path: str) -> bool:
        """Whether the working tree's file differs from the revision `since`."""
        with contextlib.suppress(_Obstacle):
            return self._version_of(path) != self._original(path)
        return True

    def had(self, change: Change, target: str) -> bool:
        """Whether the folder's file had the change already at the revision `since`."""
        original = self._original(f"{target}/{change.new_name}")
        return bool(original) and self._has(original, change)

    def lacks(self, path: str, change: Change) -> bool:
        """Whether the working tree's file is without the change."""
        with contextlib.suppress(_Obstacle):
            return not self._has(self._version_of(path), change)
        return True

    def apply(self) -> None:
        """Changes the index and the files. A conflict is left as `git merge` leaves it."""
        if self._written:
            self._git("update-index", "--index-info", data="".join(
                f"{mode} {blob}\t{path}\n" for path, (mode, blob) in self._written.items()))
            self._git("checkout-index", "--force", "--index", "--", *self._written)
        for path in self._deleted:
            (self._git.root / path).unlink()
        for path, sides in self.conflicts.items():
            self._git("update-index", "--force-remove", "--", path)
            self._git("update-index", "--index-info", data="".join(
                f"{mode} {blob} {side}\t{path}\n" for side, (mode, blob) in enumerate(sides, 1)))

    def _plan_deleting(self, path: str, before: Version | None) -> None:
        ours = self._version_of(path)
        if not ours:
            if not self._original(path):
                self._note_absence(path)
            return
        if ours != before:
            raise _Obstacle(f"{path} differs from the file that the change deletes: delete or "
                            "rename it yourself")
        self._deleted.append(path)

    def _plan_writing(self, old: str, new: str, before: Version | None, after: Version) -> None:
        # After an earlier cascade, a renamed file has its new name already.
        found = {path: version for path in {old, new} if (version := self._version_of(path))}
        if len(found) == 2:
            raise _Obstacle(f"{old} is to become {new}, but both exist: move one away")
        if found:
            [(path, ours)] = found.items()
            self._plan_merging(path, new, [before or self._stored(_PLAIN, ""), ours, after])
        elif not before:
            self._written[new] = after
        elif self._git("ls-tree", "HEAD", "--", old):
            raise _Obstacle(f"{old} needs the change, but you have deleted or renamed it: undo "
                            "that until the cascade has passed")
        else:
            self._note_absence(old)

    def _note_absence(self, path: str) -> None:
        self.gaps.append(f"There is no {path}, so the change of that file is carried no further. "
                         "If its code has moved, repeat the change there.")

    def _plan_merging(self, path: str, new_path: str, sides: list[Version]) -> None:
        _, ours, _ = sides
        merged = self._merged(sides)
        if self._has_conflict(merged):
            if ours.blob not in self._git("ls-files", "--stage", "--", path):
                raise _Obstacle(f"{path} conflicts with the change, and has content that git "
                                f"lacks: to get conflict markers in it, run `git add {path}`")
            self.conflicts[new_path] = sides
        if path != new_path:
            self._deleted.append(path)
        elif merged == ours:
            return
        self._written[new_path] = merged

    def _has(self, ours: Version | None, change: Change) -> bool:
        """Whether the change would leave this version as it is."""
        if not ours or not change.after:
            return ours == change.after
        return self._merged([change.before or self._stored(_PLAIN, ""), ours, change.after]) == ours

    def _has_conflict(self, merged: Version) -> bool:
        return bool(CONFLICT.search(as_bytes(self._git("cat-file", "blob", merged.blob))))

    def _merged(self, sides: list[Version]) -> Version:
        base, ours, theirs = sides
        if ours in (base, theirs):
            return theirs
        return self._stored(ours.mode if theirs.mode == base.mode else theirs.mode,
                            self._merged_text(sides))

    def _merged_text(self, sides: list[Version]) -> str:
        """Returns the three-way merge of base, ours and theirs, with markers at each conflict."""
        with tempfile.TemporaryDirectory(prefix="stages-") as scratch:
            base, ours, theirs = files = [f"{scratch}/{side}" for side in range(3)]
            for file, version in zip(files, sides):
                content = self._git("cat-file", "blob", version.blob)
                pathlib.Path(file).write_bytes(as_bytes(content))
            text = self._git("merge-file", "--stdout", "-L", "ours", "-L", "base", "-L", "theirs",
                             ours, base, theirs, statuses=_CONFLICT_COUNTS)
            if not CONFLICT.search(as_bytes(text)):
                # Without a conflict, any other status than 0 is an error.
                self._git("merge-file", "--stdout", ours, base, theirs)
            return text

    def _stored(self, mode: str, text: str) -> Version:
        return Version(mode, self._git("hash-object", "-w", "--stdin", data=text).strip())

    def _original(self, path: str) -> Version | None:
        """Returns the file of the revision `since`, or None."""
        entry = self._git("ls-tree", self._since, "--", path).split()
        return Version(entry[0], entry[2]) if entry and entry[1] == "blob" else None

    def _version_of(self, path: str) -> Version | None:
        """Stores the working tree's file in git. Returns None if there is no such file."""
        if path in self._git.skipped(path):
            raise _Obstacle(f"{path} needs the change, but is marked --skip-worktree: put your "
                            f"edit aside, and run `git update-index --no-skip-worktree {path}`")
        file = self._git.root / path
        # To write the file, git would delete whatever is in its place, or in that of its folders.
        for name in path, *map(str, pathlib.Path(path).parents):
            place = self._git.root / name
            if place.is_symlink() or (place.is_dir() if place == file else place.is_file()):
                raise _Obstacle(f"{name} is in the way of the file {path}: move it away")
        if not file.exists():
            return None
        # The index knows the mode better: on some file systems, each file is executable.
        is_executable = self._git("ls-files", "--stage", "--", path).startswith(_EXECUTABLE)
        return Version(_EXECUTABLE if is_executable else _PLAIN,
                       self._git("hash-object", "-w", "--", path).strip())
