"""Tests the cache of builder.py, on a made-up course that has one header."""
import contextlib
import pathlib
import shutil
import tempfile
import unittest
from unittest import mock

from learn.web import builder

STAGE = "stage3_log_repl"


def compile_with_precompiled_header(root, source):
    """Compiles `source` in the course at `root`. Returns the object file's content."""
    (root / "main.cc").write_text(f'#include "term.h"\n{source}\n')
    with mock.patch.object(builder, "ROOT", root), \
            contextlib.closing(builder.Builder(root / ".cache")) as compiler:
        header = compiler.compile("term.pch", STAGE, ["term.h"], "-Xclang", "-emit-pch").result()
        main = compiler.compile("main.o", STAGE, ["main.cc"], "-include-pch", str(header))
        return main.result().read_bytes()


class BuilderTest(unittest.TestCase):
    def test_a_course_that_was_copied_with_its_cache_still_compiles(self):
        with tempfile.TemporaryDirectory() as scratch:
            original, copy = pathlib.Path(scratch, "original"), pathlib.Path(scratch, "copy")
            (original / "learn/web").mkdir(parents=True)
            (original / "learn/web/one_thread.h").touch()
            (original / "term.h").write_text("#pragma once\nstruct Term {};\n")
            compile_with_precompiled_header(original, "Term first;")
            shutil.copytree(original, copy)

            self.assertIn(b"second", compile_with_precompiled_header(copy, "Term second;"))


if __name__ == "__main__":
    unittest.main()
