#!/usr/bin/env python3
"""Replays shell transcripts, and compares what their commands print with what is recorded.

  python3 tests/transcripts_test.py [--write] FILE...

A transcript is a text file. "$ " begins a command, "> " continues it, and the lines up to the
next command or empty line are its output. Other lines are comments. The commands of a file run in
one bash, in an empty directory; $program is //tests/support:test_program. --write replaces the
recorded output by the actual one.
"""
import concurrent.futures
import difflib
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

COMMAND = re.compile(r"^(\$ .*\n(?:> .*\n)*)(?:(?!\$ ).+\n)*", re.MULTILINE)
PROGRAM = pathlib.Path("tests/support/test_program").absolute()


def replay(text):
    """Runs the transcript's commands, and returns the transcript with their actual output."""
    script, end = "exec 2>&1 </dev/null\n", 0
    for found in COMMAND.finditer(text):
        shown = text[end:found.start()] + found[1]
        command = found[1][2:].replace("\n> ", "\n")
        script += f"printf %s {shlex.quote(shown)}\n{command}"
        end = found.end()
    script += f"printf %s {shlex.quote(text[end:])}\n"
    with tempfile.TemporaryDirectory() as scratch:
        pathlib.Path(scratch, "script").write_text(script)
        return subprocess.run(
            ["bash", "script"], cwd=scratch, stdout=subprocess.PIPE,
            env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8",
                 "program": str(PROGRAM)}).stdout.decode(errors="replace")


def main():
    files = [pathlib.Path(name) for name in sys.argv[1:] if name != "--write"]
    texts = [file.read_text() for file in files]
    differences = []
    with concurrent.futures.ThreadPoolExecutor() as pool:
        for file, text, printed in zip(files, texts, pool.map(replay, texts)):
            differences += difflib.unified_diff(
                text.splitlines(), printed.splitlines(), str(file), "printed",
                lineterm="")
            if "--write" in sys.argv:
                file.write_text(printed)
    sys.exit("\n".join(differences) or 0)


if __name__ == "__main__":
    main()
