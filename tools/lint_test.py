#!/usr/bin/env python3
"""Tests how lint.py divides C++ files into units. Each unit costs clang-tidy several seconds."""
import unittest
from unittest import mock

import lint

FIRST = [f"first/{number}.cc" for number in range(32)]
SECOND = [f"second/{number}.cc" for number in range(32)]


def lint_both_targets(clashing=(), faulty=None):
    """Returns the findings and the units. The files `clashing` all define the same name, and
    the file `faulty` has a finding."""
    units = []

    def clang_tidy(_target, files, _targets):
        units.append(files)
        if len(set(clashing) & set(files)) > 1:
            return "error: redefinition of 'kSize'"
        return f"{faulty}: error: used after it was moved" if faulty in files else ""

    with mock.patch.object(lint, "lint_cpp", clang_tidy):
        return lint.lint_together([("//first", FIRST), ("//second", SECOND)], None), units


class UnitsTest(unittest.TestCase):
    def test_targets_without_a_finding_are_one_unit(self):
        self.assertEqual(("", [FIRST + SECOND]), lint_both_targets())

    def test_a_name_that_two_targets_define_costs_one_unit_for_each(self):
        self.assertEqual(("", [FIRST + SECOND, FIRST, SECOND]),
                         lint_both_targets(clashing=[FIRST[0], SECOND[0]]))

    def test_a_name_that_one_target_defines_twice_halves_that_target(self):
        self.assertEqual(("", [FIRST + SECOND, FIRST, FIRST[:16], FIRST[16:], SECOND]),
                         lint_both_targets(clashing=[FIRST[0], FIRST[-1]]))

    def test_no_clash_hides_a_finding(self):
        for faulty in FIRST + SECOND:
            findings, _ = lint_both_targets(clashing=[*FIRST[4:6], SECOND[0]], faulty=faulty)

            self.assertEqual(f"{faulty}: error: used after it was moved", findings)


if __name__ == "__main__":
    unittest.main()
