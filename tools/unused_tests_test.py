"""No test is silently ignored: each file of tests belongs to a target."""
import pathlib
import shutil
import tempfile
import unittest
from unittest import mock

import unused_tests


class UnusedTestsTest(unittest.TestCase):
    def test_each_file_of_tests_belongs_to_a_target(self):
        if complaints := list(unused_tests.complaints()):
            self.fail("\n" + "\n".join(complaints))

    def test_a_new_file_gets_the_line_to_add_unless_a_macro_takes_it(self):
        root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, root)
        for name, text in {
                "stage0_a/BUILD": "", "stage0_a/any/where_test.cc": "",
                "common/BUILD": "test_program(name = 'all')", "common/taken_test.cc": "",
                "common/below/deep_test.cc": "", "common/script_test.py": "",
                "tests/BUILD": '# "new_test"', "tests/suites.bzl": "",
                "tests/new_test.cc": ""}.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)

        with mock.patch.multiple(unused_tests, ROOT=root, shared_suites=set):
            lines = [text.splitlines()[-1].strip() for text in unused_tests.complaints()]

        self.assertEqual(['raft_cc_test(name = "below/deep_test", deps = [...])',
                          'python_test(name = "script_test", program = "script_test.py")',
                          'suite("new_test", since = 6),'], lines)


if __name__ == "__main__":
    unittest.main()
