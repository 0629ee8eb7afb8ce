#!/usr/bin/env python3
"""Runs `stages.py cascade` and `refresh` in a copy of the real course."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

TREE = pathlib.Path(__file__).resolve().parent.parent
sys.path.append(str(TREE))
from stages_refresh import FORMATTER  # noqa: E402

SOURCE = "raft/raft_replication.cc"


class RefreshTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.root = pathlib.Path(scratch.name)
        self.run_command("git", "init", "--initial-branch=main")
        self.run_command("git", f"--work-tree={TREE}", "add", "--all")
        self.run_command("git", "-c", "user.name=x", "-c", "user.email=x", "commit", "--message=x")
        self.run_command("git", "reset", "--hard")

    def run_command(self, *command, status=0):
        done = subprocess.run(command, cwd=self.root, encoding="utf-8", check=False,
                              env={**os.environ, "GIT_CONFIG_GLOBAL": os.devnull},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(status, done.returncode, done.stdout)
        return done.stdout

    @unittest.skipUnless(shutil.which(FORMATTER), f"{FORMATTER} is not installed")
    def test_a_new_comment_takes_one_command(self):
        first = self.root / "stage3_log_repl" / SOURCE
        first.write_bytes(b"//New.\n" + first.read_bytes())

        said = self.run_command(sys.executable, "tools/stages.py", "cascade", "3")

        self.assertIn("Nothing stale was found", said)
        staged = self.run_command("git", "show", f":stage8_membership/{SOURCE}")
        self.assertEqual("// New.", staged.split("\n")[0])
        self.assertIn("docs/paper.md", self.run_command("git", "status"))
        self.run_command(sys.executable, "tools/line_links.py")

    @unittest.skipUnless(shutil.which(FORMATTER), f"{FORMATTER} is not installed")
    def test_at_a_stages_tag_an_edit_is_only_formatted_and_checked(self):
        self.run_command(sys.executable, "tools/stages.py", "tags")
        self.run_command("git", "switch", "--detach", "stage4_cluster_client")
        path = "stage4_cluster_client/client/client.cc"
        client = self.root / path
        before = client.read_bytes()
        client.write_bytes(b"//New.\n" + before)

        for command in ["check"], ["refresh"], ["cascade", "4"]:
            said = self.run_command(sys.executable, "tools/stages.py", *command)
            self.assertRegex(said, r"stage4_cluster_client .*, ok\n$")

        self.assertEqual(b"// New.\n" + before, client.read_bytes())
        self.assertEqual(f"M  {path}\n", self.run_command("git", "status", "--porcelain"))

    def test_one_run_lists_the_stale_quotations_of_each_kind_with_their_lines(self):
        for stage in "stage3_log_repl", "stage6_election":
            (self.root / stage / SOURCE).write_text("")

        said = self.run_command(sys.executable, "tools/stages.py", "refresh", status=1)

        checked = said.partition("The change removes")[0]
        for files, line_has in ((r"tests/sim/mutants/mutants\.bzl", "raft_replication.cc"),
                                (r"learn/practice/exercises/\S+", "RaftNode::"),
                                (r"docs/change_raft/\S+", "@@ -"),
                                (r"docs/paper\.md", SOURCE),
                                (r"stage6_election/README\.md", "")):
            with self.subTest(files):
                places = set(re.findall(rf"({files}):(\d+): ", checked))
                self.assertGreater(len(places), 1)
                for file, number in places:
                    lines = (self.root / file).read_text("utf-8").split("\n")
                    self.assertIn(line_has, lines[int(number) - 1])


if __name__ == "__main__":
    unittest.main()
