#!/usr/bin/env python3
"""The files as somebody uses them who has nothing else of the course."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import amalgamate

# One compiler runs the tests of the disk. The other reads both sources as a unity build does.
DISK = {"g++": f"""$strict -fno-exceptions -c disk_test.cc
                   $strict -pthread disk_test.o raft_disk.cc raft.o -o disk_test
                   ./disk_test '{amalgamate.HERE}/stored'""",
        "clang++": "$strict -fsyntax-only -include raft.cc raft_disk.cc"}


class LibraryTest(unittest.TestCase):
    def test_compilers_take_the_files_alone_and_promises_are_kept(self):
        for compiler in filter(shutil.which, DISK):
            with self.subTest(compiler), tempfile.TemporaryDirectory() as directory:
                amalgamate.amalgamate(pathlib.Path(directory))
                for name in "promise_test.cc", "disk_test.cc", "expect.h":
                    shutil.copy(amalgamate.HERE / name, directory)
                subprocess.run(
                    f"""set -e
                    strict="{compiler} -std=c++20 -Wall -Wextra -Wconversion $WERROR -fno-rtti"
                    $strict -fno-exceptions -c raft.cc
                    $strict -fno-exceptions promise_test.cc raft.o -o promise_test
                    ./promise_test
                    {DISK[compiler]}""", shell=True, cwd=directory, check=True)

    def test_every_macro_begins_with_raft(self):
        with tempfile.TemporaryDirectory() as directory:
            amalgamate.amalgamate(pathlib.Path(directory))
            for file in pathlib.Path(directory).iterdir():
                self.assertNotRegex(file.read_text(encoding="utf-8"), r"#(define|undef) (?!RAFT_)")

    def test_no_text_names_an_option_of_the_server(self):
        with tempfile.TemporaryDirectory() as directory:
            amalgamate.amalgamate(pathlib.Path(directory))
            for file in pathlib.Path(directory).iterdir():
                self.assertNotRegex(file.read_text(encoding="utf-8"), r'"[^"\n]*--[a-z]')

    def test_text_for_the_operator_is_cut_whatever_it_says(self):
        source = r"""fail(a + for_operator("1) \");" + f(')', '"')) + b, for_operator(c));"""

        self.assertEqual('fail(a + "" + b, "");', amalgamate.without_operator_text(source))


if __name__ == "__main__":
    unittest.main()
