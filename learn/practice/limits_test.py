#!/usr/bin/env python3
"""Tests that limits.py stops a runaway program, and leaves no process or file behind."""
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
import unittest

from learn import processes
from learn.practice import limits

SMALL = limits.Limits(cpu_seconds=1, seconds=20, memory_bytes=200 << 20,
                      output_bytes=1 << 20, file_bytes=1 << 20, processes=50)


class LimitsTest(unittest.TestCase):
    def run_python(self, text, run_limits=SMALL):
        return limits.run([sys.executable, "-c", text], run_limits)

    def test_a_program_that_ends_is_reported_whole(self):
        done = self.run_python("import sys; print('a'); print('b', file=sys.stderr);"
                               "sys.exit(3)")
        self.assertEqual(limits.Finished(3, "a\n", "b\n"), done)

    def test_it_ends_when_it_has_printed_what_was_awaited(self):
        done = self.run_python(
            "import time; print('one : FAILED', flush=True); time.sleep(60)",
            limits.Limits(until=" : FAILED\n"))
        self.assertEqual((None, "one : FAILED\n"), (done.status, done.output))

    def test_an_exception_of_the_watch_hook_ends_the_program(self):
        """A learner who presses q need not wait for a test."""
        def stop():
            raise InterruptedError

        self.addCleanup(setattr, limits, "watch", limits.watch)
        limits.watch = stop
        with self.assertRaises(InterruptedError):
            self.run_python("import time; time.sleep(60)")

    def test_a_program_ends_when_its_caller_is_terminated(self):
        """The caller may itself be terminated, for example by a time limit."""
        with tempfile.TemporaryDirectory() as scratch:
            file = pathlib.Path(scratch, "id")
            run = ("from learn import processes; from learn.practice import limits; "
                   "processes.exit_on_signals(); limits.watch = print; "
                   f"limits.run(['sh', '-c', 'echo $$ >{file}; exec sleep 60'])")
            with subprocess.Popen([sys.executable, "-uc", run], stdout=subprocess.PIPE,
                                  cwd=pathlib.Path(limits.__file__).parents[2]) as runner:
                runner.stdout.readline()  # The hook has printed, so the program has started.
                while not file.exists() or not file.read_text():
                    time.sleep(0.05)
                runner.terminate()
                runner.communicate()
            self.assertEqual(128 + signal.SIGTERM, runner.returncode)
            with self.assertRaises(ProcessLookupError):
                os.kill(int(file.read_text()), 0)

    def test_a_signal_in_the_middle_of_a_wait_does_not_hang_the_caller(self):
        """A signal's handler may raise after any call. This raises at the worst moment."""
        run = """
import sys
from learn.practice import limits
def interrupt(frame, event, function):
    if event == "c_return" and function.__name__ in ("acquire", "waitid"):
        sys.exit(7)
limits.watch = lambda: sys.setprofile(interrupt)
limits.run(["sleep", "60"])
"""
        done = subprocess.run([sys.executable, "-c", run], timeout=60, check=False,
                              cwd=pathlib.Path(limits.__file__).parents[2])
        self.assertEqual(7, done.returncode)

    def test_its_temporary_files_are_deleted(self):
        done = self.run_python("import tempfile; print(tempfile.mkdtemp())")
        self.assertEqual(0, done.status)
        self.assertFalse(pathlib.Path(done.output.strip()).exists())

    def test_a_sleeping_program_ends_at_the_time_limit(self):
        began = time.monotonic()
        done = self.run_python("import time; time.sleep(60)",
                               limits.Limits(seconds=0.5))
        self.assertIn("did not end", done.reason)
        self.assertLess(time.monotonic() - began, 30)

    def test_a_file_that_grows_ends(self):
        done = self.run_python("f = open('f', 'wb')\nwhile True: f.write(bytes(9999))")
        self.assertNotIn(done.status, (0, None))

    def test_starting_processes_ends_and_leaves_none(self):
        # Eleven forks give 2,048 processes, which is the bound in case the limit fails.
        done = self.run_python(
            "import os, time\n"
            "for _ in range(11): os.fork()\n"
            "time.sleep(30)")
        self.assertIn("processes", done.reason)

    def test_a_child_that_outlives_the_program_is_killed(self):
        done = self.run_python(
            "import os, time\nif os.fork() == 0: time.sleep(60)\n"
            "else: print(os.getpgrp())")
        self.assertEqual(0, done.status)
        # The killed child may be a zombie for a moment.
        deadline = time.monotonic() + 30
        while processes.group(int(done.output)) and time.monotonic() < deadline:
            time.sleep(0.01)
        self.assertEqual([], processes.group(int(done.output)))


if __name__ == "__main__":
    unittest.main()
