#!/usr/bin/python3
"""Tests the page that compares two stages in a real browser: compare_test.py DIRECTORY, which
make.sh has built. SEEN % selector is JavaScript for the visible elements that match."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

import headless
from selenium.webdriver.support.select import Select

from book.site_case import SEEN, SiteTest
from learn.path import site


class CompareTest(SiteTest):
    def headings(self):
        return self.browser.value(f"{SEEN % 'main h2'}.map((one) => one.textContent)")

    def compare(self, **stages):
        for name, number in stages.items():
            Select(self.find(f"[name={name}]")).select_by_value(str(number))
        self.find("form button").click()

    def test_it_shows_one_part_and_its_list_stays_in_view_and_leads_to_the_others(self):
        for size in headless.LAPTOP, headless.PHONE:
            self.browser.begin_anew(size)
            self.browser.driver.get(self.site + "diff/6.html#part2")
            self.find("#parts [aria-current]")
            self.assertRegex("\n".join(self.headings()), r"\APart 3: .*\Z")
            self.browser.value("scrollTo(0, 2000)")
            self.assertEqual([], self.browser.off_screen("#parts [aria-current]"))
            self.check_page()

            self.find(".onward a").click()
            self.says("#parts [aria-current]", "4: ")
            self.browser.click("#parts a:last-child")
            self.find("main.whole")
            self.assertGreater(len(self.headings()), 5)

    def test_each_part_links_to_its_explanation(self):
        for number, stage in enumerate(site.COURSE.stages):  # links.py has checked the targets.
            self.browser.driver.get(f"{self.site}diff/{number}.html#all")
            self.says("#title", f"\u2192 {stage}")  # Firefox may still show the page before.
            self.find("main.whole")
            links = self.browser.value(
                f"{SEEN % '[id^=part] > h2 + p a:last-child'}.map((one) => one.hash)")
            parts = [one for one in self.headings() if one.startswith("Part ")]
            self.assertEqual([f"#part-{n + 1}" for n in range(len(parts))], links)
            without_lesson = self.browser.value(
                f"{SEEN % 'main h2'}.filter((one) => !/^Lesson/.test(one.nextElementSibling"
                ".textContent)).map((one) => one.textContent)")
            self.assertEqual([], [one for one in without_lesson if "(optional)" not in one])

    def test_the_first_screen_of_the_elections_has_the_vote_and_warns_of_solutions(self):
        self.browser.driver.get(self.site + "diff/6.html")
        self.find("#parts [aria-current]")
        self.assertIn("solutions", self.find("#stages").text)
        self.assertIn("voted_for", self.browser.value(
            f"{SEEN % 'td.add'}.filter((one) => one.getBoundingClientRect().bottom < innerHeight)"
            ".map((one) => one.textContent).join()"))

    def test_a_part_marks_the_lines_of_earlier_parts_and_where_it_leaves_lines_out(self):
        self.browser.driver.get(self.site + "diff/6.html#part2")
        self.says("#part2 .about", "The left side is the earlier stage with the earlier parts")
        left = "[...document.querySelectorAll('#part2 td:nth-child(2):nth-last-child(3)%s')]"
        self.assertEqual({"earlier"}, set(self.browser.value(
            f"{left % ''}.filter((one) => /set_leader/.test(one.textContent) && "
            "one.className !== 'none').map((one) => one.className)")))
        self.assertIn("that a later part adds", self.find("#part2 .skipped").text)
        # Within a table, the line numbers of each side have no gap.
        self.assertEqual([], self.browser.value("""[...document.querySelectorAll("#part2 table")]
          .flatMap((table) => [1, 3].map((column) => [...table.querySelectorAll(
            `td:nth-child(${column})`)].map((one) => Number(one.textContent)).filter(Boolean)))
          .filter((numbers) => numbers.some((number, i) => number !== numbers[0] + i))"""))

    def test_membership_comes_first_and_one_entry_leads_to_the_code_for_operators(self):
        self.browser.driver.get(self.site + "diff/8.html")
        self.says("#parts [aria-current]", "1: Two majorities")
        self.assertEqual(1, self.find("#parts").get_property("innerText").count("optional"))

        self.browser.click('#parts a[href="#optional"]')
        self.browser.click('#optional a[href="#guard"]')

        self.says("#guard h3", "guard/")
        self.says("#parts [aria-current]", "For operators")

    def test_the_chooser_compares_any_two_stages(self):
        self.browser.driver.get(self.site + "diff/6.html")
        for stages, title in [({"from": 2}, "stage2_naive_repl \u2192 stage6_election"),
                              ({"to": 1}, "stage0_kv \u2192 stage1_client"),
                              ({"from": -1}, "nothing \u2192 stage0_kv")]:
            self.compare(**stages)
            self.says("#title", title)

    def test_the_command_writes_the_same_page(self):
        page = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "page.html")
        subprocess.run([sys.executable, "tools/stages.py", "diff", "6", "--all", "--no-open",
                        "--html", page], cwd=site.COURSE.root, check=True, capture_output=True)
        texts = []
        for address in self.site + "diff/6.html", page.as_uri():
            self.browser.driver.get(address)
            self.find("#parts [aria-current]")
            texts.append([self.find(one).get_property("innerText")
                          for one in ("#stages", "#parts", "main")])
        self.assertEqual(*texts)

        self.compare(to=8)  # No other page is beside this one.
        self.says("#command", "python3 tools/stages.py diff 5 8 --html")

    def test_the_front_page_the_readme_and_each_chapter_lead_to_it(self):
        pages = [("", 6), ("README.html", 6),
                 *((f"{stage}/README.html", n) for n, stage in enumerate(site.COURSE.stages))]
        for page, number in pages:
            self.browser.driver.get(self.site + page)
            link = self.find('a[href*="diff/"]')
            self.assertEqual(f"{self.site}diff/{number}.html", link.get_property("href"))


if __name__ == "__main__":
    unittest.main()
