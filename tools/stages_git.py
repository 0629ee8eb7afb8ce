"""Runs git for the commands of stages.py, so that no failure can pass for an empty result."""
from __future__ import annotations

import os
import pathlib
import subprocess
from collections.abc import Container, Mapping


class Failure(Exception):
    """Something the user must see to; its text says what to do."""
    status = 1


def as_bytes(text: str) -> bytes:
    """Returns the bytes of a text that Git has returned, also if they are not UTF-8."""
    return text.encode("utf-8", "surrogateescape")


class Git:
    """The repository whose top folder is `root`. `environment` is added to that of each command."""

    def __init__(self, root: pathlib.Path, environment: Mapping[str, str] | None = None) -> None:
        self.root = root
        self._environment = {**os.environ, **(environment or {})}
        # Otherwise git would work on a repository that happens to lie around the course.
        if not (root / ".git").exists():
            raise Failure(f"{root} is no git repository: this command needs a clone of the course")

    def __call__(self, *words: str, data: str = "", statuses: Container[int] = (0,)) -> str:
        """Runs git with the input `data`, and returns its output. Raises a Failure with git's
        complaint unless the exit status is one of `statuses`."""
        done = subprocess.run(["git", *words], cwd=self.root, env=self._environment,
                              input=as_bytes(data), capture_output=True, check=False)
        if done.returncode not in statuses:
            complaint = done.stderr.decode("utf-8", "replace").strip()
            raise Failure(f"git {words[0]} has failed with status {done.returncode}: {complaint}")
        return done.stdout.decode("utf-8", "surrogateescape")

    def listed(self, command: str, *words: str) -> list[str]:
        """Runs a command that has the option -z, and returns the items of its output."""
        return self(command, "-z", *words).split("\0")[:-1]

    def skipped(self, *paths: str) -> set[str]:
        """Returns the files in `paths` that are marked --skip-worktree: the user's private ones."""
        return {item.removeprefix("S ") for item in self.listed("ls-files", "-t", "--", *paths)
                if item.startswith("S ")}
