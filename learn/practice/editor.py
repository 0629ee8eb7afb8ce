"""The learner's editor: the compile commands that it reads, and starting it."""
import json
import os
import pathlib
import shlex
import shutil
import signal
import subprocess

from learn.practice.kits import Kits, Workbench
from learn.practice.mine import Mine, write_atomically

_PLACES = {"code": ["--goto", "{file}:{line}"], "codium": ["--goto", "{file}:{line}"],
           "subl": ["{file}:{line}"], "zed": ["{file}:{line}"],
           "hx": ["{file}:{line}"]}


def write_compile_commands(mine: Mine, bench: Workbench, kits: Kits) -> None:
    """For clangd, and every editor that uses it: definitions are found, and
    errors are marked, in all files of mine/."""
    path = mine.path / "compile_commands.json"
    try:
        kept = [entry for entry in json.loads(path.read_text(encoding="utf-8"))
                if f"/{kits.stage}/" not in entry["file"]
                and entry["directory"] == str(bench.course.root)]  # no copy's
    except (OSError, ValueError, KeyError, TypeError):
        kept = []
    there = mine.path / kits.stage
    sources = {mine.file(one) for one in mine.course.exercises + mine.course.whole_files}
    for file in sorted(there.glob("**/*.cc")):
        if file not in sources:  # Editors and shared folders leave copies and links there.
            continue
        bench.write_head(kits.stage, file.name)
        kept.append({
            "directory": str(bench.course.root), "file": str(file),
            "arguments": ["g++", *bench.flags(kits), "-c", str(file)]})
    write_atomically(path, (json.dumps(kept, indent=1) + "\n").encode())


def command(file: pathlib.Path, line: int) -> list[str]:
    """What starts the user's editor at that line; nothing if there is none."""
    there = [name for name in ("nano", "vim", "vi") if shutil.which(name)]
    chosen = [os.environ.get("VISUAL"), os.environ.get("EDITOR"), *there]
    wanted = next((name for name in chosen if name), "")
    try:
        words = shlex.split(wanted)
    except ValueError:  # a path with a quote in it
        words = [wanted]
    if not words:
        return []
    place = _PLACES.get(os.path.basename(words[0]), ["+{line}", "{file}"])
    return words + [part.format(file=file, line=line) for part in place]


def edit(file: pathlib.Path, line: int) -> bool:
    """Returns when the editor ends; False if there is none."""
    words = command(file, line)
    if not words:
        return False
    # Ctrl-C is the editor's, or that of a command that it runs.
    before = signal.signal(signal.SIGINT, lambda *_: None)
    try:
        # Not run(): that kills the editor when this process is told to end.
        subprocess.Popen(words).wait()
    except OSError:
        return False
    finally:
        signal.signal(signal.SIGINT, before)
    return True
