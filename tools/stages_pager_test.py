"""`stages.py diff` pages on a terminal, and only there."""
import contextlib
import os
import pathlib
import subprocess
import sys
import unittest

DIFF = [sys.executable, pathlib.Path(__file__).with_name("stages.py"), "diff", "0"]
MARKING_PAGER = "sed 's/^/paged /'"


def environment_with(pager):
    return {"PATH": os.environ["PATH"], "PAGER": pager, "MANPAGER": "false"}


def on_a_terminal(pager):
    screen, terminal = os.openpty()
    shown = b""
    with subprocess.Popen(DIFF, stdin=terminal, stdout=terminal, stderr=subprocess.DEVNULL,
                          env=environment_with(pager)):
        os.close(terminal)
        with contextlib.suppress(OSError):  # The program has closed the terminal.
            while part := os.read(screen, 65536):
                shown += part
    os.close(screen)
    return shown.decode()


class PagerTest(unittest.TestCase):
    def test_the_pager_gets_the_table_of_parts_and_the_colours(self):
        shown = on_a_terminal(MARKING_PAGER)
        self.assertRegex(shown, "^paged From nothing to stage0_kv")
        self.assertIn("paged \x1b[32m+", shown)

    def test_less_is_told_that_the_diff_is_utf_8(self):
        self.assertEqual("utf-8\r\n", on_a_terminal("printenv LESSCHARSET"))

    def test_a_pipe_gets_neither_a_pager_nor_colours(self):
        piped = subprocess.check_output(DIFF, env=environment_with(MARKING_PAGER))
        self.assertRegex(piped, b"^From nothing to stage0_kv")
        self.assertNotIn(b"\x1b", piped)


if __name__ == "__main__":
    unittest.main()
