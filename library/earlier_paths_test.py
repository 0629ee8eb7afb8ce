#!/usr/bin/env python3
"""The commands in earlier releases of docs/library.md still work.

They name tools/library/, where the library used to be. That folder now forwards to this one.
"""
import pathlib
import subprocess
import sys
import tempfile
import unittest

from amalgamate import HERE, ROOT, amalgamate

EARLIER = ROOT / "tools/library"


def files_in(directory):
    return {file.name: file.read_bytes() for file in directory.iterdir()}


class EarlierPathsTest(unittest.TestCase):
    def directory(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        return pathlib.Path(directory.name)

    def test_amalgamate_writes_the_same_four_files(self):
        expected, found = self.directory(), self.directory()
        amalgamate(expected)

        subprocess.run([sys.executable, EARLIER / "amalgamate.py", "."], cwd=found, check=True)

        self.assertEqual(4, len(files_in(found)))
        self.assertEqual(files_in(expected), files_in(found))

    def test_the_benchmark_builds(self):
        work = self.directory()
        amalgamate(work)

        subprocess.run(["g++", "-std=c++20", "-I.", EARLIER / "bench.cc", "raft.cc"], cwd=work,
                       check=True)

    def test_the_benchmark_of_etcd_is_the_same_file(self):
        self.assertEqual((HERE / "bench.go").read_bytes(), (EARLIER / "bench.go").read_bytes())


if __name__ == "__main__":
    unittest.main()
