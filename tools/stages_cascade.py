"""`stages.py cascade`: each stage hands its change on to the next one.

A stage's change is how its files differ from a revision. So a cascade keeps no state, and one that
has stopped is continued by a cascade from the last stage that has the whole change.
"""
from __future__ import annotations

import shlex
from collections.abc import Callable, Iterator
from typing import NamedTuple

import stages_client
import stages_refresh
from learn.bzl_tables import is_course_file, operations_folder
from stages_files import CONFLICT, EXTRAS, PAGES, is_inherited, is_source
from stages_git import Failure, Git
from stages_merge import Merge, changes_in


class _Route(NamedTuple):
    """The changes of the folder `source` go into `target`, if it `carries` their file's name."""
    source: str
    target: str
    carries: Callable[[str], bool]


def _routes(stage: str, later: str) -> Iterator[_Route]:
    shared = []
    if stage == stages_client.STAGE:
        shared = [f"client/{name}" for name in stages_client.FILES]
        yield _Route(stages_client.OWN, stages_client.SHARED,
                     lambda name: name in stages_client.FILES)
    yield _Route(stage, later, lambda name: is_inherited(name) and name not in shared)
    yield _Route(operations_folder(stage), operations_folder(later), lambda name: name != EXTRAS)


class Cascade:
    """Carries the changes since the revision `since` through `stages`, the course's stages."""

    def __init__(self, git: Git, stages: list[str], since: str) -> None:
        self.reached: list[str] = []  # the folders and files that have the whole change
        self._git = git
        self._stages = stages
        self._since = since

    def run(self, first: str) -> None:
        """Raises a Failure, with the command that continues, if it stops before the last stage."""
        self._git("ls-tree", self._since)  # No command can continue with a wrong revision.
        stages = self._stages[self._stages.index(first):]
        for stage, later in zip(stages, [*stages[1:], None]):
            try:
                self._accept(stage)
                conflicts = self._hand_on(stage, later) if later else []
            except Failure as failure:
                raise Failure(f"{failure}\nSee to that, {self._advice(stage)}") from None
            if later and conflicts:
                raise Failure(f"resolve the conflict in {' and '.join(conflicts)}, "
                              f"{self._advice(later)}")
        if stages[1:] and not self._has_change(first):
            print(f"Nothing was carried from {first}, because its code is that of {self._since}.\n"
                  "If you have committed the change, name the commit before it with --since.")

    def _has_change(self, stage: str) -> bool:
        changed = self._git.listed("diff-index", "--cached", "--name-only", self._since, "--",
                                   *self._paths_of(stage))
        return any(not path.endswith((*PAGES, EXTRAS)) for path in changed)

    def _advice(self, stage: str) -> str:
        option = "" if self._since == "HEAD" else f" --since {shlex.quote(self._since)}"
        return f"then run python3 tools/stages.py cascade {stage}{option}"

    def _paths_of(self, stage: str) -> list[str]:
        """Returns the folders and files that count as the stage's. A file of the shared client
        counts towards the first stage that uses it, if its original has changed."""
        paths = [stage, operations_folder(stage)]
        if (stages_client.STAGE, stage) in zip(self._stages, self._stages[1:]):
            changes = changes_in(self._git, stages_client.OWN, self._since,
                                 lambda name: name in stages_client.FILES)
            paths += [f"{stages_client.SHARED}/{change.new_name}" for change in changes]
        return paths

    def _files_in(self, paths: list[str]) -> list[str]:
        """Returns the tracked files, and the new ones of the kinds that a stage consists of."""
        files = set(filter(is_course_file, self._git.listed("ls-files", "--", *paths)))
        untracked = self._git.listed("ls-files", "--others", "--exclude-standard", "--", *paths)
        for path in filter(is_course_file, untracked):
            if is_source(path) or path.endswith(("/BUILD", *PAGES, EXTRAS)) or "/pictures/" in path:
                files.add(path)
            else:
                print(f"{path} is not carried. If it belongs to the change, add it to git.")
        return sorted(files)

    def _require_resolved(self, files: list[str]) -> None:
        for path in files:
            file = self._git.root / path
            if file.is_file() and CONFLICT.search(file.read_bytes()):
                raise Failure(f"{path} has conflict markers: resolve them")

    def _accept(self, stage: str) -> None:
        """Formats the stage's change, and adds it to the index."""
        paths = self._paths_of(stage)
        files = self._files_in(paths)
        self._require_resolved(files)
        stages_refresh.format_sources(
            self._git.root, stages_refresh.changed_sources(self._git, paths, self._since))
        self._git("update-index", "--add", "--remove", "--replace", "--", *files)
        self.reached += paths

    def _hand_on(self, stage: str, later: str) -> list[str]:
        """Merges the stage's change into the next stage. Returns the files with a conflict."""
        if not (self._git.root / later).is_dir():
            raise Failure(f"nothing was carried into {later}, or beyond: restore its folder, or "
                          "remove it from tools/stages.bzl")
        self._require_resolved(
            self._git.listed("diff-files", "--name-only", "--diff-filter=U", "--",
                             *self._paths_of(later)))
        merge = Merge(self._git)
        for route in _routes(stage, later):
            for change in changes_in(self._git, route.source, self._since,
                                     lambda name: is_course_file(name) and route.carries(name)):
                merge.plan(change, route.target)
        if merge.obstacles:
            raise Failure("\n  ".join([f"nothing was carried into {later}, or beyond:",
                                       *merge.obstacles]))
        merge.apply()
        for note in merge.notes:
            print(note)
        return list(merge.conflicts)
