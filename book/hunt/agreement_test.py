#!/usr/bin/python3
"""Checks that the hunts' page gives the verdicts of `./practice hunt`, word for word. In a hunt, a
learner writes tests that must find hidden bugs. site_test.sh starts this with the site's directory
as its argument, in a directory that has Bazel's programs for the hunts."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

from book.hunt.visitor import Visitor
from learn.bzl_tables import ROOT
from learn.hunts import hunts, ladder
from learn.practice import kits
from learn.practice.course import Course
from learn.practice.mine import Mine

SITE = pathlib.Path(sys.argv.pop(1))

# Pairs of a hunt's label, such as "1" or "A", and C++ tests. They exercise the code that only the
# page has: runner.cc, hunt_program.js, checked.cc and stand_ins/.
PAGE_SPECIFIC_TESTS = [
    ("1", """
    int deep(int depth) { return depth < 0 ? 0 : 1 + deep(depth + 1); }
    TEST(sizes) { CPPUNIT_ASSERT_EQUAL_MESSAGE("why", Index{2}, Log{1}.size()); }
    TEST(recursion) { deep(0); }
    TEST(division) { volatile int zero = 0; CPPUNIT_ASSERT(7 / zero); }
    TEST(talks) { std::puts("hello"); }
    TEST(roles) { CPPUNIT_ASSERT_EQUAL(Role::kLeader, Follower({}).state().role); }
    TEST(less) { CPPUNIT_ASSERT_LESS(1, 2); }
    TEST(less_equal) { CPPUNIT_ASSERT_LESSEQUAL(1, 2); }
    TEST(greater) { CPPUNIT_ASSERT_GREATER(2, 1); }
    TEST(greater_equal) { CPPUNIT_ASSERT_GREATEREQUAL(2, 1); }
    TEST(message) { CPPUNIT_ASSERT_MESSAGE("why", 1 > 2); }
    TEST(beyond) { CPPUNIT_ASSERT(Follower({}).state().log[5] == 1); }
    TEST(chatters) { for (;;) std::puts(std::string(9999, 'x').c_str()); }"""),
    ("6", "TEST(unanswered) { Cluster c(3); CPPUNIT_ASSERT(c.answer(c.read(1))->empty()); }"),
    ("1", "Follower early({.term = 1, .log = {2}});"),
    ("1", "TEST(types) { CPPUNIT_ASSERT_EQUAL(1, Follower({}).state().current_term); }")]


def gcc_headers():
    """Returns the folder of g++'s C++ headers, as its messages name it."""
    text = subprocess.check_output(["g++", "-E", "-x", "c++", "-"], input="#include <version>\n",
                                   text=True)
    return os.path.normpath(re.search(r'"(/[^"]*)/version"', text)[1])


# Patterns for messages that differ because the page has another compiler and standard library.
TOOL_MESSAGES = [r"(?<=^It does not compile:\n)(?s:.*)", r"(?<=An exception is not caught: ).*",
            r"/usr/.*/c\+\+/.*", re.escape(gcc_headers()) + r"/.*"]


def answers():
    """Returns (label of a hunt, text of a file) for each file that the terminal's tests try, and
    for each of PAGE_SPECIFIC_TESTS."""
    tried = subprocess.check_output([sys.executable, "-B", "-m", "learn.hunts.verdicts_test", "--files"])
    return sorted({*map(tuple, json.loads(tried)), *(
        (label, ladder.get(label).start.replace("}  // namespace", code + "\n}  // namespace"))
        for label, code in PAGE_SPECIFIC_TESTS)})


def without_tool_messages(verdict):
    return re.sub("|".join(TOOL_MESSAGES), "...", verdict)


class AgreementTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.work = ladder.Work(Mine(pathlib.Path(scratch.name).resolve(), Course(ROOT)))
        self.work.prepare()

    def in_terminal(self, label, text):
        hunt = ladder.get(label)
        self.work.begin(hunt).write_bytes(text.encode())
        # Bazel's list of the prebuilt objects that the hunt's tests are linked with.
        table = pathlib.Path(f"{hunt.stage}/practice_hunt_{hunt.name}.json").resolve()
        return hunts.verdict_on(self.work, kits.load_kits(table, hunt.stage), hunt)

    def test_both_say_the_same(self):
        visitor, known = Visitor(SITE, self.addCleanup), answers()
        for label in visitor.hunts:
            texts = [text for one, text in known if one == label]
            self.assertLessEqual({ladder.get(label).start, ladder.get(label).solution}, set(texts))
            visitor.visit(label)
            for text in texts:
                with self.subTest(hunt=label, end=text[-200:]):
                    visitor.open_file(text)
                    visitor.browser.click("#run")
                    expected = self.in_terminal(label, text)
                    # Only the terminal adds a note about course files that were changed locally.
                    warning = self.work.course.warning_if_changed(ladder.get(label).stage)
                    self.assertEqual(
                        without_tool_messages(expected.text.removesuffix(warning).rstrip()),
                        without_tool_messages(visitor.verdict()))
                    self.assertEqual(expected.is_done, visitor.sees("#verdict.good"))
            print(f"hunt {label}: {len(texts)} files", flush=True)


if __name__ == "__main__":
    unittest.main()
