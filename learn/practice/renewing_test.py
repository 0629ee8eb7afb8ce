#!/usr/bin/env python3
"""A stored file gets the current task and starting code, and keeps what the learner wrote."""
import pathlib
import tempfile
import unittest

from learn.practice import renewing, written
from learn.practice.course import Course
from learn.practice.mine import Mine

ROOT = pathlib.Path(__file__).resolve().parents[2]
COURSE = Course(ROOT)
EXERCISE = COURSE.get("6.6")

# The file as release 811b09ea opens exercise 6.6: with an older task, and two empty functions.
OLD = (ROOT / "learn/practice/opened_6.6_at_811b09ea.txt").read_text(encoding="utf-8")
BLANK = "not_written_yet();"


class RenewingTest(unittest.TestCase):
    def renewed(self, text):
        """Returns the file after renew(). With "" as `text`, the exercise is freshly opened."""
        mine = Mine(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())), COURSE)
        mine.prepare()
        if text:
            mine.file(EXERCISE).parent.mkdir(parents=True)
            mine.file(EXERCISE).write_bytes(text.encode())
        else:
            mine.open(EXERCISE)
        renewing.renew(mine)
        return mine.file(EXERCISE).read_bytes().decode()

    def test_an_untouched_exercise_becomes_todays(self):
        self.assertEqual(self.renewed(""), self.renewed(OLD))
        self.assertNotEqual(OLD, self.renewed(OLD))

    def test_an_editors_line_ends_are_no_change_and_stay(self):
        self.assertEqual(self.renewed("").replace("\n", "\r\n"),
                         self.renewed(OLD.replace("\n", "\r\n")))

    def test_a_function_with_as_little_as_a_comment_of_the_learner_stays(self):
        text = self.renewed(OLD.replace(BLANK, f"{BLANK}  // ask Bob", 1))

        self.assertIn(f"{BLANK}  // ask Bob", text)
        self.assertEqual(1, text.count(BLANK))
        self.assertIn(" ".join(EXERCISE.task.split()[:5]), text)

    def test_a_task_with_a_note_of_the_learner_stays(self):
        noted = OLD.replace("\nvoid RaftNode::count_votes",
                            "\n// Mine!\nvoid RaftNode::count_votes")

        text = self.renewed(noted)

        self.assertIn(noted.partition("void RaftNode::count_votes")[0], text)
        self.assertTrue(written.is_at_start(COURSE, EXERCISE, text))

    def test_a_function_that_was_opened_with_its_whole_file_stays_blank(self):
        # `./practice 6.all` opens all functions of a file, blank and without the exercises' tasks.
        without_tasks = "".join(line for line in OLD.splitlines(True) if not line.startswith("//"))

        self.assertEqual(without_tasks, self.renewed(without_tasks))


if __name__ == "__main__":
    unittest.main()
