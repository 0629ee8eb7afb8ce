"""Runs the manual's `python3` commands with conda-forge's Python 3.9, the oldest that
docs/install.md names, in a copy of the course.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

TREE = pathlib.Path(__file__).resolve().parents[1]

# Arguments of python3. A program that needs a build or a server only prints its help.
COMMANDS = [
    "tools/stages.py diff 5 6",
    "tools/stages.py diff 2 --no-open --html ../diff.html",
    "tools/stages.py check",
    "tools/stages.py tags",
    "tools/stages_client.py --write",
    "tools/tests_page.py --write",
    "tools/line_links.py --write",
    "tools/clangd.py --write",
    "tools/timeline.py --help",
    "tests/chapters.py --text stage3_log_repl",
    "tests/transcripts_test.py --write ../echo.transcript",
    "library/amalgamate.py ../library",
    "examples/tickets.py",
    "examples/tickets_json.py",
    "learn/own_node/pack.py ../raft-exam.pyz",
    "../raft-exam.pyz --help",
    "learn/own_node/exam.py --help",
    "learn/practice/prove.py --help",
    "learn/sockets/bank.py --help",
    "learn/sockets/crowd.py",
    "learn/sockets/large_send.py",
    "learn/sockets/round_trips.py --help",
    "learn/sockets/small_sends.py",
    "-m learn.path.reading_test",
    "-m learn.practice.claims_test",
]

# It runs the code of the last release, which needs a newer Python.
RENEWING = "learn.practice.renewing"


class OldPythonsTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.home = pathlib.Path(scratch.name)
        self.root = self.home / "course"
        self.root.mkdir()
        (self.home / "echo.transcript").write_text("$ echo a\na\n")
        self.succeed("git", "init")
        self.succeed("git", f"--work-tree={TREE}", "add", "--all")
        self.succeed("git", "-c", "user.name=x", "-c", "user.email=x", "commit", "--message=x")
        self.succeed("git", "reset", "--hard")

    def succeed(self, *command):
        done = subprocess.run(command, cwd=self.root, env={**os.environ, "HOME": str(self.home)},
                              input="", stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              encoding="utf-8", check=False)
        self.assertEqual(0, done.returncode, done.stdout)
        return done.stdout

    def test_the_commands_work_with_3_9(self):
        self.succeed("micromamba", "create", "-y", "-p", self.home / "old", "--override-channels",
                     "-c", "conda-forge", "python=3.9", "markdown-it-py")
        python = self.home / "old/bin/python3"
        for command in COMMANDS:
            with self.subTest(command):
                self.succeed(python, *command.split())

        source = self.root / "stage3_log_repl/raft/raft_replication.cc"
        source.write_bytes(b"// New.\n" + source.read_bytes())
        self.assertIn("Nothing stale", self.succeed(python, "tools/stages.py", "cascade", "3"))

    def test_each_program_that_a_page_runs_is_among_the_commands(self):
        lines = self.succeed("git", "grep", "-h", "python3 ", "--", "*.md")
        scripts = re.findall(r"python3 \S*?((?:learn|library|tests|tools)/[\w/]+\.py)", lines)
        modules = re.findall(r"python3 -m (learn[\w.]+)", lines)

        self.assertIn("tools/stages.py", scripts)
        self.assertEqual({RENEWING}, {*scripts, *modules} - set(" ".join(COMMANDS).split()))


if __name__ == "__main__":
    if not shutil.which("micromamba"):
        print("SKIPPED: micromamba is not installed")
        sys.exit()
    unittest.main()
