"""Writes a starter node for the option --new, and says how to compile and examine it."""
from __future__ import annotations

import os
import pathlib
import sys
from typing import Callable, List, NamedTuple, Optional

from learn.own_node.program import INTERPRETERS, quote

SUFFIXES = ".cc, .go, .java, .js, .py or .rs"
POCO_HEADER = "include/Poco/JSON/Parser.h"  # below the prefix of an installation


class Commands(NamedTuple):
    compile: List[str]  # empty for a script
    start: List[str]


def write_starter(file: pathlib.Path, read: Callable[[str], str], examiner: str) -> str:
    """Creates `file` from the starter for its language, and returns the learner's next steps.

    `read` returns a file of the course, and `examiner` is the command that the learner has run."""
    suffix = ".cc" if file.suffix == ".cpp" else file.suffix
    try:
        text = read(f"learn/own_node/starters/vote{suffix}")
    except OSError:
        sys.exit(f"There is no starter for {file.suffix or 'this'} files, only for {SUFFIXES}: "
                 "docs/own_node.md says what a node reads and prints.")
    with open(file, "x", encoding="utf-8") as output:
        output.write(text)

    commands = commands_for(file, suffix)
    lines = [f"{file} is a node that can vote. docs/own_node.md says how to go on."]
    if suffix == ".cc" and not poco_prefix():
        lines += ["It needs g++ and Poco. On Debian or Ubuntu, apt-get installs them as g++ and",
                  "libpoco-dev."]
    if commands.compile:
        lines += ["Compile it:", f"    {quote(commands.compile)}"]
    return "\n".join([*lines, "Examine it:", f"    {examiner} {quote(commands.start)}"])


def commands_for(file: pathlib.Path, suffix: str) -> Commands:
    source = str(file)
    program = os.path.join(".", file.with_suffix(".exe" if os.name == "nt" else ""))
    if suffix == ".cc":
        return Commands([compiler(), "-std=c++23", "-g", source, "-o", program,
                         "-lPocoJSON", "-lPocoFoundation"], [program])
    if suffix == ".go":
        return Commands(["go", "build", "-o", program, source], [program])
    if suffix == ".rs":
        return Commands(["rustc", "-O", source, "-o", program], [program])
    if suffix == ".java":
        return Commands(["javac", source], ["java", "-cp", str(file.parent), "Node"])
    return Commands([], [INTERPRETERS[suffix], source])


def compiler() -> str:
    """Returns the command of a C++ compiler that finds Poco."""
    prefix = poco_prefix()
    # conda-forge's compiler finds the libraries of its own environment, but is not in the PATH.
    return str(prefix / "bin/g++") if prefix and "conda-" in prefix.name else "g++"


def poco_prefix() -> Optional[pathlib.Path]:
    """Returns where Poco is installed: in the system, or in the latest environment of conda-forge's
    packages that tools/setup.sh has made."""
    environments: List[pathlib.Path] = []
    if sys.platform == "linux":
        for cache in os.path.expanduser("~/.cache"), f"/var/tmp/raft-{os.geteuid()}":
            environments += pathlib.Path(cache).glob("raft/conda-*")
    environments.sort(key=os.path.getmtime, reverse=True)
    prefixes = [pathlib.Path("/usr"), pathlib.Path("/usr/local"), *environments]
    return next((prefix for prefix in prefixes if (prefix / POCO_HEADER).exists()), None)
