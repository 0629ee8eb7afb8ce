"""less is told a source's encoding. In the C locale, it would otherwise show "§" as <C2><A7>."""
import os
import pathlib
import tempfile
import unittest
from unittest import mock

from learn.path import sources


class SourcesTest(unittest.TestCase):
    def test_less_gets_utf_8_and_is_told_so_whatever_the_learners_settings(self):
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder)
            (root / "x.cc").write_text("// §5.2\n", encoding="utf-8")
            (root / "less").write_text('#!/bin/sh\nexec >"$0.got"\necho "$LESSCHARSET"\ncat\n')
            (root / "less").chmod(0o755)

            with mock.patch.dict(os.environ, PATH=f"{root}:{os.environ['PATH']}", LC_ALL="C",
                                 LESSCHARSET="ascii"):
                sources.view(sources.Source("x.cc", 0), root, root / "copies")

            self.assertEqual("utf-8\n// §5.2\n", (root / "less.got").read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
