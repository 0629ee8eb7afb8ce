"""Tests the examiner in wire/: correct programs pass each step of docs/own_network.md, and the
command behaves as that page says. wire_mistakes_test.py shows that each step can fail."""
import pathlib
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
import xml.etree.ElementTree as xml

from learn import markdown
from learn.own_node import exam, pack
from learn.own_node.solved import PAGE, SOLUTIONS, reports, source_of
from learn.own_node.wire import fuzz
from learn.own_node.wire.verdicts import KINDS, Examiner

FIRST_SERVER = markdown.fences(PAGE, "python")[0].text


class CorrectProgramsTest(unittest.TestCase):
    maxDiff = None

    def test_the_server_of_stage_0_passes(self):
        # The examiner appends the port, which becomes $0. The server listens at its base port + 1.
        command = ["sh", "-c", "exec stage0_kv/server --base-port $(($0 - 1))"]
        self.assertEqual({}, reports("server", command))

    def test_the_client_of_stage_1_passes(self):
        command = [sys.executable, str(SOLUTIONS / "course_client.py"), "stage1_client/client"]
        self.assertEqual({}, reports("client", command))

    def test_the_relay_of_the_page_passes(self):
        self.assertEqual({}, reports("relay", [sys.executable, str(SOLUTIONS / "relay.py")]))


class PackedTest(unittest.TestCase):
    """Runs raft-exam.pyz, the examiner as one file that learners download."""

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        pack.pack(str(self.directory / "raft-exam.pyz"), "https://course.example")

    def examine(self, source, *options):
        (self.directory / "my_server.py").write_text(source, encoding="utf-8")
        return subprocess.run(
            [sys.executable, "raft-exam.pyz", "--server", *options, sys.executable, "my_server.py"],
            cwd=self.directory, text=True, capture_output=True, check=False)

    def test_the_first_server_of_the_page_fails_step_2_with_a_hint(self):
        first = self.examine(FIRST_SERVER)
        self.assertEqual(1, first.returncode)
        self.assertRegex(first.stdout, r"(?s)^ok  1\. Listening: [^\n]*\nNO  2\. End of stream: .*"
                         r"A -> FIN.*Perhaps your server does not expect a read of 0 bytes.*"
                         r"In a cluster: .*https://course.example/docs/detour_stream.html")
        fixed = self.examine(source_of("kv_server"), "--again", "--junit", "verdicts.xml")
        self.assertEqual(0, fixed.returncode)
        self.assertRegex(fixed.stdout, r"^ok  2\. End of stream: .*\n$")
        self.assertEqual("1", xml.parse(self.directory / "verdicts.xml").getroot().get("tests"))

    def test_a_damaged_conversation_is_refused(self):
        (self.directory / "failures/server").mkdir(parents=True)
        (self.directory / "failures/server/fuzz.jsonl").write_text('{"move": "dance"}\n')
        self.assertIn("fuzz.jsonl has a line that is not a move",
                      self.examine(FIRST_SERVER, "--again").stderr)


class FuzzTest(unittest.TestCase):
    def test_the_seed_decides_the_conversations(self):
        for kind in KINDS.values():
            self.assertEqual(kind.generate(1), kind.generate(1))
            self.assertNotEqual(kind.generate(1), kind.generate(2))

    def test_shrinking_keeps_only_the_moves_that_the_failure_needs(self):
        self.assertEqual([3, 40, 41], fuzz.shrink([*range(80)],
                                                  lambda moves: {3, 40, 41} <= {*moves}))

    def test_a_saved_conversation_fails_again_until_the_program_is_fixed(self):
        correct = source_of("kv_server")
        wrong = correct.replace('= request["value"]', '= request["value"].replace("é", "e")')

        def verdict(source, moves):
            examiner = Examiner("server", [sys.executable, "-c", source])
            return next(examiner.examine(PAGE, {"fuzz": moves}))
        with unittest.mock.patch.object(fuzz, "SHRINK_S", 1):
            moves = verdict(wrong, []).events
            self.assertIn("but got", verdict(wrong, moves).report)
        self.assertEqual("", verdict(correct, moves).report)


class OtherSystemsTest(unittest.TestCase):
    def test_a_step_that_needs_linux_is_skipped_and_not_passed(self):
        with tempfile.TemporaryDirectory() as directory:
            failures = pathlib.Path(directory, "failures/server")
            failures.mkdir(parents=True)
            for step in "listening", "busy_waiting":
                (failures / f"{step}.jsonl").touch()
            pretend = "import sys; from learn.own_node import program; " \
                "program.IS_LINUX = False; from learn.own_node import exam; " \
                "sys.exit(exam.main(sys.argv[1:]))"
            output = subprocess.run(
                [sys.executable, "-Bc", pretend, "--server", "--again", "--junit", "verdicts.xml",
                 sys.executable, "-c", source_of("kv_server")], cwd=directory, check=True,
                env={"PYTHONPATH": str(exam.ROOT)}, text=True, stdout=subprocess.PIPE).stdout
            self.assertRegex(output, r"^ok  1\. .*\n--  \d+\. Busy waiting: .*\n    Skipped: ")
            self.assertEqual(1, len(xml.parse(f"{directory}/verdicts.xml").findall("*/skipped")))


if __name__ == "__main__":
    unittest.main(warnings="ignore")
