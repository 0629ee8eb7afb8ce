#!/usr/bin/env python3
"""Checks that levels.json is consistent with the mutants, the hunts, the exercises and the docs."""
import json
import pathlib
import re
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT))
from learn.bzl_tables import definitions, hunt_cores, mutants  # noqa: E402

HUNTS_BZL = definitions(ROOT / "learn/hunts/hunts.bzl")
# Only the sandbox, which is free play, has no "solution".
LEVELS = [one for one in json.loads((ROOT / "learn/levels/page/levels.json").read_bytes()) if "solution" in one]
BUGS = {level["mutant"] for level in LEVELS if "mutant" in level}


def text_of(file):
    return (ROOT / file).read_text(encoding="utf-8")


class TableTest(unittest.TestCase):
    def test_each_bug_is_a_mutant_of_its_stage(self):
        for level in (one for one in LEVELS if "mutant" in one):
            self.assertIn(level["mutant"], [one.name for one in mutants() + hunt_cores()
                                            if one.is_in(f"stage{level['stage']}")])

    def test_each_hunt_keeps_a_bug_that_no_level_reveals(self):
        for hunt in HUNTS_BZL["HUNTS"]:
            self.assertTrue(not hunt["bugs"] or set(hunt["bugs"]) - BUGS, hunt["name"])

    def test_each_bug_of_stage_6_leads_to_a_hunt_and_has_a_core_for_its_printed_test(self):
        # The page can print a win as a C++ test for a hunt. That test needs the level's bug as a
        # compiled core, and LEVEL_BUGS lists those.
        levels = [one for one in LEVELS if one["stage"] == 6 and "mutant" in one]
        self.assertEqual(levels, [one for one in LEVELS if "hunt" in one])
        self.assertCountEqual([one["mutant"] for one in levels], HUNTS_BZL["LEVEL_BUGS"])

    def test_each_level_leads_to_an_exercise(self):
        exercises = {path.name for path in ROOT.glob("learn/practice/exercises/*")}
        self.assertEqual(set(), {level["exercise"] for level in LEVELS} - exercises)

    def test_the_chapters_link_to_each_level(self):
        chapters = "".join(map(text_of, ROOT.glob("stage*/README.md")))
        self.assertEqual({level["title"] for level in LEVELS},
                         set(re.findall(r"\[([^]]+)\]\(\.\./docs/levels\.md\)", chapters)))


if __name__ == "__main__":
    unittest.main()
