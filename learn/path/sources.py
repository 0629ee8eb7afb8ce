"""Opens the source files to which a lesson links, for reading.

No program gets the course's own file, so no key that the learner presses there can change it.
"""
import dataclasses
import os
import pathlib
import re
import shutil
import signal
import subprocess

from learn.practice import editor
from learn.practice.course import Failure
from learn.practice.mine import write_atomically

_ROW_OF_LINE = 5  # The rows above the linked line show its comment.


@dataclasses.dataclass(frozen=True)
class Source:
    path: str  # from the course's directory
    line: int  # from 1; 0 for the whole file

    def __str__(self) -> str:
        return os.path.basename(self.path) + (f":{self.line}" if self.line else "")


def path_of(target: str, page: str) -> str:
    """Returns the path of a link's target on this page. Both paths begin at the course's root."""
    return os.path.normpath(os.path.join(os.path.dirname(page), target))


def linked_by(target: str, page: str) -> Source | None:
    """Returns the source file to which a link of the page leads; None for any other link."""
    found = re.fullmatch(r"(?P<file>[\w./-]+\.(?:cc|h|proto|py|sh))(?:#L(?P<line>\d+))?", target)
    return Source(path_of(found["file"], page), int(found["line"] or 0)) if found else None


def view(source: Source, root: pathlib.Path, copies: pathlib.Path) -> None:
    """Shows the file at its line, in less. On a machine without less, the learner's editor gets a
    read-only copy, in the directory `copies`. Raises Failure if there is neither."""
    text = (root / source.path).read_text(encoding="utf-8", errors="replace")
    if shutil.which("less"):
        _view_in_less(source, text)
        return
    copy = copies / source.path
    copy.unlink(missing_ok=True)
    write_atomically(copy, text.encode())
    copy.chmod(0o444)
    if not editor.edit(copy, source.line or 1):
        raise Failure("Install less, or set EDITOR to your editor's name.")


def _view_in_less(source: Source, text: str) -> None:
    lines = [f"\x1b[7m{line}\x1b[0m" if number == source.line else line  # in reverse video
             for number, line in enumerate(text.split("\n"), 1)]
    # In a prompt of less, a dot needs a backslash, and %lt-%lb are the visible lines.
    prompt = "q goes back, arrows scroll   " + source.path.replace(".", r"\.") + " %lt-%lb"
    top = max(source.line - _ROW_OF_LINE + 1, 1)
    previous_handler = signal.signal(signal.SIGINT, lambda *_: None)  # Ctrl-C is for less.
    try:
        # LESSSECURE turns off the keys that save a file or run a command.
        subprocess.run(["less", "-R", "-c", f"-Ps{prompt}", f"+{top}g"],
                       input="\n".join(lines).encode(),
                       env=os.environ | {"LESS": "", "LESSCHARSET": "utf-8", "LESSSECURE": "1"},
                       check=False)
    finally:
        signal.signal(signal.SIGINT, previous_handler)
