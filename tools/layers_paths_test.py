"""Tests that layers.py refuses an include with a wrong path, in a made-up tree."""
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

TREE = pathlib.Path(__file__).resolve().parents[1]
STAGE = "stage0_kv"  # Each tag has it.
HEADERS = [f"{STAGE}/raft/node.h", f"{STAGE}/extras/disk/backup.h", "common/check.h"]


class PathsTest(unittest.TestCase):
    def check(self, file, name):
        """Returns the status and the output of layers.py if `file` includes `name`."""
        with tempfile.TemporaryDirectory() as scratch:
            root = pathlib.Path(scratch)
            tools = ["tools/layers.py", "tools/stages.bzl", "tools/tree.bzl", "learn/bzl_tables.py"]
            for path in [*tools, *HEADERS, file]:
                (root / path).parent.mkdir(parents=True, exist_ok=True)
                (root / path).touch()
            for path in tools:
                shutil.copy(TREE / path, root / path)
            (root / file).write_text(f'#include "{name}"\n')
            done = subprocess.run([sys.executable, "tools/layers.py"], cwd=root, text=True,
                                  stdout=subprocess.PIPE, check=False)
        return done.returncode, done.stdout

    def test_a_path_may_begin_at_the_file_the_stage_or_the_root(self):
        for file, name in ((f"{STAGE}/raft/log.h", "node.h"),
                           (f"{STAGE}/guard/guard.h", "../raft/node.h"),
                           (f"{STAGE}/server/server.h", "extras/disk/backup.h"),
                           (f"{STAGE}/guard/guard.h", "common/check.h"),
                           (f"{STAGE}/peers/sender.h", "raft.pb.h")):
            with self.subTest(name):
                self.assertEqual(0, self.check(file, name)[0])

    def test_any_other_path_is_refused(self):
        for file, name, complaint in (
                (f"{STAGE}/server/server.h", "backup.h", "does not exist"),
                (f"{STAGE}/own_test.cc", "node.h", "does not exist"),
                (f"{STAGE}/guard/guard.h", "raft/node.h", 'write "../raft/node.h"'),
                ("operations/machine/process.h", "raft/node.h", "does not exist"),
                ("operations/machine/process_test.cc", HEADERS[0], "must not include")):
            with self.subTest(file=file, name=name):
                status, said = self.check(file, name)
                self.assertEqual(1, status)
                self.assertIn(complaint, said)


if __name__ == "__main__":
    unittest.main()
