"""Shows a long output in the user's pager, as git does."""
import contextlib
import os
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator

# The statuses of a shell that can't start a command.
_NOT_STARTED = (126, 127)

# Unless the user has other settings, less shows colours, and quits if one screen is enough.
_DEFAULTS = {"LESS": "FRX", "LESSCHARSET": "utf-8"}


def _pager() -> str:
    """Returns the pager's command line. git knows of GIT_PAGER, core.pager and PAGER."""
    try:
        return subprocess.check_output(["git", "var", "GIT_PAGER"], text=True).strip()
    except (OSError, subprocess.CalledProcessError):  # A diff needs no git.
        return os.environ.get("PAGER", "less") or "cat"


@contextlib.contextmanager
def paged() -> Iterator[None]:
    """On a terminal, collects what the block prints, and then shows it in the pager."""
    if not sys.stdout.isatty():
        yield
        return
    with tempfile.TemporaryFile("w+", encoding="utf-8", errors="backslashreplace") as text:
        with contextlib.redirect_stdout(text):
            yield
        text.seek(0)
        previous_handler = signal.signal(signal.SIGINT, lambda *_: None)  # Ctrl-C is for the pager.
        try:
            status = subprocess.call(_pager(), shell=True, stdin=text,
                                     env={**_DEFAULTS, **os.environ})
        finally:
            signal.signal(signal.SIGINT, previous_handler)
        if status in _NOT_STARTED:
            print(text.read(), end="")
