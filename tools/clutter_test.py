"""Backups and copies of files change no result of the programs that collect the course's files."""
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

TREE = pathlib.Path(__file__).resolve().parents[1]
STAGE = "stage8_membership"
COPIES = ("raft/raft_election copy.cc", "raft/._raft_election.cc", "raft/raft_election_BASE_71.cc",
          "raft.orig/raft_election.cc", ".history/raft_election.cc")


class ClutterTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.root = pathlib.Path(scratch.name)

    def take(self, *folders):
        """Copies the stage, these folders, and what each program needs."""
        for folder in STAGE, "tools", *folders:
            shutil.copytree(TREE / folder, self.root / folder)
        (self.root / "learn").mkdir(exist_ok=True)
        for file in "LICENSE", "learn/__init__.py", "learn/bzl_tables.py":
            shutil.copy(TREE / file, self.root / file)

    def add_clutter(self):
        stage = self.root / STAGE
        for name in COPIES:
            (stage / name).parent.mkdir(exist_ok=True)
            shutil.copy(stage / "raft/raft_election.cc", stage / name)
        (stage / "raft/.#raft_election.cc").symlink_to("the lock of Emacs")

    def output_of(self, *command):
        return subprocess.check_output(command, cwd=self.root)

    def test_the_library_is_the_same(self):
        self.take("common", "library")
        self.output_of(sys.executable, "library/amalgamate.py", "clean")

        self.add_clutter()
        self.output_of(sys.executable, "library/amalgamate.py", "untidy")

        self.assertEqual(0, subprocess.call(["diff", "-rq", "clean", "untidy"], cwd=self.root))

    def test_the_papers_rules_keep_their_code(self):
        self.take("learn/console")
        command = sys.executable, "learn/console/paper_rules.py", TREE / "docs/paper.md", STAGE
        clean = self.output_of(*command)

        self.add_clutter()

        self.assertIn(b"RaftNode::become_leader", clean)
        self.assertEqual(clean, self.output_of(*command))

    def test_the_web_site_compiles_the_same_sources(self):
        self.take("learn/web")
        program = f"from learn.web.builder import files; print(files('{STAGE}/*/*.cc'))"
        clean = self.output_of(sys.executable, "-c", program)

        self.add_clutter()

        self.assertIn(b"raft/raft_election.cc", clean)
        self.assertEqual(clean, self.output_of(sys.executable, "-c", program))

    def test_the_linters_get_only_the_new_files_that_are_no_clutter(self):
        self.take()
        self.output_of("git", "init", "--initial-branch=main")
        self.output_of("git", "add", "--all")
        self.output_of("git", "-c", "user.name=x", "-c", "user.email=x", "commit", "--message=x")
        (self.root / ".ci").mkdir()
        for name in ".ci/new", ".ci/new~", "tools/new.py", "tools/new.py.orig":
            (self.root / name).touch()
        self.add_clutter()

        program = "from tools.lint import new_files; print(*sorted(new_files('HEAD')))"
        found = self.output_of(sys.executable, "-B", "-c", program)

        self.assertEqual(b".ci/new tools/new.py\n", found)


if __name__ == "__main__":
    unittest.main()
