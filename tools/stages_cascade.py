"""`stages.py cascade`: each stage hands its change on to the next one.

A stage's change is how its files differ from a revision. So a cascade that has stopped is
continued by a cascade from the last stage that has the whole change.
"""
from __future__ import annotations

import shlex
from collections.abc import Callable, Iterator
from typing import NamedTuple

import stages_client
import stages_refresh
from learn.bzl_tables import is_course_file
from stages_carried import Carried
from stages_files import CONFLICT, PAGES, is_inherited, is_source
from stages_git import Failure, Git
from stages_merge import Change, Merge, changes_in


class _Route(NamedTuple):
    """The changes of the folder `source` go into `target`, if it `carries` their file's name."""
    source: str
    target: str
    carries: Callable[[str], bool]

    def is_wanted(self, name: str) -> bool:
        return is_course_file(name) and self.carries(name)


def _routes(stage: str, later: str) -> Iterator[_Route]:
    shared = []
    if stage == stages_client.STAGE:
        shared = [f"client/{name}" for name in stages_client.FILES]
        yield _Route(stages_client.OWN, stages_client.SHARED,
                     lambda name: name in stages_client.FILES)
    yield _Route(stage, later, lambda name: is_inherited(name) and name not in shared)


class Cascade:
    """Carries the changes since the revision `since` through `stages`, the course's stages."""

    def __init__(self, git: Git, stages: list[str], since: str) -> None:
        git("ls-tree", since)  # No command can continue with a wrong revision.
        self.reached: list[str] = []  # the folders and files that have the whole change
        self.gaps: list[str] = []  # what has not reached the last stage, and what to do about it
        self._git = git
        self._stages = stages
        self._since = since
        self._carried = Carried(git, since)
        self._has_corrected = False  # whether it has found that a carried change was taken back

    def run(self, first: str) -> None:
        """Raises a Failure, with the command that continues, if it stops before the last stage."""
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
        if stages[1:] and not self._has_change(first) and not self._has_corrected:
            self.gaps.append(
                f"Nothing was carried from {first}, because its code is that of {self._since}. "
                "If you have committed the change, name the commit before it with --since.")

    def _has_change(self, stage: str) -> bool:
        changed = self._git.listed("diff-index", "--cached", "--name-only", self._since, "--",
                                   *self._paths_of(stage))
        return any(not path.endswith(PAGES) for path in changed)

    def _advice(self, stage: str) -> str:
        option = "" if self._since == "HEAD" else f" --since {shlex.quote(self._since)}"
        return f"then run python3 tools/stages.py cascade {stage}{option}"

    def _paths_of(self, stage: str) -> list[str]:
        """Returns the folders and files that count as the stage's. A file of the shared client
        counts towards the first stage that uses it, if its original has changed."""
        paths = [stage]
        if (stages_client.STAGE, stage) in zip(self._stages, self._stages[1:]):
            changes = changes_in(self._git, stages_client.OWN, self._since,
                                 lambda name: name in stages_client.FILES)
            paths += [f"{stages_client.SHARED}/{change.new_name}" for change in changes]
        return paths

    def _files_in(self, paths: list[str]) -> list[str]:
        """Returns the tracked files, and the new ones of the kinds that a stage consists of. Files
        that are marked --skip-worktree count only as the index has them."""
        files = set(filter(is_course_file, self._git.listed("ls-files", "--", *paths)))
        untracked = self._git.listed("ls-files", "--others", "--exclude-standard", "--", *paths)
        for path in filter(is_course_file, untracked):
            if is_source(path) or path.endswith(("/BUILD", *PAGES)) or "/pictures/" in path:
                files.add(path)
        return sorted(files - self._git.skipped(*paths))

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
        merge = Merge(self._git, self._since)
        changes = {route: list(changes_in(self._git, route.source, self._since, route.is_wanted))
                   for route in _routes(stage, later)}
        self._correct(changes)
        for route in changes:
            for change in changes[route]:
                merge.plan(change, route.target)
                if merge.had(change, route.target):
                    self._require_in_rest(change, route.target, later)
        if merge.obstacles:
            raise Failure("\n  ".join([f"nothing was carried into {later}, or beyond:",
                                       *merge.obstacles]))
        merge.apply()
        self.gaps += merge.gaps
        for route in changes:
            self._carried.record(route.source, changes[route])
            self._note_untracked(route)
        return list(merge.conflicts)

    def _correct(self, changes: dict[_Route, list[Change]]) -> None:
        """Brings what an earlier cascade has carried up to date with the source folders."""
        merge = Merge(self._git, self._since)
        for route in changes:
            named = {change.old_name for change in changes[route]}
            for change in self._carried.changes_in(route.source):
                if not change.after and change.old_name in named:
                    continue  # The ordinary merge renames or deletes this file.
                # A cascade adds what it carries to the index. So in a file that the user has
                # restored, any change is the user's own.
                path = f"{route.target}/{change.new_name}"
                if merge.is_changed(path) and self._is_changed_in_index(path):
                    print(f"Bringing {path} up to date with what an earlier cascade has carried.")
                    merge.plan_correcting(change, route.target)
                    self._has_corrected = True
        merge.apply()
        self.gaps += merge.gaps

    def _is_changed_in_index(self, path: str) -> bool:
        return bool(
            self._git.listed("diff-index", "--cached", "--name-only", self._since, "--", path))

    def _require_in_rest(self, change: Change, target: str, later: str) -> None:
        """The stage `later` had the change before, so it hands nothing on."""
        for stage in self._stages[self._stages.index(later) + 1:]:
            path = f"{target.replace(later, stage)}/{change.new_name}"
            if Merge(self._git, self._since).lacks(path, change):
                self.gaps.append(f"{target}/{change.new_name} is committed with the change "
                                 f"already, but {path} lacks it. Repeat the change there.")
                return

    def _note_untracked(self, route: _Route) -> None:
        for path in self._git.listed("ls-files", "--others", "--exclude-standard", "--",
                                     route.source):
            if route.is_wanted(path.removeprefix(f"{route.source}/")):
                self.gaps.append(f"{path} is not carried. If it belongs to the change, add it to "
                                 "git, and otherwise move it away.")
