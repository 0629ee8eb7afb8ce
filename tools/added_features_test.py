"""ADDED_TO in stages.bzl switches a feature on for one stage."""
import pathlib
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.bzl_tables import ROOT, definitions  # noqa: E402


def features_of(stage, added_to):
    table = definitions(ROOT / "tools/stages.bzl")
    table["ADDED_TO"].update(added_to)
    return table["what_has"](stage)


class AddedFeaturesTest(unittest.TestCase):
    def test_the_next_stage_lacks_the_feature(self):
        self.assertTrue(features_of("stage6_election", {6: ["tls"]})["tls"])
        self.assertFalse(features_of("stage7_compaction", {6: ["tls"]})["tls"])

    def test_a_mistyped_feature_is_refused(self):
        with self.assertRaisesRegex(SystemExit, "FIRST_WITH, not .*prevote"):
            features_of("stage6_election", {6: ["prevote"]})


if __name__ == "__main__":
    unittest.main()
