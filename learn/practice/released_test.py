#!/usr/bin/env python3
"""Tests that a check of a release runs, fails, or reports that it is skipped."""
import contextlib
import io
import pathlib
import subprocess
import tempfile
import unittest

from learn.practice import released


class ReleasedTest(unittest.TestCase):
    def setUp(self):
        """Makes a repository whose only commit has one file, and none of a release's tools."""
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = pathlib.Path(directory.name)
        (self.root / "file").write_text("text")
        self.git("init", "--quiet")
        self.git("add", "file")
        self.git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-m", "One")
        self.commit = self.git("rev-parse", "HEAD").strip()

    def git(self, *words):
        return subprocess.check_output(["git", *words], cwd=self.root, text=True)

    def test_a_release_that_a_clone_lacks_is_reported_as_skipped(self):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            self.assertEqual({}, released.solutions(self.root, released.LAST_RELEASE))

        self.assertRegex(output.getvalue(), f"(?m)^SKIPPED: .*{released.LAST_RELEASE}")

    def test_a_file_that_the_release_never_had_is_no_skip(self):
        with contextlib.redirect_stdout(io.StringIO()) as output:
            self.assertEqual("text", released.file_in(self.root, self.commit, "file"))
            self.assertIsNone(released.file_in(self.root, self.commit, "later"))

        self.assertEqual("", output.getvalue())

    def test_a_short_hash_is_an_error(self):
        with self.assertRaisesRegex(ValueError, "not a whole hash"):
            released.solutions(self.root, self.commit[:7])

    def test_a_release_that_cannot_be_queried_is_an_error(self):
        with self.assertRaises(subprocess.CalledProcessError):
            released.solutions(self.root, self.commit)


if __name__ == "__main__":
    unittest.main()
