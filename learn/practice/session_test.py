#!/usr/bin/env python3
"""Tests how a Session reacts to keys and to saves. The builds and the checks are fakes."""
import concurrent.futures
import os
import pathlib
import subprocess
import tempfile
import threading
import time
import types
import unittest
import unittest.mock as mock

from learn.practice import checking, editor, limits, fake_course, mine, traces, timeline_page
from learn.practice.kits import BuildError
from learn.practice.session import Session
from learn.practice.terminal import Terminal
from learn.practice.verdicts import Failed, Verdict


class FakeTerminal(Terminal):
    """Takes its keys from `typed`, and keeps the last output in `page`."""

    def __init__(self):
        super().__init__()
        self.typed = ""
        self.page = ""

    def _read(self, seconds):
        typed, self.typed = self.typed, ""
        return typed

    def write(self, text):
        self.page = text


class SessionTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        home = pathlib.Path(scratch.name)
        course = fake_course.make(home / "tree")
        self.mine = mine.Mine(home / "mine", course)
        self.mine.prepare()
        self.terminal = FakeTerminal()
        self.session = Session(course, self.mine, self.terminal, home,
                               course.exercises)
        built = concurrent.futures.Future()
        built.set_result(None)
        self.session.builds = types.SimpleNamespace(
            exercise=lambda _: built, core=lambda _: built, prioritize=lambda _: None,
            is_current=lambda _: True, forget=lambda: None, close=lambda: None)
        self.judged = []  # the text of the file at each check
        self.may_end = threading.Event()  # While it is clear, a check blocks half-way.
        self.may_end.set()
        patch = mock.patch.object(checking.Check, "results", self.results)
        patch.start()
        self.addCleanup(patch.stop)
        self.session.open(course.exercises[0])
        # The first hint of this made-up exercise is the question "What comes first?".
        self.file = self.mine.file(course.exercises[0])

    def results(self, with_question):
        """Stands in for Check.results()."""
        self.judged.append(self.file.read_text())
        yield checking.CheckUpdate(Verdict("compiler", message="at first"))
        self.may_end.wait()
        yield checking.CheckUpdate(Verdict("compiler", message="in the end"))

    def steps(self, number=3):
        """Runs `number` steps, waits for a check that is not blocked, and runs one more step."""
        goes_on = all([self.session.step() for _ in range(number)])
        while (check := self.session.check) and self.may_end.is_set() and not (
                check.is_over):
            time.sleep(0.001)
        return goes_on and self.session.step()

    def test_a_save_is_checked_once_though_an_editor_takes_two_steps(self):
        for text in "", "// new\n":
            self.file.write_text(text)
            self.session.step()
        self.steps()
        self.assertEqual(["// new\n"], self.judged)

    def test_nothing_is_checked_before_something_is_written(self):
        self.steps()
        self.assertEqual([], self.judged)

    def test_a_save_within_a_tick_of_the_clock_is_checked(self):
        for text in "a < b", "a > b":
            with open(self.file, "r+") as saved:  # keeps the inode
                saved.write(text)
                saved.truncate()
            os.utime(self.file, (1e9, 1e9))
            self.steps()
        self.assertEqual(["a < b", "a > b"], self.judged[-2:])

    def test_closing_the_session_waits_for_the_check(self):
        def results(_, with_question):
            try:
                while with_question:
                    limits.watch()
                    time.sleep(0.01)
            finally:
                time.sleep(0.2)
                self.judged.append("ended")
            yield

        with mock.patch.object(checking.Check, "results", results):
            self.file.write_text("// new\n")
            while not self.session.check:
                self.session.step()
            self.terminal.typed = "q"
            self.assertEqual("q", self.session.run(self.session.exercise))
            self.session.close()
        self.assertEqual(["ended"], self.judged)

    def test_stray_files_get_no_compile_command(self):
        for name in "node copy.cc", ".#node.cc":
            (self.file.parent / name).symlink_to("nowhere")
        bench = mock.Mock()
        bench.course, bench.flags.return_value = self.session.course, []
        editor.write_compile_commands(
            self.mine, bench, types.SimpleNamespace(stage=self.file.parent.name))
        bench.write_head.assert_called_once_with("stage0_small", "node.cc")

    def test_keys_are_answered_while_a_check_goes_on(self):
        self.may_end.clear()
        self.file.write_text("// new\n")
        self.steps()
        self.terminal.typed = "h"
        self.session.step()
        self.assertIn("What comes first?", self.terminal.page)
        self.terminal.typed = "q"
        self.assertFalse(self.session.step())
        self.may_end.set()

    def test_a_verdict_does_not_replace_what_is_being_read(self):
        self.may_end.clear()
        self.file.write_text("// new\n")
        self.steps()
        self.terminal.typed = "l"
        self.session.step()
        listed = self.terminal.page
        self.may_end.set()
        self.steps()
        self.assertEqual(listed, self.terminal.page)
        self.terminal.typed = " "
        self.session.step()
        self.assertIn("in the end", self.terminal.page)

    @mock.patch.dict(os.environ, COLUMNS="80")
    def test_the_sentence_that_says_done_is_wrapped_between_its_words(self):
        verdict = Verdict("done", message="the other tests of the core and the simulator")
        self.assertEqual("  simulator: 0.0 s.", self.session.pages.done(verdict)[-1])

    def test_a_full_disk_is_named_in_one_line(self):
        problem = BuildError("ERROR: cp: error writing x: No space left on device")
        self.assertIn("The disk is full. Make room", checking.describe_error(problem))

    def test_a_save_ends_a_check_and_is_checked(self):
        self.may_end.clear()
        self.file.write_text("// new\n")
        self.steps()
        while not self.judged:  # until the check has begun
            time.sleep(0.001)
        self.file.write_text("// later\n")
        self.steps()
        self.may_end.set()
        self.steps()
        self.steps()
        self.assertEqual(["// new\n", "// later\n"], self.judged)
        self.assertIn("in the end", self.terminal.page)

    def test_a_deleted_file_can_be_restored_to_its_start(self):
        self.steps()
        self.session.question = mock.Mock()  # It must not hide that the file is gone.
        self.file.unlink()
        self.steps(25)  # The session waits a while, because an editor may be replacing the file.
        self.assertIn("does not have", self.terminal.page)
        self.terminal.typed = "r"
        self.steps()
        self.assertIn("not_written_yet", self.file.read_text())

    def test_the_page_offers_a_command_for_the_last_version_of_a_lost_function(self):
        self.steps()
        mine = self.file.read_text().replace("practice::not_written_yet();", "return a + 1;")
        self.file.write_text(mine)
        self.session.mine.commit("mine")
        for lose, shows in (self.file.unlink, False), (lambda: self.file.write_text("//\n"), True):
            lose()
            self.session.mine.commit("lost")

            page = self.session.pages.verdict(self.session.exercise, Verdict("missing"), None,
                                              is_short=False)
            command = next(line for line in page if "git -C" in line)
            output = subprocess.check_output(command, shell=True, cwd=self.session.pages.home,
                                           text=True, stderr=subprocess.DEVNULL)

            self.assertEqual(mine, output if shows else self.file.read_text())

    def test_the_first_hint_is_the_question_whichever_check_fails(self):
        for test in "a_test.b", "a_test.another":
            self.session.hints = 0
            self.session.verdict = Verdict(
                "failed", failed=Failed(test, "", None, (), None))
            self.session.hint()
            self.assertIn("What comes first?", self.terminal.page)
            self.assertNotIn("uses:", self.terminal.page)  # from the second hint

    @mock.patch.dict(os.environ, COLUMNS="80", LINES="12")
    def test_enter_turns_the_screens_of_a_long_page_and_then_leads_back(self):
        self.terminal.is_interactive = True
        errors = "\n".join(f"line {at}." for at in range(8))
        self.session.verdict = Verdict("compiler", message=errors)
        self.session.show()
        pages = [self.terminal.page]
        while "Enter shows more" in pages[-1]:
            self.session.press("\n")
            pages.append(self.terminal.page)
        self.session.press("\n")

        self.assertNotIn("line 7.", pages[0])
        self.assertIn("line 7.", pages[-1])
        self.assertEqual(pages[0], self.terminal.page)

    def test_w_is_offered_only_for_a_failed_function_that_does_harm_in_the_playground(self):
        cases = ("compiler", True), ("done", True), ("failed", False), ("failed", True)
        for state, shows_harm in cases:
            self.file.write_text(f"// {state} {shows_harm}\n")
            self.steps()
            playground = mock.Mock(**{"shows_harm.return_value": shows_harm})
            self.session.playground, self.session.verdict = playground, Verdict(state)
            self.session.step()
            is_offered = "w watch it run" in self.terminal.page
            self.session.press("w")
            self.assertEqual([state == "failed" and shows_harm] * 2,
                             [is_offered, playground.watch.called])

        self.file.write_text("// not checked yet\n")
        self.session.step()

        self.assertNotIn("w watch it run", self.terminal.page)

    def test_an_editor_may_have_any_name(self):
        for name, words in [("code --wait", ["code", "--wait", "--goto", "a.cc:3"]),
                            ("cursor --wait", ["cursor", "--wait", "--goto", "a.cc:3"]),
                            ("/c/Code.exe -w", ["/c/Code.exe", "-w", "--goto", "a.cc:3"]),
                            ("unknown --wait", ["unknown", "--wait", "a.cc"]),
                            ("/my/editor's", ["/my/editor's", "+3", "a.cc"])]:
            with mock.patch.dict(os.environ, VISUAL=name):
                self.assertEqual(words, editor.command("a.cc", 3))

    def test_without_an_editor_the_key_names_the_file(self):
        for visual in "", "no-such-editor":
            with mock.patch.dict(os.environ, PATH=str(self.mine.build), VISUAL=visual, EDITOR=""):
                self.session.edit()
            self.assertIn(f"Open {self.file.relative_to(self.mine.path.parent)} in yours",
                          " ".join(self.terminal.page.split()))

    def test_the_timeline_is_named_though_a_browser_says_that_it_shows_it(self):
        page = self.mine.build / "timeline.html"
        with mock.patch.dict(os.environ, BROWSER="true"), \
                mock.patch.object(timeline_page, "make", return_value=page):
            self.assertIn(str(page), timeline_page.show(
                root=None, work=None, exercise=None, difference=traces.Difference([], [], at=0)))


if __name__ == "__main__":
    unittest.main()
