#!/usr/bin/env python3
"""Tests that a solution for an earlier release is translated to the current names."""
import unittest

from learn.practice import earlier, functions, written

# One exercise's signature in an earlier release, and today.
FORMER = "void RaftNode::receive(const InstallSnapshot& chunk)"
TODAY = "void RaftNode::store_chunk(const InstallSnapshot& args)"


class EarlierTest(unittest.TestCase):
    def test_a_function_with_todays_name_is_preferred(self):
        text = f"{FORMER} {{ old(); }}\n{TODAY} {{ present(); }}\n"

        found = written.find_named(text, [TODAY])

        self.assertEqual(TODAY, found[TODAY].signature)

    def test_the_signature_changes_and_line_numbers_stay(self):
        text = ("void RaftNode::receive(\n    const InstallSnapshot& chunk) {\n"
                "  use(chunk);\n}\n")

        today = earlier.with_todays_names(text)

        self.assertEqual(functions.key_of(TODAY), functions.find(today)[0].key)
        self.assertEqual(3, today[:today.index("use(chunk)")].count("\n") + 1)

    def test_a_new_parameter_has_no_name(self):
        text = "std::optional<Record> record_at(std::string_view all, FilePosition at) {}"

        self.assertEqual(text.replace(")", ", std::uint64_t)"),
                         earlier.with_todays_names(text))

    def test_a_call_of_a_former_member_is_translated(self):
        text = "void RaftNode::f() {\n  receive(args);\n  other.receive(args);\n}\n"

        today = earlier.with_todays_names(text)

        self.assertIn("store_chunk(args); })(args);\n  other.receive(args);", today)

    def test_a_call_through_this_is_translated_and_line_numbers_stay(self):
        text = "void RaftNode::f() { this->\nreceive(args); }"

        today = earlier.with_todays_names(text)

        self.assertRegex(today, r"{ \n\(\[&\].*store_chunk\(args\); }\)\(args\); }$")

    def test_the_learners_own_function_of_that_name_stays(self):
        text = ("Index first_needed(const Log& log) { return 1; }\n"
                "void RaftNode::f() { first_needed(log_); }\n")

        self.assertEqual(text, earlier.with_todays_names(text))

    def test_count_seconds_still_reaches_the_replica(self):
        # This exercise's function has moved from Replica to Extras. That class has its own node_,
        # now_ and next_second_, and reaches the replica's other members through replica_.
        # Each old body, and its translation; None if it stays the same.
        rows = {"node_.role() && this->next_second_": None,
                "auto& node = node_; node.store(); that->is_ready()": None,
                "auto is_ready = [this] {}; is_ready()": None,
                "is_ready() && now_>next_tick_": "replica_.is_ready() && now_>replica_.next_tick_",
                "auto& node = this->node()": "auto& node = replica_.node()",
                "leads(*this)": "leads(replica_)"}
        for old, new in rows.items():
            self.assertEqual(
                f"void Extras::count_seconds() {{ {new or old}; }}",
                earlier.with_todays_names(f"void Replica::count_seconds () {{ {old}; }}"))


if __name__ == "__main__":
    unittest.main()
