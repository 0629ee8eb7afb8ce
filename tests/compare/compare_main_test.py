"""Tests the command line of the program `compare`."""
import os
import subprocess
import tempfile
import unittest

COMPARE = os.path.abspath("tests/compare/compare")


class CompareMainTest(unittest.TestCase):
    def test_it_refuses_to_run_where_no_servers_are(self):
        for words in ["5", "6"], ["--table"]:
            with self.subTest(words), tempfile.TemporaryDirectory() as directory:
                run = subprocess.run([COMPARE, *words], cwd=directory, capture_output=True,
                                     text=True)

                self.assertEqual((2, ""), (run.returncode, run.stdout))
                self.assertIn("Start this program with `bazel run", run.stderr)


if __name__ == "__main__":
    unittest.main()
