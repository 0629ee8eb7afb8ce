"""What a learner has written with an earlier release of the course: its solutions.

They come from git's history, by the release's own tools. A shallow clone has no
such history, and nothing to check: the nightly tests have all of it.
"""
import json
import pathlib
import subprocess
import sys
import tempfile

# Add each release of the course.
RELEASES = ("57fbc27", "4283934", "a0948d2", "80f3ba4", "8dbc316", "1538448", "d611650",
            "811b09e", "0b7c5ef")

_SOLUTIONS = """
import json, pathlib, sys
sys.path[:0] = ["learn/practice", "tools/practice"]  # Older releases have it there.
from course import Course
course = Course(pathlib.Path.cwd())
print(json.dumps({one.id: {name: shipped.body for name, shipped
                           in course.solution(one).items()}
                  for one in course.exercises + course.whole_files}))
"""

Solutions = dict[str, dict[str, str]]  # by exercise: bodies by signature


def solutions(root: pathlib.Path, release: str) -> Solutions:
    """Of all exercises; none if this clone does not have the release."""
    with tempfile.TemporaryDirectory() as tree:
        archive = 'git -c "safe.directory=*" archive "$0" | tar --extract --directory "$1"'
        if subprocess.run(["sh", "-c", archive, release, tree], cwd=root,
                          stderr=subprocess.DEVNULL, check=False).returncode != 0:
            return {}
        said = subprocess.run([sys.executable, "-B", "-c", _SOLUTIONS], cwd=tree,
                              stdout=subprocess.PIPE, check=True).stdout
    found: Solutions = json.loads(said)
    return found
