#!/usr/bin/env python3
"""Builds and tests amalgamate.py's four files as a user does, without the rest of the course."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import amalgamate

# Each compiler's commands for raft_disk.cc. g++ runs disk_test.cc. clang++ only checks that both
# sources compile as one unit, as in a unity build. $strict is the compiler with its warnings.
DISK_COMMANDS = {
    "g++": f"""echo '#include "raft_disk.h"' | $strict -fno-exceptions -fsyntax-only -xc++ -
               $strict -pthread -Wno-subobject-linkage disk_test.cc raft.o -o disk_test
               ./disk_test '{amalgamate.HERE}/stored'""",
    "clang++": "$strict -fsyntax-only -include raft.cc raft_disk.cc"}


class LibraryTest(unittest.TestCase):
    def test_the_files_compile_alone_and_pass_their_tests(self):
        for compiler in filter(shutil.which, DISK_COMMANDS):
            with self.subTest(compiler), tempfile.TemporaryDirectory() as directory:
                amalgamate.amalgamate(pathlib.Path(directory))
                for name in "promise_test.cc", "node_start_test.cc", "disk_test.cc", "expect.h":
                    shutil.copy(amalgamate.HERE / name, directory)
                subprocess.run(
                    f"""set -e
                    strict="{compiler} -std=c++20 -Wall -Wextra -Wconversion $WERROR -fno-rtti"
                    $strict -fno-exceptions -c raft.cc
                    $strict -fno-exceptions promise_test.cc raft.o -o promise_test
                    ./promise_test
                    $strict -fno-exceptions node_start_test.cc raft.o -o start
                    ./start
                    {DISK_COMMANDS[compiler]}""", shell=True, cwd=directory, check=True)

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

    def test_text_for_the_operator_is_removed_whatever_it_contains(self):
        source = r"""fail(a + for_operator("1) \");" + f(')', '"')) + b, for_operator(c));"""

        self.assertEqual('fail(a + "" + b, "");', amalgamate.without_operator_text(source))


if __name__ == "__main__":
    unittest.main()
