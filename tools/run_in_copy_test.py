"""A Python test finds its declared inputs, and nothing else of the course.

This test's inputs are LICENSE and some files of tools/."""
import pathlib
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]


class RunInCopyTest(unittest.TestCase):
    def test_only_declared_files_exist(self):
        self.assertEqual(["LICENSE", "tools"], sorted(path.name for path in ROOT.iterdir()))

    def test_a_declared_file_does_not_lead_into_the_tree(self):
        self.assertEqual(ROOT, pathlib.Path("LICENSE").resolve().parent)

    def test_git_finds_no_repository(self):
        done = subprocess.run(["git", "rev-parse", "--git-dir"], cwd=ROOT, text=True,
                              capture_output=True, check=False)
        self.assertIn("not a git repository", done.stderr)


if __name__ == "__main__":
    unittest.main()
