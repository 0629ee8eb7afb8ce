"""Shows the trace of a failed test (see traces.py) in the browser, with //tools:timeline."""
import json
import os
import pathlib
import subprocess
import sys
import webbrowser

from learn.practice.course import Exercise, Failure
from learn.practice.traces import Difference


def make(root: pathlib.Path, work: pathlib.Path, exercise: Exercise,
         difference: Difference) -> pathlib.Path:
    """Writes the HTML page for the learner's trace into `work`, and returns its path."""
    trace, page = work / "timeline.jsonl", work / f"timeline-{exercise.id}.html"
    with open(trace, "w", encoding="utf-8") as file:
        for event in difference.mine:
            file.write(json.dumps(event) + "\n")
    done = subprocess.run(
        [sys.executable, "-B", "-m", "learn.timeline.timeline", str(trace),
         "--output", str(page)], cwd=root, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise Failure(done.stderr.strip())
    return page


def show(root: pathlib.Path, work: pathlib.Path, exercise: Exercise,
         difference: Difference) -> str:
    """Opens the page in the browser. Returns a message that says where the page is."""
    try:
        page = make(root, work, exercise, difference)
    except Failure as failure:
        return f"  {failure}"
    # The message always names the file, because a browser may report success and show nothing. VS
    # Code on a remote machine, for example, opens only web addresses.
    opened = browse(page.as_uri())
    message = (f"The timeline is in your browser. If not, open {page} there." if opened
            else f"Open {page} in a browser.")
    return f"  {message} The first difference is step {difference.at + 1}."


def browse(address: str) -> bool:
    """Opens the address in a browser, and returns whether that worked. Without a display it
    does not try, because webbrowser would start a text browser in the terminal."""
    has_display = any(os.environ.get(name) for name in ("DISPLAY", "WAYLAND_DISPLAY", "BROWSER"))
    return has_display and webbrowser.open(address)
