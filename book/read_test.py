#!/usr/bin/python3
"""Tests the pages of text in a real browser: read_test.py DIRECTORY. make.sh must have built the
directory with the same $COURSE, the URL from which readers clone the course.

".door" selects the box "Continue in a terminal".
"""
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
import urllib.parse

import headless

from book.site_case import SEEN, SITE, SiteTest
from learn.path import site
from learn.practice.cluster import comes_true
from learn.practice.experiments import EXPERIMENTS

STEPS = {step.id: step for step in site.path()}
LEVELS = {step.name: step.id for step in site.path() if step.kind == "level"}
# The solution of exercise 6.4.
VOTE = "\n".join(one.text for one in site.COURSE.solution(site.COURSE.get("6.4")).values())
# Other words with which a reader may search for a term of the glossary.
FORMS_OF_TERMS = {
    "apply": ["applied"], "Byzantine fault": ["Byzantine", "Byzantine faults"],
    "certificate authority (CA)": ["certificate authority", "certificate authorities", "CA"],
    "commit": ["committed", "commitment"], "deterministic": ["determinism"],
    "durable": ["durability"], "eventual consistency": ["eventually consistent"],
    "fencing token": ["fencing"], "framing": ["frame"], "fuzzing": ["fuzz"],
    "half-close": ["half-closed"], "half-open connection": ["half-open"],
    "idempotent": ["idempotence", "idempotency"], "invariant": ["invariance"],
    "latency": ["latencies"], "lease": ["leased"], "liveness": ["live"],
    "linearizable": ["linearizability", "What is linearizability?"],
    "log compaction": ["compaction"], "network partition": ["partition", "partitioned"],
    "non-voting member (learner)": ["non-voting member", "non-voting", "learner", "learners"],
    "pipelining": ["pipeline", "pipelined"],
    "quorum": ["what is a quorum"], "safety": ["safe"], "shard": ["sharded", "sharding"],
    "snapshot": ["snapshotting"], "stale read": ["stale", "staleness"], "torn write": ["torn"],
}


class ReadTest(SiteTest):
    def open(self, address):
        self.browser.driver.get("about:blank")
        self.browser.driver.get(self.site + address)

    def click(self, selector):
        element = self.find(selector)
        self.browser.driver.execute_script("arguments[0].scrollIntoView({block: 'center'})", element)
        element.click()

    def answer_all(self, step):
        """Opens the step, answers its questions, and waits until the page has been drawn."""
        self.open(site.address(step))
        for _ in step.stretch.predictions:
            self.click(".options button:enabled")
        self.browser.driver.execute_async_script(
            "requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")

    def read_to_the_end(self, step):
        """Scrolls to the step's "Next" link, and waits until the step is marked as done."""
        self.browser.wait_for(f"({SEEN % 'a.next'}[0].scrollIntoView({{block: 'center'}}), "
                              f"localStorage['path {step.id}'] === 'passed')")

    def text(self):
        return " ".join(self.browser.value("document.querySelector('article').innerText").split())

    def play_a_little(self):
        """Stores some progress, as the levels and the editors would. A key with "#link" holds
        code from a shared link, not the visitor's own."""
        self.open(site.MAP)
        for key, value in {
                "raft-levels": {"two-votes": {"best": 6}, "twice": {"best": 7}, "amnesia": {"best": 0}},
                "write 6.4": {"text": VOTE + "edited later", "passed": VOTE, "isDone": True},
                "write 6.5#link": {"text": "a friend's"}, "write hunt-1": {"isDone": True}}.items():
            self.browser.value(f"localStorage[{json.dumps(key)}] = {json.dumps(json.dumps(value))}")
        self.browser.value("localStorage['path full-buffers'] = 'passed'")
        self.browser.value("localStorage['path chapter-0b'] = 'skipped'")

    def test_a_chapter_can_be_read_as_a_file_and_the_arrows_turn_its_pages(self):
        browser = self.browser
        browser.driver.get((SITE / "stage6_election/README.html").as_uri())
        texts = browser.value("[...document.images].map((one) => one.alt).join()")
        self.assertIn("event loop", texts)
        self.assertNotRegex(texts, r"eventloop|andS\d")

        # The right arrow scrolls a box of code after a click into that box. Otherwise it turns the
        # page.
        box = browser.value(f"{SEEN % 'pre'}.find((one) => one.scrollWidth > one.clientWidth + 20)")
        browser.driver.execute_script("arguments[0].scrollIntoView({block: 'center'})", box)
        box.click()
        browser.press(headless.Keys.ARROW_RIGHT)
        browser.driver.execute_async_script("setTimeout(arguments[0], 300)")
        self.assertIn("stage6", browser.driver.current_url)
        self.click("h1")
        browser.press(headless.Keys.ARROW_RIGHT)
        browser.wait_for("/stage7/.test(location.href)")

    def test_the_menu_has_the_groups_of_the_index_and_a_search(self):
        self.open("README.html")
        self.click("#menu summary")
        groups = ["For a learner", "Lessons", "Optional projects", "To look up", "For a teacher",
                  "For an operator", "For a maintainer"]
        self.assertEqual(groups, self.browser.value(
            f"{SEEN % '.pages .caption'}.map((one) => one.textContent)"))
        self.find("header input").send_keys("backpressure", headless.Keys.ENTER)
        self.find('#search-results a[href*="detour_stream.html#a-frozen-follower"]')

    def test_a_search_has_the_section_that_explains_a_term_among_its_first_three(self):
        for words, place in [("Figure+8", "stage6_election/README.html#figure-8"),
                             ("joint+consensus", "stage8_membership/README.html#joint-consensus"),
                             ("PreVote", "stage8_membership/README.html#prevote"),
                             ("ReadIndex", "stage6_election/README.html#readindex"),
                             ("fsync", "stage3_log_repl/README.html#store-then-send")]:
            self.open(f"search.html?q={words}")
            self.find("#search-results mark")
            first = self.browser.value(f"{SEEN % '#search-results a'}.map((a) => a.href)")[:3]
            self.assertTrue(any(one.startswith(self.site + place) for one in first), first)

    def test_a_search_for_each_term_of_the_glossary_in_any_form_finds_its_explanation(self):
        self.open("docs/glossary.html")
        places = dict(self.browser.value(
            "[...document.querySelectorAll('tbody tr')].map((row) => "
            "[row.cells[0].textContent, row.lastElementChild.querySelector('a').href])"))
        places |= {form: places[term] for term, forms in FORMS_OF_TERMS.items() for form in forms}

        self.open("search.html")  # Loading the index for each search would take a minute.
        first_three = """const results = document.getElementById("search-results");
            results.replaceChildren();
            search(arguments[0]);
            return [...results.querySelectorAll("a")].slice(0, 3).map((one) => one.href);"""
        missed = [words for words, place in places.items()
                  if place not in self.browser.driver.execute_script(first_three, words)]

        self.assertEqual([], missed)

    def test_a_search_for_a_part_of_a_term_begins_with_the_heading_of_that_name(self):
        self.open("search.html?q=members")

        self.assertEqual("Members", self.find("#search-results a").text)

    def first_results(self, searches):
        """Returns the address of each search's first result."""
        self.open("search.html")
        first = """const results = document.getElementById("search-results");
            results.replaceChildren();
            search(arguments[0]);
            return results.querySelector("a")?.href ?? "";"""
        return {words: self.browser.driver.execute_script(first, words) for words in searches}

    def test_a_search_for_one_word_of_a_term_begins_with_its_lesson(self):
        searches = "nagle", "completeness", "stickiness", "joint", "fencing"
        for word, address in self.first_results(searches).items():
            self.assertIn(word, address.partition("#")[2])

    def test_a_search_for_a_place_in_the_paper_begins_with_its_lesson_however_it_is_typed(self):
        for anchor, searches in {
                "#the-commit-rule": ["§5.4.2", "§ 5.4.2", "5.4.2", "sec. 5.4.2", "§5.4.2 commit",
                                     "Section 5.4.2 of the Raft paper", "raft 5.4.2",
                                     "5.4.2 Committing entries from previous terms"],
                "#the-election-restriction": ["§5.4.1"],
                "README.html#figure-8-an-old": ["Figure 8", "Fig. 8", "fig8", "figure 8(c)"],
                "#membership-in-the-paper": ["Figure 11"],  # It has "Figures 10 and 11".
                "#readindex": ["diss. §6.4", "thesis 6.4", "§6.4"]}.items():
            for words, address in self.first_results(searches).items():
                self.assertIn(anchor, address, words)
        self.assertEqual({""}, set(self.first_results(["§5.42", "5.4.9", "Figure 80"]).values()))

    def test_a_search_for_a_chapter_or_a_detour_begins_with_it(self):
        pages = {"chapter 6": "stage6_election/README", "Chapter 0": "stage0_kv/README",
                 "chapter8": "stage8_membership/README", "detour 1": "docs/detour_stream"}
        for words, address in self.first_results(pages).items():
            self.assertIn(f"/{pages[words]}.html#", address)

    def test_a_search_finds_other_words_with_numbers_as_text(self):
        first = self.first_results(["S1", "127.0.0", "--ttl-s 5", "§5"])

        self.assertNotIn("", first.values())
        self.assertNotEqual(first["§5"], first["--ttl-s 5"])

    def test_a_search_takes_any_text_as_text(self):
        for words in "((a*[\\", headless.MARKUP, "x" * 5000, "\u65e5\u672c":
            self.open(f"search.html?q={urllib.parse.quote(words)}")
            self.says("#found", "section")
            self.assertEqual(words, self.find("#query").get_property("value"))
            self.check_page()

    def test_the_header_names_the_chapter_and_offers_the_search_on_a_phone(self):
        self.browser.begin_anew(headless.PHONE)
        self.open(site.address(STEPS["old-entries"]))
        self.assertEqual("Chapter 6", self.find("header .chapter-name").text)
        self.assertRegex(self.find(".banner small").text, r"^Chapter 6 \u00b7 Step \d+ of")
        self.assertEqual([], self.browser.off_screen("header > a:not(.wide), #menu summary"))
        self.check_page()
        self.click("header [aria-label=Search][href]")
        self.find("#query")

    def test_a_page_and_the_map_count_a_step_within_its_chapter_or_detour(self):
        for chapter, title in ("chapter-3", "Chapter 3"), ("detour-1", "Detour 1"):
            steps = [one for one in site.path() if one.chapter == chapter]
            self.open(site.address(steps[0]))
            self.assertIn(f"{title} \u00b7 Step 1 of {len(steps)} ",
                          self.find(".banner small").text)
            self.open(f"{site.MAP}#{steps[0].id}")
            self.assertEqual("1", self.find("li:target .entry").text)

    def test_the_map_says_which_steps_of_a_chapter_are_a_detour_or_optional(self):
        self.open(f"{site.MAP}#late-calls")
        self.assertRegex(self.find(".chapter[open]").text,
                         r"(?s)Detour 4: Latency \(optional\).*TCP server\s+optional project")

    def test_a_reload_keeps_the_chosen_answer(self):
        self.open(site.address(STEPS["full-buffers"]))
        self.browser.value(f"{SEEN % '.options button'}.at(-1).click()")
        marks = f"{SEEN % '.options button'}.map((one) => one.className)"
        chosen = self.browser.value(marks)

        self.browser.driver.refresh()
        self.find(".options .right")
        self.assertEqual(chosen, self.browser.value(marks))

    def test_a_chapter_throws_no_error_if_the_storage_is_blocked(self):
        page = (SITE / "stage6_election/README.html").read_text(encoding="utf-8")
        blocked = SITE / "stage6_election/blocked.html"
        self.addCleanup(blocked.unlink)
        blocked.write_text(page.replace("<head>", """<head><script>Object.defineProperty(window,
            "localStorage", {get() { throw new Error("blocked"); }})</script>"""), encoding="utf-8")

        self.open("stage6_election/blocked.html#old-entries")
        self.click(".options button")
        self.find(".options .right")
        self.check_page()

    def test_a_step_shows_only_itself_until_the_reader_asks_for_the_whole_page(self):
        self.browser.begin_anew(headless.PHONE)
        self.open(site.address(STEPS["detour-1a"]))
        self.assertEqual(["your-first-server"], self.browser.value(
            f"{SEEN % 'h2'}.map((one) => one.parentElement.id)"))
        self.check_page()
        self.click(".whole")
        self.find("#framing")
        self.find("#a-frozen-follower h2")

    def test_next_finishes_a_step_whose_questions_are_answered_also_wrongly(self):
        step = next(one for one in site.path() if one.stretch and len(one.stretch.predictions) == 2)
        for answers, done in (1, []), (2, [step.id]), (0, [step.id]):
            self.open(site.address(step))
            self.assertNotRegex(self.text(), r"\bYes\. ")
            for _ in range(answers):
                self.browser.value(f"{SEEN % '.options button:enabled'}.at(-1).click()")
            self.assertEqual(answers, len(re.findall(r"\bYes\. ", self.text())))
            self.click("a.next")
            self.open(site.MAP)
            self.assertEqual(done, self.done())

    def test_a_visitor_who_takes_up_a_skipped_step_continues_with_it(self):
        step = STEPS["in-step"]
        for name in step.id, step.formerly[0]:
            self.setUp()
            self.open(site.MAP)
            self.browser.value(f"localStorage['path {name}'] = 'skipped'")
            self.answer_all(step)
            self.open(site.MAP)
            self.says("#continue", f"Next: {step.title}")

    def test_a_visitor_who_leaves_before_the_lesson_continues_with_the_same_step(self):
        step = STEPS["chapter-1a"]
        for reloads in False, True:
            self.setUp()
            self.answer_all(step)
            self.open(site.MAP)
            self.says("#continue", f"Next: {step.title}")
            self.assertEqual([], self.done())

            self.answer_all(step)
            if reloads:
                self.browser.driver.refresh()
            self.read_to_the_end(step)
            self.open(site.MAP)
            self.assertEqual([step.id], self.done())

    def test_the_text_after_a_question_and_the_short_write_wait_for_the_answer(self):
        self.open(site.address(STEPS["full-buffers"]))
        self.click("#buffer .go")
        self.says("#buffer", "-1, EAGAIN")
        self.assertNotRegex(self.text(), "send_all|at once")
        self.click(".options button")
        self.assertIn("send_all", self.text())
        self.click("#buffer .go")
        self.browser.wait_for("document.querySelectorAll('#buffer .full').length === 1")
        self.click("#buffer .large")
        self.says("#buffer", "A short write: the kernel takes 7 KB")

    def test_a_chapter_begins_without_its_card_and_its_commands(self):
        # The card is the table "What this stage can do", which links to TESTS.md. It starts folded.
        commands = "bazel run|client add-member"
        firsts = {step.page: step for step in reversed(site.path()) if step.page.startswith("stage")}
        for step in (one for page, one in firsts.items() if page.endswith("README.md")):
            self.open(site.address(step))
            self.find(".options")
            self.assertNotRegex(self.text(), f"{commands}|TESTS.md", step.id)
            for fold in self.browser.value(SEEN % ".aside summary"):
                self.browser.driver.execute_script("arguments[0].click()", fold)
            self.assertRegex(self.text(), f"TESTS.md.*({commands})", step.id)

    def test_an_experiment_asks_and_then_shows_its_recorded_run(self):
        # By experiment: its runs, each a list of [action, result].
        recorded = json.loads((site.COURSE.root / "learn/practice/recorded_runs.json").read_bytes())
        experiments = [one for one in EXPERIMENTS if one.name in STEPS]
        for one in experiments:
            self.open(site.address(STEPS[one.name]))
            told = [one.why, *(" ".join(note) for run in recorded[one.name] for note in run)]
            self.assertIn(one.question, self.text())
            self.assertEqual([], [words for words in told if words in self.text()])
            self.click(".options button")
            self.assertEqual(one.choices[one.answer - 1], self.find(".right").text)
            said = self.text()
            self.assertIn("As you predicted" if one.answer == 1 else "A surprise", said)
            self.assertEqual([], [words for words in told if words not in said])
            self.read_to_the_end(STEPS[one.name])
        self.open(site.MAP)
        self.assertCountEqual([one.name for one in experiments], self.done())

    def test_stored_progress_counts_for_the_step_that_has_taken_its_place(self):
        self.open(site.MAP)
        moved = [(name, step) for step in site.path() for name in step.formerly]
        for name, _ in (next(one for one in moved if one[1].kind == kind) for kind in ("read", "mission")):
            self.browser.value(f"localStorage['path {name}'] = 'passed'")
        self.open(site.MAP)
        # The stored progress counts for the reading, but not for the mission, which has to be won.
        self.assertEqual([moved[0][1].id], self.done())

    def test_the_map_unfolds_only_the_chapter_of_the_next_step_or_of_its_address(self):
        self.browser.begin_anew(headless.PHONE)
        unfolded = f"{SEEN % '.chapter[open] summary b'}.map((one) => one.textContent)"
        self.open(site.MAP)
        self.assertEqual(["Ten minutes"], self.browser.value(unfolded))
        for step in site.evening():
            self.browser.value(f"localStorage['path {step.id}'] = 'skipped'")
        for anchor, title in ("", "A key/value server"), ("#no-fsync", "Log replication"):
            self.open(site.MAP + anchor)
            self.assertEqual([title], self.browser.value(unfolded))
            self.check_page()

    def test_the_map_unfolds_the_chapter_that_repeats_a_step_of_the_evening(self):
        self.open(site.MAP)
        for step, chapter in ("full-buffers", "2"), ("level-14", "6"), ("6.9", "6"):
            self.browser.value(f"localStorage.stop = 'again-{step}'")
            self.open(site.MAP)
            self.says("#continue", f"Next: {STEPS[step].title}")
            self.assertEqual(chapter, self.find(".leader[open] .disc").text)

    def test_a_step_for_a_terminal_shows_its_task_and_is_not_done_by_skipping_it(self):
        step = next(one for one in site.path() if one.kind == "exercise" and not one.in_browser)
        for link, done in (".skip", []), ("a[data-from]:not(.skip)", [step.id]):
            self.open(site.address(step))
            self.assertIn(site.COURSE.get(step.name).task.replace("`", ""), self.text())
            self.assertEqual("Skip for now", self.find("a.next").text)
            self.assertEqual(f"git clone {os.environ['COURSE']} raft\ncd raft\n./practice {step.id}",
                             self.find(".door pre").text)
            self.click(link)
            self.open(site.MAP)
            self.assertEqual(done, self.done())

    def test_a_friend_sees_the_same_evening_and_keeps_their_own_progress(self):
        self.play_a_little()
        self.browser.value("localStorage['path chapter-0a'] = 'passed'")  # after the evening
        self.open(site.CLOSING)
        deeds = "broke a cluster in 2 ways, repaired 1 function, and caught 4 bugs."
        self.says("#headline", f"You {deeds}")
        lessons = f"{SEEN % '.lesson'}.length"
        done = self.done()
        self.assertEqual(4, self.browser.value(lessons))
        self.assertIn("so no term has two leaders", self.text())
        entries = self.browser.value("document.querySelectorAll('.banner .committed').length")
        self.click("#share")
        address = self.find(".copied").get_attribute("value").removeprefix(self.site)
        self.setUp()  # The friend has an empty localStorage.
        # The link ends in a list of STEP:SCORE. The page must ignore these malformed additions.
        self.open(f"{address},amnesia:{headless.MARKUP},unknown:1,,ghost")
        self.says("#headline", f"Your friend {deeds}")
        self.assertIn("in 6 moves", self.text())
        self.assertEqual([6, 6], [entries, self.browser.value(
            "document.querySelectorAll('.banner .committed').length")])
        self.assertEqual(0, self.browser.value(lessons))
        self.assertEqual((done, 0), (self.done(), self.browser.value("localStorage.length")))

    def test_the_last_line_brings_the_evening_into_the_terminal(self):
        self.open(site.CLOSING)
        self.says(".door pre", "./practice chapter-0a")
        self.play_a_little()
        self.open(site.CLOSING)
        self.click(".door .save")
        _, command, file = shlex.split(self.find(".door pre").text.split("\n")[-1])
        saved = pathlib.Path(self.browser.profile.name, pathlib.Path(file).name)
        self.addCleanup(saved.unlink)
        self.assertTrue(comes_true(lambda: saved.exists() and saved.stat().st_size > 0, 60))
        with tempfile.TemporaryDirectory() as home:
            said = [subprocess.check_output(
                [sys.executable, "-m", "learn.path.practice", *words], cwd=site.COURSE.root,
                env=os.environ | {"PRACTICE_HOME": home}, encoding="utf-8")
                for words in ([command, saved], ["list", "all"])]
            # last.txt has the selection of steps, and the step at which ./practice resumes.
            self.assertEqual("all chapter-0a\n", pathlib.Path(home, "mine/.build/last.txt").read_text())
        self.assertEqual([LEVELS["twice"], LEVELS["two-votes"], "6.4", "full-buffers"],
                         re.findall(r"(?m)^  \u2713 (\S+)", said[1]), said)


if __name__ == "__main__":
    unittest.main()
