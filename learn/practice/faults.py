"""Finds the line at which a learner's function crashed or made a CHECK fail.

fault.cc prints the backtrace that this module reads.
"""
import pathlib
import re
import subprocess

_BACKTRACE = re.compile(r"practice: fault at\n((?:.*\[0x\w+\]\n)*)")
# Matches addr2line's output for frames outside the learner's file. Only the learner's object has
# line numbers, so other frames show "?", except for inline code from headers.
_FOREIGN_FRAME = re.compile(r"\?|/include/c\+\+/|\.h:")


def split(errors: str) -> tuple[str, str]:
    """Splits stderr into the text without the backtrace, and the backtrace ("" if it has none)."""
    found = _BACKTRACE.search(errors)
    return _BACKTRACE.sub("", errors), found[1] if found else ""


def line_of(program: pathlib.Path, backtrace: str) -> str:
    """Returns FILE:LINE of the backtrace's innermost frame in the learner's file, or ""."""
    addresses = re.findall(rf"^{re.escape(str(program))}\(\+(\w+)", backtrace, re.M)
    # A frame holds the return address, so the call itself is at the address before it.
    locations = subprocess.run(
        ["addr2line", "-e", str(program), *(hex(int(address, 16) - 1) for address in addresses)],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False).stdout
    return next((line.split(" (discriminator")[0] for line in locations.splitlines()
                 if not _FOREIGN_FRAME.search(line)), "")
