#!/usr/bin/env python3
"""Tests that mine.py never loses a learner's code, despite editors, signals and full disks.

The fake course has three exercises, for Node::first(), second() and third() in one file. WRITTEN is
a learner's solution of the second exercise.
"""
import codecs
import os
import pathlib
import resource
import subprocess
import sys
import tempfile
import threading
import unittest
import warnings

from learn.practice import functions, fake_course, mine
from learn.practice.course import Failure

WRITTEN = """\
#include "course/node_head.h"
namespace raft {

// My own words: \u00e4.
int Node::second()
{
    return 1 + 1;   // }
}

}
"""


def git(where, *arguments):
    return subprocess.run(
        ["git", "-c", "user.name=test", "-c", "user.email=test@localhost",
         *arguments], cwd=where, check=True, capture_output=True, text=True,
        env={**os.environ, "GIT_CONFIG_GLOBAL": os.devnull}).stdout


class MineTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.root = pathlib.Path(scratch.name) / "tree"
        self.course = fake_course.make(self.root)
        self.mine = mine.Mine(self.root / "mine", self.course)
        self.mine.prepare()
        self.exercises = self.course.exercises
        self.file = self.mine.file(self.exercises[1])

    def save(self, data):
        self.file.parent.mkdir(exist_ok=True)
        self.file.write_bytes(data)

    def names(self):
        text = mine.Source.read(self.file).text
        return [functions.name_of(one.signature) for one in functions.find(text)]

    def test_a_function_takes_its_place_in_the_courses_order(self):
        for order in [(0, 1, 2), (2, 1, 0), (1, 2, 0), (2, 0, 1)]:
            self.file.unlink(missing_ok=True)
            for place in order:
                self.assertTrue(self.mine.open(self.exercises[place]))
                self.assertFalse(self.mine.open(self.exercises[place]))
            self.assertEqual(["first", "second", "third"], self.names())

    def test_the_task_stands_above_the_function(self):
        self.mine.open(self.exercises[0])
        self.assertIn("// 0.1 One (Fig. 2)\n//\n// Add one.\n//   - Use `a`.\n"
                      "int Node::first(int a) {\n  practice::not_written_yet();\n}\n",
                      self.file.read_text())

    def test_a_file_stays_as_an_editor_has_saved_it(self):
        saved = {
            "plain": WRITTEN.encode(),
            "Windows": WRITTEN.replace("\n", "\r\n").encode(),
            "a byte-order mark": codecs.BOM_UTF8 + WRITTEN.encode(),
            "no newline at the end": WRITTEN.rstrip().encode(),
            "empty": b"",
            "only a comment": b"// nothing yet",
            "no namespace": b'#include "course/node_head.h"\nint x;\n',
            "not finished": WRITTEN.encode() + b"int Node::third(int a) const {\n",
        }
        for name, data in saved.items():
            with self.subTest(name):
                self.save(data)
                self.mine.open(self.exercises[0])
                now = self.file.read_bytes()
                for line in data.splitlines(keepends=True):
                    self.assertIn(line.rstrip(), now)
                self.assertIn("first", self.names())
                if b"\r\n" in data:
                    self.assertEqual(now.count(b"\n"), now.count(b"\r\n"))
                if data.startswith(codecs.BOM_UTF8):
                    self.assertEqual(1, now.count(codecs.BOM_UTF8))

    def test_a_function_that_is_not_finished_is_not_put_there_twice(self):
        data = WRITTEN.replace("return 1 + 1;   // }", "if (true) {").encode()
        self.save(data)
        self.assertFalse(self.mine.open(self.exercises[1]))
        self.assertEqual(data, self.file.read_bytes())

    def test_a_file_that_is_not_utf_8_is_refused_with_its_line_and_stays_as_it_is(self):
        for encoding, line in ("utf-16", 1), ("utf-16-le", 4), ("cp1252", 4):
            self.save(WRITTEN.encode(encoding))
            message = f"{self.file}: line {line} is not UTF-8; save the file as UTF-8"
            for change in self.mine.open, self.mine.start_over:
                with self.assertRaises(Failure) as refused:
                    change(self.exercises[1])
                self.assertEqual(message, str(refused.exception))
            self.assertEqual([message], self.mine.refusals())
            self.assertEqual(WRITTEN.encode(encoding), self.file.read_bytes())

    def test_starting_over_keeps_the_former_function_in_git(self):
        self.save(WRITTEN.encode())
        self.mine.start_over(self.exercises[1])
        self.assertNotIn("1 + 1", self.file.read_text())
        self.assertIn("My own words", self.file.read_text())
        self.assertIn("1 + 1", git(self.mine.path, "log", "-p"))

    def test_starting_over_without_git_changes_nothing(self):
        self.save(WRITTEN.encode())
        (self.mine.path / ".git" / "HEAD").write_text("broken")
        with self.assertRaises(Failure):
            self.mine.start_over(self.exercises[1])
        self.assertEqual(WRITTEN, self.file.read_text())

    def test_what_is_saved_at_the_last_moment_is_kept(self):
        """An editor saves while the tool commits."""
        commit = self.mine.commit
        for action, exercise in ((self.mine.open, self.exercises[0]),
                                 (self.mine.start_over, self.exercises[1])):
            with self.subTest(action.__name__):
                self.save(WRITTEN.encode())
                later = WRITTEN.replace("1 + 1", "2 + 2")

                def commit_and_save(message):
                    done = commit(message)
                    if self.file.read_text() == WRITTEN:
                        self.save(later.encode())
                    return done

                self.mine.commit = commit_and_save
                action(exercise)
                self.assertIn("My own words", self.file.read_text())
                if "2 + 2" not in self.file.read_text():
                    self.assertIn("2 + 2", git(self.mine.path, "log", "-p"))

    def test_ctrl_c_lets_git_finish(self):
        """An interrupted git would leave a lock that blocks the next commits."""
        git_before = mine._GIT
        self.addCleanup(setattr, mine, "_GIT", git_before)
        begun, finished = self.root / "begun", self.root / "finished"
        # This stand-in for git sends Ctrl-C once mine.py waits for it, and finishes a second later.
        mine._GIT = ["sh", "-c", f"until [ -e {begun} ]; do sleep 0.01; done; "
                                 f"kill -INT {os.getpid()}; sleep 1; touch {finished}"]
        communicate = subprocess.Popen.communicate

        def begin(process):
            begun.touch()
            return communicate(process)

        self.addCleanup(setattr, subprocess.Popen, "communicate", communicate)
        subprocess.Popen.communicate = begin
        with self.assertRaises(KeyboardInterrupt):
            self.mine._git("status")
        self.assertTrue(finished.exists())

    def test_a_failed_git_init_leaves_no_repository(self):
        """`git clean -fdx` in the course would delete a mine/ whose repository is incomplete."""
        other = mine.Mine(self.root / "other", self.course)
        git_before = mine._GIT
        self.addCleanup(setattr, mine, "_GIT", git_before)
        # This stand-in for git creates an empty .git in the folder that it gets, and then fails.
        mine._GIT = ["sh", "-c", "mkdir -p ${3:-.}/.git; exit 1"]
        with self.assertRaises(Failure):
            other.prepare()
        self.assertFalse((other.path / ".git").exists())
        mine._GIT = git_before
        other.prepare()
        self.assertTrue(other.commit("The first"))

    def test_ctrl_c_at_any_moment_loses_nothing(self):
        """Raises KeyboardInterrupt at every third line that mine.py executes, one per attempt."""
        warnings.simplefilter("ignore", ResourceWarning)  # An interrupt may leave git running.
        for action in (lambda: self.mine.open(self.exercises[0]),
                       lambda: self.mine.start_over(self.exercises[1])):
            self.save(WRITTEN.encode())
            for moment in range(1, 10_000, 3):
                if self.interrupted_at(moment, action):
                    self.assertIn("My own words", self.file.read_text())
                    if "1 + 1" not in self.file.read_text():
                        self.assertIn("1 + 1", git(self.mine.path, "log", "-p"))
                        break
                else:
                    break
            self.assertGreater(moment, 10)

    def interrupted_at(self, moment, action):
        """Runs the action, and interrupts it at the `moment`-th line that mine.py executes. Returns
        False if the action ended before that."""
        lines_left = moment

        def trace(frame, event, _):
            nonlocal lines_left
            if frame.f_code.co_filename != mine.__file__:
                return None
            if event == "line":
                lines_left -= 1
                if lines_left == 0:
                    raise KeyboardInterrupt
            return trace

        sys.settrace(trace)
        try:
            action()
        except KeyboardInterrupt:
            return True
        finally:
            sys.settrace(None)
        return False

    def test_a_full_disk_loses_nothing(self):
        self.save(WRITTEN.encode())
        _, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
        resource.setrlimit(resource.RLIMIT_FSIZE, (len(WRITTEN) // 2, hard))
        try:
            for action in self.mine.open, self.mine.start_over:
                with self.assertRaises((OSError, Failure)):
                    action(self.exercises[1 if action == self.mine.start_over
                                          else 0])
        finally:
            resource.setrlimit(resource.RLIMIT_FSIZE, (hard, hard))
        self.assertEqual(WRITTEN, self.file.read_text())

    def test_git_in_the_course_leaves_mine_alone(self):
        """`git stash -u`, `git clean -fdx` and `git pull` in the course don't touch mine/."""
        (self.root / ".gitignore").write_text("/mine/\n")
        git(self.root, "init", "--quiet")
        git(self.root, "add", "--all")
        git(self.root, "commit", "--quiet", "-m", "The course")
        self.save(WRITTEN.encode())  # not even committed

        (self.root / "stage0_small" / "new.cc").write_text("int a;\n")
        git(self.root, "stash", "-u")
        git(self.root, "clean", "-fdx")
        other = self.root.parent / "other"
        git(self.root, "clone", "--quiet", str(self.root), str(other))
        (other / "stage0_small/raft/node.cc").write_text("// changed\n")
        git(other, "commit", "--quiet", "-am", "A change")
        git(self.root, "pull", "--quiet", str(other), "HEAD")
        self.assertEqual("// changed\n",
                         (self.root / "stage0_small/raft/node.cc").read_text())
        self.assertEqual(WRITTEN, self.file.read_text())

    def test_a_commit_waits_for_another_git(self):
        self.save(WRITTEN.encode())
        lock = self.mine.path / ".git" / "index.lock"
        lock.write_text("")
        other = threading.Timer(0.5, lock.unlink)
        other.start()
        self.assertTrue(self.mine.commit("meanwhile"))
        other.join()

    def test_a_lock_that_a_killed_git_has_left_stops_no_commit(self):
        self.save(WRITTEN.encode())
        lock = self.mine.path / ".git" / "index.lock"
        lock.write_text("")
        os.utime(lock, (0, 0))
        self.assertTrue(self.mine.commit("after a crash"))


if __name__ == "__main__":
    unittest.main()
