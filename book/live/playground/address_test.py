#!/usr/bin/python3
"""Tests in a real browser that the playground's address holds its run: address_test.py DIRECTORY,
which make.sh has built. page_test.mjs tests the format itself."""
import random
import unittest

import headless

from book.live.playground.visitor import Visitor
from book.site_case import SEEN

RUNS = 100
# {} becomes a node. Some commands are mistakes in some stages, or for some nodes.
FORMS = ["nominate {}"] * 3 + [
    "put a {}", "put b c at {}", "put a x as bob {}", "get a at {}", "cas a absent {}", "kill {}",
    "restart {}", "wipe {}", "hang disk {}", "cut {}", "cut 1 to {}", "heal", "delay {}00ms",
    "wait 1s", "snapshot {}", "add {}", "remove {}", "show leaders", "undo", "help", "k\u00edl",
    "CUT {}; nonsense; heal", "heal {}  # 50% + a/b & <i>c</i>"]
SUBMIT = """const input = document.querySelector(".prompt input");
for (const line of arguments[0]) {
  input.value = line;
  input.form.requestSubmit();
}"""


class AddressTest(Visitor):
    def table(self):
        """Returns the table's HTML, without the marks of the last command's changes."""
        return self.browser.value("[...document.querySelectorAll('.machine, .nodes td, .faults')]"
                                  ".map((one) => one.outerHTML)")

    def address(self):
        return self.browser.driver.current_url.removeprefix(self.site)

    def start_over(self):
        self.browser.driver.execute_script(
            "arguments[0].click()", self.button("#hints button", "Start over"))
        self.find(".prompt input")

    def submit(self, lines):
        """Enters the lines and a last one, and waits for the report of that one."""
        ends = "document.querySelector('.stories').textContent.split('# the end').length"
        before = self.browser.value(ends)
        self.browser.driver.execute_script(SUBMIT, [*lines, "show leaders # the end"])
        self.browser.wait_for(f"{ends} > {before}")

    def test_random_runs_give_the_same_table_from_their_links(self):
        tables = {}
        for seed in range(RUNS):
            rng, place = random.Random(seed), f"playground/?stage={2 + 7 * seed // RUNS}"
            if self.address().startswith(place):
                self.start_over()
            else:
                self.open(place)
            self.submit([f"cluster {rng.randint(3, 5)}", *(
                rng.choice(FORMS).format(rng.randint(1, 4)) for _ in range(rng.randint(5, 15)))])
            tables[self.address()] = self.table()
        self.assertEqual(RUNS, len(tables))

        self.browser = headless.Browser()  # It has a profile of its own.
        self.addCleanup(self.browser.close)
        for address, table in tables.items():
            self.open(address, ".taken.rewound")
            self.control("Skip")
            self.assertEqual(table, self.table(), address)
        self.check_page()

    def test_a_link_opens_at_its_start_and_is_taken_over_and_a_reload_loses_nothing(self):
        self.open("playground/?stage=6")
        self.submit([f"nominate 1  # {headless.MARKUP}", "kill 2"])
        address = self.address()

        self.setUp()
        self.open(address, ".taken.rewound")
        self.assertEqual(["follower"] * 3, self.texts(".machine .role"))
        self.assertIn(headless.MARKUP, self.find(".stories").text)
        self.assertEqual([], self.browser.value(SEEN % ".stories img"))
        self.browser.press(headless.Keys.ENTER)  # "Step" has the focus.
        self.assertEqual(["Node 1 starts term 1, and asks for votes."], self.texts("p.now"))
        self.submit(["put color red"])
        seen = self.texts(".report"), self.table()

        self.browser.driver.refresh()
        self.find(".taken.present")
        self.assertEqual(seen, (self.texts(".report"), self.table()))
        self.check_page()

    def test_a_second_link_in_the_same_tab_replaces_the_run(self):
        self.open("playground/?stage=6")
        self.submit(["kill 1"])
        first = self.address()
        self.submit(["kill 2"])

        self.browser.driver.get(self.site + first)
        self.find(".taken.rewound")
        self.assertNotIn("kill 2", self.texts(".typed b"))

    def test_a_win_from_a_link_is_no_progress_until_the_visitor_starts_over(self):
        win = ["cut 1", "cut 3", "heal 2 4", "nominate 4"]
        progress = "localStorage['path mission-three-leaders'] ?? ''"
        self.open("playground/?mission=three-leaders")
        self.submit(win)
        self.browser.driver.refresh()
        self.says(".score", "Solved in 4 moves")
        address = self.address()

        self.setUp()
        self.browser.begin_anew(headless.PHONE)
        self.open(address, ".taken.rewound")
        self.assertEqual([], self.texts(".lesson, .judged.won"))
        self.assertEqual(0, self.browser.value("scrollY"))
        self.assertIn("a win counts as yours only after", self.find("#notice").text)
        self.browser.driver.refresh()
        self.says(".score", "This win came from a link")
        self.assertEqual("", self.browser.value(progress))
        self.start_over()
        self.submit(win)
        self.assertEqual("passed", self.browser.value(progress))

    def test_a_damaged_or_oversized_link_says_so_and_leaves_a_cluster_to_play_with(self):
        self.open("playground/?stage=6")
        self.submit(["kill 1"])
        address = self.address()
        for link, words in [(address[:-7], "is damaged"), (address + "/heal" * 9000, "too long"),
                            (f"playground/#{headless.MARKUP}", "is damaged")]:
            self.open(link)
            self.assertIn(words, self.find("#notice").text)
            self.assertEqual(["cluster 3"], self.texts(".typed b"))
            self.check_page()

    def test_a_run_that_is_too_long_for_a_link_says_so_and_survives_a_reload(self):
        self.open("playground/?stage=3")
        self.submit(["cut 1; cut 2; " * 50] * 2 + ["kill 3"])
        self.assertEqual("playground/?stage=3", self.address())

        self.browser.driver.refresh()
        self.says("#sharing", "too long for a link")
        self.assertEqual("down", self.texts(".machine .role")[2])


if __name__ == "__main__":
    unittest.main()
