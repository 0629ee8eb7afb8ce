"""Browser tests of the console's page, which apply to a real and to a simulated cluster.

console_browser_test.py runs them on real processes, and book/live/page_test.py on the web site's
simulation. A scene is a scripted demonstration: see learn/console/README.md.
"""
import os
import pathlib
import time

import console_process
import headless
from headless import MARKUP, PHONE, WIDE, Keys, text_of

SHARD = int(os.environ.get("TEST_SHARD_INDEX", 0))
SHARDS = int(os.environ.get("TEST_TOTAL_SHARDS", 1))

# After the next key press, clicks the first message that is in flight. The page looks for one in
# each frame, because on a busy machine a whole flight fits between two polls of the test.
CLICK_THE_NEXT_MESSAGE = """
const look = () => {
  const box = [...document.querySelectorAll(".msg:not(.waits) rect")]
    .find((one) => one.getBoundingClientRect().x > 0);
  if (!box) return requestAnimationFrame(look);
  const {x, y} = box.getBoundingClientRect();
  for (const type of ["pointerdown", "click"]) {
    box.dispatchEvent(new MouseEvent(type, {bubbles: true, clientX: x, clientY: y}));
  }
};
addEventListener("keydown", () => requestAnimationFrame(look), {once: true});
"""


class ConsoleCases(headless.PageTest):
    has: dict[str, bool]  # the features of the open stage: see tools/stages.bzl

    def open(self, stage: str, size: tuple[int, int] = WIDE) -> None:
        """Opens the page on a new cluster of the stage, and sets `has`."""
        raise NotImplementedError

    # Kills the leader and restarts it, by keyboard: x kills the selected node, which is the
    # leader, w writes a key, and r restarts the node.
    def play_story(self) -> None:
        browser, headline = self.browser, text_of("headline")
        leader = browser.value(headline)[5]  # the N of "Node N leads"
        browser.press("x")
        if not self.has["elections"]:
            browser.wait_for(f"/is dead/.test({headline})")
            browser.press("r")
            browser.wait_for(f"/^Node {leader} leads/.test({headline})")
            return
        browser.wait_for(f"/^Node [^{leader}] leads/.test({headline})")
        browser.press("w")
        browser.wait_for(f"/^done/.test({text_of('answer')})")
        browser.press("r")
        browser.wait_for(f"{text_of('detail')} === 'All logs are equal.'")
        # The text for screen readers is updated every two seconds.
        browser.wait_for(f"/leads term/.test({text_of('heard')})")

    def test_the_leader_dies(self) -> None:
        for stage in console_process.STAGES:
            for size in (WIDE, PHONE):
                with self.subTest(stage=stage, size=size):
                    self.open(stage, size)
                    self.play_story()
                    self.check_page()
                    self.doCleanups()

    def test_what_clients_have_stored_is_text(self) -> None:
        self.open(console_process.STAGES[-1])
        browser = self.browser
        for command, answer in (
                (f'put "{MARKUP}" "{MARKUP}"', "done, entry"),
                (f'get "{MARKUP}"', MARKUP),
                (f'cas "{MARKUP}" a "{MARKUP}"', "another value"),
                (f'get "{MARKUP}2"', "no such key"),
                (MARKUP, "no command \"<img\"")):
            self.assertIn(answer, browser.ask(command), command)
        browser.wait_for("[...document.querySelectorAll('#logs td')].some((td) "
                         "=> td.title.includes('onerror'))")
        browser.wait_for(f"/onerror/.test({text_of('story')})")
        self.assertEqual(browser.value("document.images.length"), 0)
        self.assertIn("Raft", browser.value("document.title"))
        self.check_page()
        self.check_saved_page()

    def saved_page(self) -> pathlib.Path:
        """Clicks the button that saves the page, and returns the downloaded file."""
        self.browser.click("#save")
        end = time.monotonic() + 30
        while not self.browser.saved_pages() and time.monotonic() < end:
            time.sleep(0.1)
        [page] = self.browser.saved_pages()
        return page

    # The saved page is one file, which replays the same recording without a server.
    def check_saved_page(self) -> None:
        browser = self.browser
        browser.driver.get(self.saved_page().as_uri())
        browser.wait_for(f"/onerror/.test({text_of('story')})")
        browser.click("#story li button")  # jumps to a client's request
        browser.press("p")
        browser.wait_for(f"/leads/.test({text_of('headline')})")
        self.assertEqual(browser.value("document.images.length"), 0)
        self.assertIn("Raft", browser.value("document.title"))
        self.assertEqual(browser.driver.get_log("browser"), [])

    def test_a_message_leads_to_its_rule_and_its_code(self) -> None:
        self.open(console_process.STAGES[-1])
        browser = self.browser
        browser.driver.execute_script(CLICK_THE_NEXT_MESSAGE)
        browser.press("w")
        browser.wait_for("!document.getElementById('rule').hidden")
        self.assertRegex(browser.value(text_of("rule")),
                         r"^Node \d to node \d: .*[.].*The paper: .*raft_\w+\.cc")
        browser.press("l")
        browser.wait_for("document.getElementById('rule').hidden")
        browser.press(Keys.ARROW_LEFT, "e")
        browser.wait_for(f"/^Node . to node ./.test({text_of('rule')})")
        browser.press("l")
        self.check_page()

    # A node sends to all peers at the same moment. The order of these messages is random, so the
    # test takes the expected headings from the page's recording.
    def test_each_message_is_a_step(self) -> None:
        self.open(console_process.STAGES[-1])
        browser = self.browser
        headings = browser.wait_for(
            "import('./recording.js').then(({recording: {flights}}) => flights[3] && "
            "flights.map(({from, to, text}) => `Node ${from} to node ${to}: ${text}✕`))")
        browser.press(Keys.HOME, Keys.ARROW_RIGHT, "e")
        for number, key in ((0, Keys.ARROW_RIGHT), (1, Keys.ARROW_RIGHT),
                            (2, Keys.ARROW_RIGHT), (3, Keys.ARROW_LEFT), (2, "l")):
            browser.wait_for("document.querySelector('.chosen') && document.querySelector("
                             f"'#rule h2')?.textContent === {headings[number]!r}")
            browser.press(key)
        self.check_page()

    # Redrawing must not replace a button: that would lose the focus, and a click in progress.
    def test_a_button_stays_while_the_cluster_changes(self) -> None:
        self.open(console_process.STAGES[-1])
        browser, headline = self.browser, text_of("headline")
        leader = browser.value(headline)[5]
        browser.wait_for("document.querySelector('#story button')")
        browser.driver.execute_script(
            "window.old = [...document.querySelectorAll("
            "'#choice button, #cables button, #story button')];"
            "old[old.length - 1].focus();")
        browser.press("x")
        browser.wait_for(f"/^Node [^{leader}] leads/.test({headline})")
        self.assertTrue(browser.value("old.every((one) => one.isConnected)"))
        self.assertTrue(browser.value(
            "document.activeElement === old[old.length - 1]"))

    def begin_scene(self, title: str) -> None:
        """Begins the scene whose title starts with `title`, without slow motion."""
        self.browser.click("#pace input")
        self.browser.click("#scenes-button")
        self.browser.wait_for("[...document.querySelectorAll('#scene li button')].filter((one) => "
                              f"one.textContent.startsWith('{title}')).map((one) => one.click())"
                              ".length")

    def act_on(self, node: int, key: str, outcome: str) -> None:
        """Presses a key for a node, and waits until its card matches `outcome`."""
        self.browser.press(str(node), key)
        self.browser.wait_for(f"/Node {node}, .*{outcome}/s.test({text_of('node')})")

    def test_a_command_that_has_failed_does_not_spoil_a_later_scene(self) -> None:
        self.open(console_process.STAGES[-1])
        for node in 1, 2, 3:
            self.act_on(node, "x", "killed")
        self.assertRegex(self.browser.ask("put n 1"), "^(failed|outcome unknown)")

        self.begin_scene("The leader dies")

        self.assertIn("leads", self.play_scene(steps_max=1))

    def test_a_wrong_guess_is_shown_with_its_question_and_the_right_answer(self) -> None:
        self.open(console_process.STAGES[-1])
        self.begin_scene("A write to a leader that is cut off")
        self.play_scene(steps_max=1)

        self.browser.click("#scene div button", 1)  # "No"

        self.browser.wait_for("scene.dataset.phase === 'told'", 90)
        self.assertRegex(self.browser.value(text_of("scene-text")), r"Is the write there\? "
                         r"You said \u201cNo\u201d, but the right answer is \u201cYes\u201d\. Node")

    def test_the_cluster_fails_over_after_a_scene_with_long_timeouts(self) -> None:
        self.open(console_process.STAGES[-1])
        browser, headline = self.browser, text_of("headline")
        self.begin_scene("Figure 8")
        self.play_scene(steps_max=2)  # Node 1 is dead, and node 5 leads.

        browser.click("#scene h2 button")

        browser.wait_for(f"/Nodes 2, 3 and 4 restarted/.test({text_of('command')})")
        # The scene's timeout would also end before a wait does, so the test asks the nodes.
        browser.wait_for("import('./recording.js').then(({recording: {last: {nodes}}}) => "
                         "[2, 3, 4, 5].every((id) => nodes[id].timeout[1] === 600))")
        leader = browser.wait_for(f"{headline}.match(/^Node (.) leads/)?.[1]")
        self.act_on(int(leader), "x", "killed")
        browser.wait_for(f"/^Node [^{leader}] leads/.test({headline})")

    def test_a_node_stays_cut_off_when_a_machine_joins_and_all_links_heal_at_once(self) -> None:
        self.open(console_process.STAGES[-1])
        browser, cut = self.browser, "document.querySelectorAll('#picture .link.cut').length"
        browser.click("#pace input")  # turns slow motion off
        self.act_on(2, "i", "Heali")

        browser.click("[data-act=join]")
        browser.wait_for(f"{cut} === 5 && /Heali/.test({text_of('acts')})")
        browser.press("i")
        browser.wait_for(f"{cut} === 0 && heal.disabled")

        for node in 2, 3:
            self.act_on(node, "i", "Heali")
        browser.wait_for(f"{cut} === 9")
        browser.click("#heal")
        browser.wait_for(f"{cut} === 0 && heal.disabled")

    def test_help_lists_the_commands_that_the_page_can_run(self) -> None:
        self.open(console_process.STAGES[-1])
        self.browser.value("(line.value = 'help', client.requestSubmit())")
        listed = self.browser.wait_for("document.querySelector('dialog[open]').innerText")
        self.assertRegex(listed, "(?s)get K.*cas K EXPECTED NEW.*remove-member ID")
        self.assertNotIn("watch", listed)

    def test_scenes(self) -> None:
        for stage in console_process.STAGES:
            self.open(stage)
            self.browser.click("#pace input")  # turns slow motion off
            self.browser.click("#scenes-button")
            titles = self.browser.wait_for(
                "[...document.querySelectorAll('#scene li button')].map("
                "(one) => one.firstChild.textContent)")
            for number, title in enumerate(titles):
                if number % SHARDS != SHARD:
                    continue
                with self.subTest(stage=stage, scene=title):
                    self.play_scene(number)
            self.check_page()
            self.doCleanups()
