"""Extracts the solutions and starting files of the course's earlier releases from git.

Each release is unpacked and queried with its own tools. A shallow clone lacks the releases, so it
gets empty results; the nightly tests have the full history.
"""
import json
import pathlib
import subprocess
import sys
import tempfile

# Add each release of the course.
RELEASES = ("57fbc27", "4283934", "a0948d2", "80f3ba4", "8dbc316", "1538448", "d611650",
            "811b09e", "0b7c5ef")

# These scripts run in a release's tree. _START sets up, and each of the others prints JSON.
# `whole_files` are further exercises, in each of which a learner writes all functions of one file.
# A `shipped` function is the course's own. Mine is the learner's folder, and its open() writes an
# exercise's starting code there.
_START = """
import json, pathlib, sys, tempfile
if pathlib.Path("learn/__init__.py").exists():
    from learn.practice.course import Course
    from learn.practice.mine import Mine
else:
    sys.path[:0] = ["learn/practice", "tools/practice"]
    from course import Course
    from mine import Mine
course = Course(pathlib.Path.cwd())
"""
_SOLUTIONS = """
print(json.dumps({one.id: {name: shipped.body for name, shipped
                           in course.solution(one).items()}
                  for one in course.exercises + course.whole_files}))
"""
_OPENED_FILES = """
files = {}
for one in course.exercises:
    with tempfile.TemporaryDirectory() as folder:
        mine = Mine(pathlib.Path(folder), course)
        mine.open(one)
        files[one.id] = mine.file(one).read_text()
print(json.dumps(files))
"""

Solutions = dict[str, dict[str, str]]  # by exercise: bodies by signature


def solutions(root: pathlib.Path, release: str) -> Solutions:
    """Returns the release's solutions of all exercises; {} if this clone lacks the release."""
    found: Solutions = json.loads(_run_in(root, release, _SOLUTIONS))
    return found


def opened_files(root: pathlib.Path, release: str) -> dict[str, str]:
    """Returns, by exercise, the file that the release creates when it opens only that exercise."""
    found: dict[str, str] = json.loads(_run_in(root, release, _OPENED_FILES))
    return found


def _run_in(root: pathlib.Path, release: str, script: str) -> bytes:
    """Unpacks the release, runs the script there, and returns its output; "{}" without the
    release."""
    with tempfile.TemporaryDirectory() as tree:
        archive = 'git -c "safe.directory=*" archive "$0" | tar --extract --directory "$1"'
        if subprocess.run(["sh", "-c", archive, release, tree], cwd=root,
                          stderr=subprocess.DEVNULL, check=False).returncode != 0:
            return b"{}"
        return subprocess.run([sys.executable, "-B", "-c", _START + script], cwd=tree,
                              stdout=subprocess.PIPE, check=True).stdout
