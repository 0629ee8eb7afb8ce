#!/usr/bin/env python3
"""Tests that a learner keeps the progress and the solutions that a release has stored, in mine/
and in a browser. Never write the files in stored/ anew."""
import json
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from learn.path import returning, site
from learn.path.practice import Practice
from learn.practice import written
from learn.practice.progress import State

ROOT = pathlib.Path(__file__).resolve().parents[2]
STORED = ROOT / "learn/path/stored"

# Reads the contents of localStorage, and the marks of all steps. Prints what the pages find.
READ = """
import {readFileSync} from "node:fs";
import {allWork, isPassed, keptCode, winOf} from "./learn/web/kept.js";
import {isDone, lastStop} from "./learn/web/path.js";
const [items, marks] = JSON.parse(readFileSync(0, "utf-8"));
const getItem = (key) => items[key] ?? null;
Object.defineProperty(globalThis, "localStorage", {value: {...items, getItem}});
console.log(JSON.stringify({
  done: marks.filter(isDone).map(({step}) => step),
  skipped: marks.filter((one) => isPassed(one.step) && !isDone(one)).map(({step}) => step),
  stop: lastStop(), win: winOf({id: "lost-message"}), work: allWork(),
  texts: {"4.1": keptCode("4.1").text, "6.4": keptCode("6.4").text}}));
"""


class FormerWorkTest(unittest.TestCase):
    def test_a_mine_of_release_fadf0825_opens_whole(self):
        # The release's Mine and Progress opened five exercises, noted that the solution of 4.4 was
        # seen, and marked three steps as done. All exercises but 4.3 got the release's solutions,
        # and passed its `./practice verify`. The archive omits the compiler's output.
        home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.unpack_archive(STORED / "mine_fadf0825.tar.xz", home)
        practice = Practice(ROOT, home, home)

        returning.welcome_back(practice.mine)

        walk = practice.walk([step for step in practice.path if step.kind != "exercise"])
        self.assertCountEqual(["cluster", "level-1", "chapter-4a"],
                              [step.id for step in walk.steps if walk.state(step) == State.DONE])
        # An exercise is done only while its code has the digest with which it has passed.
        states = {one.id: practice.progress.state(one) for one in practice.course.exercises}
        self.assertEqual({"4.1": State.DONE, "4.2": State.DONE, "4.4": State.DONE_AFTER_SOLUTION,
                          "7.1": State.DONE},
                         {name: state for name, state in states.items() if state != State.OPEN})
        opened = practice.course.get("4.3")
        self.assertTrue(written.is_at_start(practice.course, opened, practice.mine.text(opened)))


@unittest.skipUnless(shutil.which("node"), "nodejs is not installed")
class FormerStorageTest(unittest.TestCase):
    def test_a_browsers_storage_of_release_fadf0825_opens_whole(self):
        # The release's path.js, address.js and kept.js wrote these items under Node.js, called as
        # its pages call them. Exercise 4.1 has the release's solution, and 6.4 is only begun.
        self.expect_opens_whole("fadf0825")

    def test_a_browsers_storage_of_release_1_0_0_opens_whole(self):
        # That release's path.js and kept.js wrote the same history, with a clock that began at
        # 1,700,000,000 s. The visitor also played a scene, began another level, put a version of
        # 6.4 aside, chose "More Raft", and edited 4.1 after it had passed.
        items, work = self.expect_opens_whole("1.0.0")

        self.assertEqual({name: json.loads(items[f"write {name}"]) for name in ("4.1", "6.4")},
                         work["written"])
        self.assertEqual(json.loads(items["raft-levels"]), work["levels"])
        self.assertEqual(("more", int(items["moved"]), ["The leader dies"]),
                         (work["way"], work["moved"], work["scenes"]))

    def expect_opens_whole(self, release):
        """Checks the history that all releases share. Returns the stored items, and allWork()."""
        items = json.loads((STORED / f"browser_{release}.json").read_text(encoding="utf-8"))
        marks = [site.marks_of(step) for step in site.path()]

        found = json.loads(subprocess.check_output(
            ["node", "--input-type=module", "--eval", READ], cwd=ROOT, encoding="utf-8",
            input=json.dumps([items, marks])))

        self.assertCountEqual(["cluster", "level-1", "chapter-4a", "4.1"], found["done"])
        self.assertEqual(["chapter-0a"], found["skipped"])
        self.assertEqual("session-table", found["stop"])
        self.assertEqual(["write 1", "drop 1 3", "run"], found["win"])
        for name, text in found["texts"].items():
            self.assertEqual(json.loads(items[f"write {name}"])["text"], text)
            exercise = site.COURSE.get(name)
            self.assertCountEqual(exercise.functions, written.find_in(text, exercise))
        self.assertCountEqual(["4.1", "6.4"], found["texts"])
        return items, found["work"]


if __name__ == "__main__":
    unittest.main()
