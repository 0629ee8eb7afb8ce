"""Shows a long output in the user's pager."""
import contextlib
import io
import os
import pydoc
import sys
from collections.abc import Iterator


@contextlib.contextmanager
def paged() -> Iterator[None]:
    """On a terminal, collects what the block prints, and then shows it in the pager."""
    if not sys.stdout.isatty():
        yield
        return
    with contextlib.redirect_stdout(io.StringIO()) as text:
        yield
    # Unless the user has other settings, less shows colours, and quits if one screen is enough.
    os.environ.setdefault("LESS", "FRX")
    os.environ.setdefault("LESSCHARSET", "utf-8")
    os.environ.pop("MANPAGER", None)  # pydoc would prefer it to PAGER, but this is no manual page.
    pydoc.pager(text.getvalue())
