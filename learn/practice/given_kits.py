"""Reads the argument with which Bazel passes kits (see kit.bzl) to a test."""
import pathlib
import sys


def take(why_not_sanitized: str) -> pathlib.Path:
    """Removes the first argument, the path of a practice_NAME.json, from sys.argv and returns it.
    That file lists the kits of one Bazel target, and their compiler options.

    If the kits were built with a sanitizer, skips the whole test: prints `why_not_sanitized`, and
    exits with status 0.
    """
    path = pathlib.Path(sys.argv.pop(1))
    if "sanitize" in path.read_text(encoding="utf-8"):
        print(f"SKIPPED: {why_not_sanitized}")
        sys.exit(0)
    return path
