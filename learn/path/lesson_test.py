#!/usr/bin/env python3
"""Tests how a terminal shows a question that runs in the playground, the simulated cluster.

lesson_test.py stage6_election/playground
"""
import concurrent.futures
import contextlib
import dataclasses
import io
import os
import pathlib
import sys
import tempfile
import unittest
from unittest import mock

from learn.path import predictions, site
from learn.path.lesson import Lesson
from learn.practice.mine import Mine
from learn.practice.progress import Progress
from learn.practice.terminal import Terminal

# Any step of reading will do, because its stretch is replaced by PAGE.
STEP = next(step for step in site.path() if step.id == "slow-network")
PAGE = """\
## Two leaders

```playground 6
> cluster 2; nominate 1

  node role      term vote  entry 1   store
  ─────────────────────────────────────────
   1   leader     1    1   [1 no-op]
   2   follower   1    1   [1 no-op]
  [term value] committed   (term value) only stored   * changed
```

**Predict.** Node 1 dies. Who leads?

1. `node 2`: the survivor.
2. `nobody`

<details><summary>Run it</summary>

```playground 6
> kill 1
> show leaders  # the answer
                    → nobody

  node role      term vote  entry 1   store
  ─────────────────────────────────────────
*  1   down       1    1   (1 no-op)
   2   follower   1    1   [1 no-op]
```

1. No. One of two is no majority.
2. Yes. Nobody has timed out.

</details>
"""


class LessonTest(unittest.TestCase):
    def run_lesson(self, keys, typed="", page=PAGE):
        """Runs the lesson with these key presses, and with `typed` as the playground's input.
        Returns the output before the first key, between the keys, and after the last."""
        self.enterContext(mock.patch.dict(os.environ, COLUMNS="80", LINES="100"))
        home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (home / "playground").symlink_to(ENGINE)
        built = concurrent.futures.Future()
        built.set_result([home / "playground"])
        builds = mock.Mock(course=site.COURSE, submit=lambda *_: built)
        self.progress = Progress(Mine(home, site.COURSE))
        stretch = dataclasses.replace(STEP.stretch, start=0, text=page,
                                      predictions=tuple(predictions.find(page)))
        waiting = list(keys)

        def key(_, offered):
            print("|")  # separates the output before and after this key
            pressed = waiting.pop(0)
            return pressed if pressed in offered else ""

        with (contextlib.redirect_stdout(io.StringIO()) as shown,
              mock.patch("sys.stdin", io.TextIOWrapper(io.BytesIO(typed.encode())))):
            terminal = Terminal()
            terminal.key, terminal.drop_keys = key, lambda: None
            Lesson(terminal, self.progress, builds, dataclasses.replace(STEP, stretch=stretch),
                   work=home, nearby=list).run(["A step"])
        return [" ".join(part.split()) for part in shown.getvalue().split("|")]

    def test_the_table_comes_before_the_prediction_and_again_after_the_run(self):
        before, after, _ = self.run_lesson("1q")

        self.assertRegex(before, r"1 leader 1 1 \[1 no-op\].* only stored .*Who leads\? .*Your pre")
        self.assertNotIn("down", before)
        self.assertRegex(after, r"> kill 1 .*→ nobody .*\* 1 down .*A surprise")
        self.assertTrue(self.progress.is_step_done(STEP.id))

    def test_a_reason_follows_its_whole_option(self):
        self.assertIn("1 `node 2`: the survivor. No. One of two is no majority. 2 `nobody` Yes.",
                      self.run_lesson("1q")[1])

    def test_the_learner_takes_the_cluster_over_only_after_the_verdict_and_can_undo_the_run(self):
        before, _, after, taken, _ = self.run_lesson("t2tq", "undo\nput a b\nquit\n")

        self.assertNotIn("take over", before)
        self.assertIn("t take over", after)
        self.assertRegex(taken, r'as it was before "kill 1".*1 leader .*Node 1 commits it. → ok')

    def test_a_question_does_not_offer_the_cluster_of_the_question_before_it(self):
        screens = self.run_lesson("2\n2rq", page=f"{PAGE}\n{PAGE}")

        self.assertEqual([False, True, False, True, False],
                         ["t take over" in screen for screen in screens[:-1]])

    def test_a_run_that_differs_from_the_page_gives_no_verdict(self):
        after = self.run_lesson("2q", page=PAGE.replace("*  1   down  ", "*  1   leader"))[1]

        self.assertIn("No verdict: this run differs from the chapter's", after)
        self.assertFalse(self.progress.is_step_done(STEP.id))


if __name__ == "__main__":
    ENGINE = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
