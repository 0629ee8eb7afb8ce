#!/usr/bin/env python3
"""Tests that a precompiled header is reused, but not by a copy of the course."""
import pathlib
import shutil
import tempfile
import unittest

from learn.practice import fake_course
from learn.practice.course import Course
from learn.practice.kits import Kit, Kits, Workbench


class KitsTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.root = pathlib.Path(scratch.name) / "Ä '#$% b"  # characters that need quoting
        fake_course.make(self.root / "raft")  # Its class Node has no data.

    def bench_and_kits(self, tree):
        # Nothing is linked, so the kit is a dummy.
        kit = Kit(program="x", link=tree / "bazel-out/k8/bin/x.link", suites=("a_test",))
        kits = Kits(stage="stage0_small", copts=(), kits=(kit,), root=tree)
        return Workbench(Course(tree, tree / "exercises.bzl"), tree / "mine/.build"), kits

    def compile(self, name, size):
        """Compiles a learner's file in the tree `name`, and asserts that Node has `size` bytes."""
        tree = self.root / name
        bench, kits = self.bench_and_kits(tree)
        bench.precompile(kits, "node.cc")
        source = tree / "mine/node.cc"
        source.write_text('#include "course/node_head.h"\n'
                          f"static_assert(sizeof(raft::Node) == {size});\n")
        bench.compile(kits, source, tree / "mine/node.o")

    def precompiled_mtime(self, name):
        return next((self.root / name).glob("mine/.build/**/*.gch")).stat().st_mtime_ns

    def test_a_copy_of_the_course_has_its_own_classes(self):
        self.compile("raft", size=1)
        first = self.precompiled_mtime("raft")
        self.compile("raft", size=1)
        self.assertEqual(first, self.precompiled_mtime("raft"))  # It was reused.
        shutil.copytree(self.root / "raft", self.root / "copy")
        header = self.root / "copy/stage0_small/raft/node.h"
        header.write_text(header.read_text().replace(
            "};", " private:\n  char pulled_[64];\n};"))
        self.compile("copy", size=64)

    def test_a_solution_may_use_common_standard_headers_without_including_them(self):
        tree = self.root / "raft"
        bench, kits = self.bench_and_kits(tree)
        bench.precompile(kits, "node.cc")
        source = tree / "mine/node.cc"
        source.write_text('#include "course/node_head.h"\n'
                          "std::function<int()> larger = [] { return std::max(1, 2); };\n")

        warnings = bench.compile(kits, source, tree / "mine/node.o")

        self.assertEqual("", warnings)

    def test_a_file_that_a_question_has_changed_gets_the_macros_of_its_stage(self):
        bench, kits = self.bench_and_kits(self.root / "raft")
        source = self.root / "changed.cc"
        source.write_text("static_assert(!RAFT_HAS_LOG);\n")

        warnings = bench.compile(kits, source, self.root / "changed.o")

        self.assertEqual("", warnings)


if __name__ == "__main__":
    unittest.main()
