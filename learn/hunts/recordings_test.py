#!/usr/bin/env python3
"""Tests that recordings.py reads the files that it writes, also after an editor has saved them."""
import pathlib
import random
import tempfile
import unittest

from learn.hunts import recordings
from learn.hunts.recordings import Operation
from learn.practice.course import Failure


def random_history(rng, key):
    history = []
    for _ in range(rng.randint(1, recordings.OPERATIONS_MAX)):
        kind, invoked = rng.choice(["put", "get"]), rng.randrange(50)
        is_unknown = kind == "put" and rng.random() < 0.3
        history.append(Operation(key, kind, rng.choice("a\u00e4" if kind == "put" else "a-"),
                                 invoked, None if is_unknown else invoked + rng.randrange(9)))
    return history


class RecordingsTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.file = pathlib.Path(scratch.name, "run.txt")

    def read(self, text, encoding="utf-8"):
        self.file.write_bytes(text.encode(encoding))
        return recordings.histories_in(self.file)

    def test_what_is_written_is_read_however_it_is_saved(self):
        for seed in range(200):
            rng = random.Random(seed)
            histories = [random_history(rng, f"k{key}") for key in range(3)]
            text = "# A note.\n" + recordings.text_of(sum(histories, []))
            text = text.replace("\n", rng.choice(["\n", "\r\n", " \n\n"]))
            text = text.replace(" put ", rng.choice([" put ", "\tPUT  "]))
            encoding = rng.choice(["utf-8", "utf-8-sig"])
            self.assertEqual(histories, self.read(text, encoding), f"seed {seed}")

    def test_a_file_that_is_not_utf_8_is_refused(self):
        for encoding in "utf-16", "utf-16-le", "cp1252":
            with self.assertRaisesRegex(Failure, "run.txt: line 1 is not UTF-8"):
                self.read("k put é 0 1\n", encoding)

    def test_a_damaged_file_is_read_or_refused_with_its_line(self):
        for seed in range(500):
            rng = random.Random(seed)
            text = list(recordings.text_of(random_history(rng, "k")))
            text[rng.randrange(len(text))] = rng.choice("-? \n\0x9\u00b2")
            self.file.write_text("".join(text), encoding="utf-8")
            try:
                lines = recordings.for_the_exam({"run": self.file}).splitlines()
            except Failure as failure:
                self.assertRegex(str(failure), r"run\.txt:(\d+:| line \d+) ", f"seed {seed}")
                continue
            for line in lines[1:-1]:
                self.assertRegex(line, r"^([01] \S+ \d+ \d+ ?)+$", f"seed {seed}")

    def test_a_mistake_is_named(self):
        for text, why in {"k cas a 0 1": "put or get", "k get a 0 ?": "only a put",
                          "k put - 0 1": "absent", "k put a 2 1": "returns before",
                          "k get a 0 1\n" * 13: ":13: .* 12 operations"}.items():
            with self.assertRaisesRegex(Failure, why):
                self.read(text)

    def test_times_become_ranks_and_operations_that_touch_overlap(self):
        self.read("k get - 20 35\nk put a 10 20\nk put b 40 ?\n")
        # The put and the get that meet at time 20 get the ranks 0 to 2 and 1 to 3. The put without
        # a response returns at the largest time.
        self.assertEqual(f"run\n1 a 0 2 0 - 1 3 1 b 4 {2**64 - 1}\n\n",
                         recordings.for_the_exam({"run": self.file}))


if __name__ == "__main__":
    unittest.main()
