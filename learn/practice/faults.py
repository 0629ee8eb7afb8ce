"""Where a learner's function has crashed, or has made a CHECK fail: see fault.cc."""
import pathlib
import re
import subprocess

_SAID = re.compile(r"practice: fault at\n((?:.*\[0x\w+\]\n)*)")
# Only the learner's object has lines. Some are those of headers, with what they call.
_OF_OTHERS = re.compile(r"\?|/include/c\+\+/|\.h:")


def split(errors: str) -> tuple[str, str]:
    """What else is on stderr, and the calls, the last one first."""
    found = _SAID.search(errors)
    return _SAID.sub("", errors), found[1] if found else ""


def line_of(program: pathlib.Path, calls: str) -> str:
    """FILE:LINE of the last call in the learner's file; else ""."""
    places = re.findall(rf"^{re.escape(str(program))}\(\+(\w+)", calls, re.M)
    # A call's place is that of the instruction behind it.
    said = subprocess.run(
        ["addr2line", "-e", str(program), *(hex(int(one, 16) - 1) for one in places)],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False).stdout
    return next((line.split(" (discriminator")[0] for line in said.splitlines()
                 if not _OF_OTHERS.search(line)), "")
