#!/usr/bin/env python3
"""The chapters' `finish` (learn/shell.sh) ends and removes its own experiment, and nothing else."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from learn.ports import Ports  # noqa: E402
from tests.support.servers import DEADLINE_SECONDS  # noqa: E402

STAGE = "stage3_log_repl"
USERS_FILES = ["node-1.log", f"raft-data/{STAGE}/node-1/00000001.log"]

# The reader has a job of their own, and begins a second experiment without finishing the first.
SCRIPT = """
bazel() { :; }
tail -f /dev/null & users_job=$!
source "$1" $2; start 1 --base-port "$BASE_PORT"
source "$1" $2; start 2 --base-port "$BASE_PORT"
echo "$(jobs -pr | wc -l) jobs"
cd bazel-bin
finish
[[ $(jobs -pr) == "$users_job" ]] && echo "only the user's job"
kill $(jobs -pr)
"""


class FinishTest(unittest.TestCase):
    def test_finish_leaves_the_users_files_and_jobs(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        home = pathlib.Path(directory.name)
        (home / "bazel-bin").symlink_to(os.getcwd())
        for name in USERS_FILES:
            (home / name).parent.mkdir(parents=True, exist_ok=True)
            (home / name).write_text("precious")
        ports = Ports()
        self.addCleanup(ports.release)

        shell = subprocess.run(
            ["bash", "-c", SCRIPT, "bash", os.path.abspath("learn/shell.sh"), STAGE], cwd=home,
            env={**os.environ, "BASE_PORT": str(ports.base)}, stdout=subprocess.PIPE, text=True,
            timeout=DEADLINE_SECONDS)

        self.assertEqual("3 jobs\nonly the user's job\n", shell.stdout)
        self.assertEqual(["bazel-bin", "node-1.log", "raft-data"], sorted(os.listdir(home)))
        for name in USERS_FILES:
            self.assertEqual("precious", (home / name).read_text())


if __name__ == "__main__":
    unittest.main()
