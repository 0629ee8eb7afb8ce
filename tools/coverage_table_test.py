#!/usr/bin/env python3
"""Tests how coverage_table.py counts branches, and when it finds coverage too low."""
import tempfile
import unittest

import coverage_table


def file(name, *branches):
    """Returns one file's record as llvm-cov exports it. Each branch is given as its line, and how
    often it was true and false."""
    # llvm-cov's branch has a start and an end, each a line and a column, and then the two counts.
    # coverage_table.py ignores its last three numbers.
    return {"filename": name, "summary": {"lines": {"count": 10, "covered": 10}},
            "branches": [[line, 1, line, 9, true, false, 0, 0, 4] for line, true, false in branches]}


class CoverageTableTest(unittest.TestCase):
    def test_instances_of_a_template_count_as_one(self):
        sums = coverage_table.sums_of(file("a.h", (1, 5, 0), (1, 0, 2), (2, 3, 0)))
        self.assertEqual((3, 4), (sums["branches_hit"], sums["branches"]))

    def test_what_the_compiler_decides_is_no_branch(self):
        with tempfile.NamedTemporaryFile("w") as source:
            print("if constexpr (a) b();\nif (c) d();\nswitch (e) {\nwhile (true) {",
                  file=source, flush=True)
            sums = coverage_table.sums_of(file(source.name, (1, 0, 0), (2, 1, 0), (3, 0, 1), (4, 0, 0)))
        self.assertEqual(2, sums["branches"])

    def test_one_branch_of_the_core_in_thousands_is_missed(self):
        folders = coverage_table.by_folder([
            file("stage/raft/a.cc", (0, 1, 0), *((line, 1, 1) for line in range(1, 5000)))])
        self.assertEqual([], coverage_table.shortfalls(folders, []))
        self.assertEqual(["stage/raft: 99.9 % of branches is below the floor of 100 %"],
                         coverage_table.shortfalls(folders, ["--core-floor"]))

    def test_the_other_floors_hold_only_when_asked_for(self):
        folders = coverage_table.by_folder([file("common/a.cc", (1, 1, 0)), file("stage/raft/b.cc")])
        self.assertEqual([], coverage_table.shortfalls(folders, ["--core-floor"]))
        self.assertEqual(["common", "all"], [
            line.partition(":")[0] for line in coverage_table.shortfalls(folders, ["--all-floors"])])

    def test_a_report_without_the_core_does_not_pass_its_floor(self):
        folders = coverage_table.by_folder([file("common/a.cc", (1, 1, 1))])
        self.assertIn("no folder raft/", *coverage_table.shortfalls(folders, ["--core-floor"]))

    def test_a_large_folder_does_not_hide_a_weak_one(self):
        folders = coverage_table.by_folder([
            file("large/a.cc", *((line, 1, 1) for line in range(100))), file("weak/b.cc", (1, 1, 0)),
            file("stage/raft/c.cc")])
        self.assertEqual(["weak: 50.0 % of branches is below the floor of 85 %"],
                         coverage_table.shortfalls(folders, ["--all-floors"]))


if __name__ == "__main__":
    unittest.main()
