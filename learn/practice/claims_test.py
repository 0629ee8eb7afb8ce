#!/usr/bin/env python3
"""Tests how claims.py parses a failed test's output, and how it turns names into sentences."""
import unittest

from learn.practice import claims

ENDED = ("raft::a_test::one_vote: its process ended by a signal: "
         "Segmentation fault")


class ClaimsTest(unittest.TestCase):
    def test_a_report_begins_behind_what_was_printed(self):
        for printed in "", "one\ntwo\n", "without a newline", "a_test.cc:3: mine\n":
            for failure, message in [
                    ("tests/paper/a_test.cc:3:Assertion\nTest name: a\n"
                     "equality assertion failed\n- Expected: 1",
                     "equality assertion failed\n- Expected: 1"),
                    ("##Failure Location unknown## : Error\nTest name: a\n"
                     "uncaught exception\n- mine", "uncaught exception\n- mine"),
                    (f"stage3_log_repl/raft/raft_log.cc:7: CHECK failed: a\n{ENDED}", None),
                    (f"./tests/paper/voter.h:7: CHECK failed: a\n{ENDED}", None),
                    (f"/my home/mine/stage3_log_repl/a.cc:7: CHECK failed: a\n{ENDED}",
                     None),
                    (ENDED, "The test's process ended by a signal: "
                            "Segmentation fault")]:
                # test_main.cc prints a newline before CppUnit's reports, the first two cases.
                is_from_cppunit = message and message.startswith(("equality", "uncaught"))
                between = "\n" if is_from_cppunit else ""
                with self.subTest(printed=printed, message=failure):
                    self.assertEqual((printed.strip(), failure), claims.report(
                        printed + between + failure + "\n"))
                    self.assertIn(message or "CHECK failed: a", claims.message(failure))

    def test_a_finding_has_the_tests_own_words_and_values_or_else_its_condition(self):
        for failure, found in [
                ("- Expected: 0\n- Actual  : 2\n- Two of four.",
                 " Two of four.\nThe test expects: 0\nBut it finds:     2"),
                ("- Expression: !a\n- It votes twice.", " It votes twice."),
                ("- Expression: !a\n- byte 7", " byte 7\nThe test expects this to be true: !a"),
                ("- Expression: !a", "\nThe test expects this to be true: !a")]:
            self.assertEqual(f"It fails here:{found}", claims.finding(
                f"a_test.cc:3:Assertion\nTest name: a\nassertion failed\n{failure}"))

    def test_a_finding_has_the_subject_of_a_comparison(self):
        failure = ("a_test.cc:3:Assertion\nTest name: a\n"
                   "equality assertion failed: node.role() == Role::kLeader\n"
                   "- Expected: kLeader\n- Actual  : kFollower")

        self.assertEqual("It fails here:\nThe test checks:  node.role() == Role::kLeader\n"
                         "The test expects: kLeader\nBut it finds:     kFollower",
                         claims.finding(failure))

    def test_a_claim_is_written_as_the_paper_writes(self):
        for name, claim in [("an_older_terms_entry", "an older term's entry"),
                            ("c_new_follows_c_old_new_6",
                             "C_new follows C_old,new (\u00a76)")]:
            self.assertEqual(claim, claims.claim(f"a_test.{name}"))

    def test_a_line_that_calls_the_failing_function_is_marked(self):
        helper = "int one(int a) {\n  ASSERT(a);\n}\n"
        test = claims.Source("a.cc", line=5, comment="", text="TEST(b) {\n  f();\n  one(2);\n}",
                             file=f"{helper}\nTEST(b) {{")
        # The failure is in line 2, within the helper, or in line 6, within the test.
        marked = [claims.marked_lines(test, line, lines_max=9) for line in (2, 6)]
        self.assertEqual(["one(2);", "f();"], [
            next(line for line in lines if line[0] == "\u2717").split()[-1]
            for lines in marked])

    def test_a_number_at_the_end_need_not_be_a_section(self):
        self.assertEqual("one vote a term (\u00a75.2)", claims.claim("a.one_vote_a_term_5_2"))
        self.assertEqual("it begins with serial 1", claims.claim("a.it_begins_with_serial_1"))

    def test_a_long_line_is_cut(self):
        self.assertLess(len(claims.message("x" * 10 ** 6)), 1000)


if __name__ == "__main__":
    unittest.main()
