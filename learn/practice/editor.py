"""Starts the learner's editor, and writes the compile_commands.json that editors read."""
import json
import os
import pathlib
import shlex
import shutil
import signal
import subprocess

from learn.practice.kits import Kits, Workbench
from learn.practice.mine import Mine, write_atomically

# The arguments that open a file at a line, by the editor's name in lower case.
_PLUS_LINE = ["+{line}", "{file}"]
_VS_CODE_AND_DERIVED = [
    "code", "code-insiders", "code-oss", "code-server", "codium", "codium-insiders", "vscodium",
    "antigravity", "cursor", "kiro", "positron", "trae", "windsurf"]
_OPEN_AT_LINE = {
    **dict.fromkeys(_VS_CODE_AND_DERIVED, ["--goto", "{file}:{line}"]),
    **dict.fromkeys(["subl", "zed", "zeditor", "hx", "helix"], ["{file}:{line}"]),
    **dict.fromkeys(["gedit", "pluma", "xed"], _PLUS_LINE)}


def write_compile_commands(mine: Mine, bench: Workbench, kits: Kits) -> None:
    """Updates the stage's entries in mine/compile_commands.json. With that file, clangd finds
    definitions and marks errors in the learner's files."""
    path = mine.path / "compile_commands.json"
    try:
        kept = [entry for entry in json.loads(path.read_text(encoding="utf-8"))
                if f"/{kits.stage}/" not in entry["file"]
                # The course may have been copied.
                and entry["directory"] == str(bench.course.root)]
    except (OSError, ValueError, KeyError, TypeError):
        kept = []
    directory = mine.path / kits.stage
    sources = {mine.file(one) for one in mine.course.exercises + mine.course.whole_files}
    for file in sorted(directory.glob("**/*.cc")):
        if file not in sources:  # Skip the backups and lock files that editors leave.
            continue
        bench.write_head(kits.stage, file.name)
        kept.append({
            "directory": str(bench.course.root), "file": str(file),
            "arguments": ["g++", *bench.flags(kits), "-c", str(file)]})
    write_atomically(path, (json.dumps(kept, indent=1) + "\n").encode())


def command(file: pathlib.Path, line: int) -> list[str]:
    """Returns the command that opens the user's editor at the line; [] if there is no editor."""
    installed = [name for name in ("nano", "vim", "vi") if shutil.which(name)]
    candidates = [os.environ.get("VISUAL"), os.environ.get("EDITOR"), *installed]
    wanted = next((name for name in candidates if name), "")
    try:
        words = shlex.split(wanted)
    except ValueError:  # a path with a quote in it
        words = [wanted]
    if not words:
        return []
    name = os.path.basename(words[0]).lower().removesuffix(".exe").removesuffix(".cmd")
    # Editors in a terminal take +LINE. Those with a window of their own need --wait, and most
    # of them would take +LINE for a file.
    place = _OPEN_AT_LINE.get(name, ["{file}"] if "--wait" in words else _PLUS_LINE)
    return words + [part.format(file=file, line=line) for part in place]


def edit(file: pathlib.Path, line: int) -> bool:
    """Runs the editor, and waits until it exits. Returns False if none could be started."""
    words = command(file, line)
    if not words:
        return False
    # Ignore Ctrl-C here: it is meant for the editor, or for a command that the editor runs.
    previous_handler = signal.signal(signal.SIGINT, lambda *_: None)
    try:
        # subprocess.run() would kill the editor when this process is told to end.
        subprocess.Popen(words).wait()
    except OSError:
        return False
    finally:
        signal.signal(signal.SIGINT, previous_handler)
    return True
