#!/usr/bin/python3
"""Tests the quiz page, ask/, in a real browser. site_test.sh starts this with the site's
directory.

A URL's fragment is either logs and a question, "#S1:1,2,-S2:1,-Who-can-lead?", with the term of
each entry; or a quiz question, "#quiz-LEVEL-SEED-EDITION" or "#quiz-KIND"."""
import pathlib
import sys
import unittest

import headless

SITE = pathlib.Path(sys.argv.pop(1))
# The logs of these figures of the Raft paper.
FIGURE_8B = "ask/#S1:1,2,-S2:1,2,-S3:1,-S4:1,-S5:1,3,-"
FIGURE_7 = ("ask/#S1:1,1,1,4,4,5,5,6,6,6,-S2:1,1,1,4,4,5,5,6,6,-S3:1,1,1,4,-S4:1,1,1,4,4,5,5,"
            "6,6,6,6,-S5:1,1,1,4,4,5,5,6,6,6,7,7,-S6:1,1,1,4,4,4,4,-S7:1,1,1,2,2,2,3,3,3,3,3,-")


class AskPageTest(headless.PageTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.address = headless.serve(SITE)

    def open(self, page, size=headless.WIDE):
        self.browser.begin_anew(size)
        self.browser.driver.get(self.address + page)

    def wait_for(self, pattern, element="told"):
        """Waits for the pattern in the element with this id. #told shows the answer."""
        return self.browser.wait_for(f"{headless.text_of(element)}.match(/{pattern}/)?.[0]")

    def follow(self, selector):
        self.browser.driver.get(self.browser.wait_for(
            f"document.querySelector('{selector}')?.href"))

    def answer(self):
        """Clicks the first button, such as "Yes" or "Check", and returns the verdict."""
        self.browser.wait_for("document.querySelector('#buttons button')")
        self.browser.click("#buttons button")
        return self.wait_for("^✓ Right|^✗ Not quite")

    def test_a_newcomer_comes_to_ten_questions(self):
        self.open("ask/", headless.PHONE)
        for number in range(1, 11):
            self.answer()
            self.wait_for(f"of {number} right", "score")
            self.browser.press("\n")  # "Next question" has the focus.
            self.browser.wait_for("document.getElementById('told').hidden")
        # After ten questions, the quiz has moved on to another kind.
        self.assertNotEqual("lead", self.browser.value("document.querySelector('#score select').value"))
        self.check_page()
        self.answer()
        self.browser.click("#told .row button", 1)  # the second button: "Show my results"
        self.wait_for("^Your results", "question")
        self.wait_for("^(Strong in|Needs practice)", "buttons")

    def test_a_kind_has_a_link_and_doubts_keep_what_is_said(self):
        self.open("ask/#quiz-members")
        self.answer()
        self.assertRegex(self.browser.value(headless.text_of("told")), "of 3 old and . of 3 new members")
        self.browser.click("#told a.button")  # "Ask about these logs", for a learner with doubts
        self.wait_for("^The members change from .* can lead next", "told")

    def test_leaders_and_partitions_are_clicked(self):
        self.open(FIGURE_8B + "Who-can-lead?")
        self.wait_for("can lead next")
        # The button #leads makes the selected server the leader, and #apart cuts it off.
        for name, what in (("S5", "leads"), ("S1", "apart")):
            self.browser.driver.execute_script("document.getElementById(arguments[0]).click()", name)
            self.browser.click(f"#{what}")
            self.browser.driver.execute_script("document.getElementById(arguments[0]).click()", name)
        self.browser.click("#buttons .go")
        self.wait_for("^S1 is cut off from the others. S5 leads term 3. .* S5 can commit")

    def test_a_page_that_is_opened_as_a_file_says_what_it_needs(self):
        self.browser.begin_anew(headless.WIDE)
        self.browser.driver.get((SITE / "ask/index.html").resolve().as_uri())
        self.browser.wait_for("/needs a web server/.test(document.body.textContent)")

    def test_what_the_quiz_calls_right_is_right(self):
        for level in (1, 6):  # Level 1 asks for servers, and level 6 for entries.
            self.open(f"ask/#quiz-{level}-1-3")
            self.answer()
            # A choice's `word` is its name: "S1", or "2/3" for entry 2 of term 3.
            right = self.browser.value(
                "[...document.querySelectorAll('.right')].map((one) => one.dataset.word)")
            self.browser.driver.refresh()
            self.browser.wait_for("document.querySelector('#buttons button')")
            for word in set(right):
                self.browser.click(f'[data-word="{word}"]')
            self.assertIn("Right", self.answer())

    def test_a_link_keeps_its_question_and_marks_say_what_was_wrong(self):
        self.open("ask/#quiz-13-5-3")
        self.browser.wait_for("document.querySelectorAll('#buttons button').length === 6")
        self.browser.click("#buttons button", 5)
        self.wait_for("✗ Wrong choice: Entry 5 .* cannot have been committed")

        self.open("ask/#quiz-1-1-3")
        self.answer()
        self.wait_for("✗ You missed this: S. gets")

    def test_a_link_of_another_edition_says_so_and_leads_to_a_new_question(self):
        for link in "ask/#quiz-13-5", "ask/#quiz-13-5-2":
            self.open(link)
            self.wait_for("^This link is from another edition")
            self.browser.click("#quizzes")
            self.answer()

    def test_a_leaders_ring_does_not_hide_its_mark(self):
        self.open("ask/#quiz-12-1-3")
        ring = "getComputedStyle(document.querySelector('#drawn button.leader')).boxShadow"
        self.browser.wait_for("document.querySelector('#drawn button.leader')")
        before = self.browser.value(ring)
        self.browser.click("#drawn button.leader")
        self.answer()
        self.assertNotEqual(before, self.browser.value(ring))

    def test_a_story_is_played_in_a_cluster_which_can_be_asked(self):
        self.open(f"{FIGURE_8B}Can-entry-2-of-term-2-be-lost?")
        self.wait_for("Yes.*Term 4: S5 ")
        self.follow("#told p a")
        self.wait_for("^Node 5 leads term 4", "headline")
        self.wait_for("Term 4: S5 ", "scene")
        self.browser.wait_for("document.querySelectorAll('#logs td.entry').length === 15")
        self.browser.click("#client a")
        self.wait_for("Who can lead")
        self.assertIn("#S1:1,3,4,-S2:1,3,4,-", self.browser.driver.current_url)

    def test_a_slow_question_can_be_stopped(self):
        # With two more servers than in Figure 7, the search takes minutes.
        self.open(f"{FIGURE_7}S8:1,1,1,4,4,5,-S9:1,1,1,2,-"
                  "Which-entries-can-be-executed-already?")
        self.wait_for("Term .*", "progress")
        self.browser.click("#stop")
        self.browser.click("#asks")  # the mode "You ask"
        self.wait_for("S1, S2, S3 or S5 can lead next")

    def test_half_a_link_says_so(self):
        for end in ("", "Can-entry-2", "Can-entry-9-of-term-2-be-lost?"):
            with self.subTest(end):
                self.open(FIGURE_8B + end)
                self.wait_for("^This link is incomplete")

    def test_without_a_rule_something_goes_wrong(self):
        self.open("ask/?rule=commit_without_own_term")
        self.wait_for("Leader Completeness.*Entry 2 is committed")


if __name__ == "__main__":
    unittest.main()
