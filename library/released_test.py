#!/usr/bin/env python3
"""Programs of each release of `@raft//stage8_membership:raft` compile and behave as they did.

released/ has one for each, which uses all that the release offered. //tests:examples builds
them by Bazel, too. released/examples/ has each released version of examples/account.cc.
"""
import os
import pathlib
import subprocess
import tempfile
import unittest

from amalgamate import HERE, ROOT, STAGE

PROGRAMS = sorted(HERE.glob("released/*.cc"))
EXAMPLES = sorted(HERE.glob("released/examples/*.cc"))


class ReleasedTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(directory.cleanup)
        cls.work = pathlib.Path(directory.name)
        core = [one for one in STAGE.glob("raft/*.cc") if not one.match("*_test.cc")]
        sources = [*core, STAGE / "guard/guarded_node.cc", ROOT / "common/netstrings.cc"]
        (cls.work / "core.cc").write_text("".join(f'#include "{one}"\n' for one in sources))
        cls.compile("-c", "core.cc")

    @classmethod
    def compile(cls, *words):
        subprocess.run(["g++", "-std=c++20", "-Wall", "-Wextra", *os.environ.get("WERROR", "").split(),
                        "-Wno-subobject-linkage", f"-I{ROOT}", *words], cwd=cls.work, check=True)

    def run_program(self, source):
        self.compile(source, "core.o")
        done = subprocess.run("./a.out", cwd=self.work, stdout=subprocess.PIPE, text=True)
        self.assertEqual(0, done.returncode, done.stdout)
        return done.stdout

    def test_a_program_with_all_names_of_a_release_behaves_as_it_did(self):
        self.assertTrue(PROGRAMS)
        for source in PROGRAMS:
            with self.subTest(source.stem):
                self.run_program(source)

    def test_a_node_starts_as_it_does_in_the_four_files(self):
        self.run_program(HERE / "node_start_test.cc")

    def test_the_example_of_each_release_prints_what_it_did(self):
        self.assertTrue(EXAMPLES)
        for source in EXAMPLES:
            self.assertEqual("node 1: 70\nnode 2: 70\nnode 3: 70\n", self.run_program(source))


if __name__ == "__main__":
    unittest.main()
