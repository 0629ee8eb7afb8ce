#!/usr/bin/env python3
"""Copies the package's pages and examples into one folder, and adjusts the pages' links.

  documents.py FOLDER SOURCE=PATH...

Each SOURCE is a path from the repository's root, and becomes FOLDER/PATH. The package has another
layout than the repository, so each link to a SOURCE is changed to lead to its PATH. A link to any
other file becomes text that says where the repository has that file.
"""
import os
import pathlib
import re
import shutil
import sys

# Code comes first, so that nothing within it is taken for a link.
CODE_OR_LINK = re.compile(r"""
    (?P<backticks>`+) .+? (?P=backticks)
    | \[(?P<text>[^][]*)\] \((?P<target>[^\s)]+)\)
    | <a[ ]href="(?P<html_target>[^"]+)"> (?P<html_text>.*?) </a>
""", re.VERBOSE | re.DOTALL)


def installed_page(source: str, paths: dict[str, str]) -> str:
    """Returns the text of the page `source`. `paths` has each source's path in the folder."""
    def adjusted(match: re.Match[str]) -> str:
        target = match["target"] or match["html_target"]
        if not target or re.match(r"#|\w+:", target):
            return match[0]
        file, hash_sign, anchor = target.partition("#")
        linked = os.path.normpath(os.path.join(os.path.dirname(source), file))
        if linked not in paths:
            text = match["text"] or match["html_text"]
            return f"{text} (`{linked}{hash_sign}{anchor}` in the repository)"
        relative = os.path.relpath(paths[linked], pathlib.Path(paths[source]).parent)
        start, end = match.span("target" if match["target"] else "html_target")
        before, after = match.string[match.start():start], match.string[end:match.end()]
        return before + relative + hash_sign + anchor + after

    return CODE_OR_LINK.sub(adjusted, pathlib.Path(source).read_text("utf-8"))


def main() -> None:
    folder, *pairs = sys.argv[1:]
    paths = {}
    for pair in pairs:
        source, path = pair.split("=")
        paths[os.path.normpath(source)] = path  # Bazel writes ./CHANGELOG.md.
    for source, path in paths.items():
        copy = pathlib.Path(folder, path)
        copy.parent.mkdir(parents=True, exist_ok=True)
        if source.endswith(".md"):
            copy.write_text(installed_page(source, paths), "utf-8")
        else:
            shutil.copyfile(source, copy)


if __name__ == "__main__":
    main()
