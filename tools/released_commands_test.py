"""Scripts whose paths a release has documented still run, from any directory.

The examiner is the conformance test for a learner's own node: see docs/own_node.md. pack.py packs
it into one file, and the examiner's option --new writes a node to start from. prove.py validates
the exercises.
"""
import pathlib
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[1]


class ReleasedCommandsTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)

    def run_script(self, script, *words):
        return subprocess.run([sys.executable, "-B", script, *words], cwd=self.directory,
                              text=True, stdout=subprocess.PIPE, check=True).stdout

    def test_the_timeline_draws_a_trace(self):
        (self.directory / "trace.jsonl").write_text(
            '{"event": "role", "node": 1, "clock": 1, "term": 1, "role": "leader"}\n')
        self.run_script(ROOT / "tools/timeline.py", "trace.jsonl")
        self.assertIn("<svg", (self.directory / "timeline.html").read_text("utf-8"))

    def test_prove_starts(self):
        self.assertIn("usage: prove.py", self.run_script(ROOT / "learn/practice/prove.py", "--help"))

    def test_practice_starts(self):
        self.assertIn("./practice hunt", subprocess.check_output(
            [ROOT / "practice", "--help"], cwd=self.directory, text=True))

    def test_pack_makes_an_examiner(self):
        self.run_script(ROOT / "learn/own_node/pack.py", "raft-exam.pyz")
        self.run_script("raft-exam.pyz", "--new", "my_node.py")
        self.assertIn("request_vote", (self.directory / "my_node.py").read_text("utf-8"))

    def test_the_examiner_starts_on_python_3_8(self):
        if subprocess.run("python3.8 -V", shell=True, capture_output=True, check=False).returncode:
            self.skipTest("python3.8 is not installed")
        self.run_script(ROOT / "learn/own_node/pack.py", "raft-exam.pyz")
        subprocess.run(["python3.8", "raft-exam.pyz", "--new", "my_node.py"], cwd=self.directory,
                       check=True)

    def test_practice_examines_a_node_in_the_current_directory(self):
        subprocess.run([ROOT / "practice", "--node", "--new", "my_node.py"], cwd=self.directory,
                       check=True)
        done = subprocess.run([ROOT / "practice", "--node", sys.executable, "my_node.py"],
                              cwd=self.directory, text=True, stdout=subprocess.PIPE, check=False)
        # The new node already passes the examiner's test 2, of the second rule for RequestVote.
        self.assertIn("ok  2. RequestVote 2: ", done.stdout)


if __name__ == "__main__":
    unittest.main()
