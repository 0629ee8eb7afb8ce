// The sentences of --log-level debug and trace.
#include "common/trace/event_text.h"

#include <cstdint>
#include <string>
#include <vector>

#include "common/netstrings.h"
#include "tests/support/test.h"

namespace raft::event_text_test {

using namespace std::string_literals;

std::string appending(std::uint64_t first, std::uint64_t last) {
  return sentence_of(
      1,
      "append",
      JsonWriter().add("first_index", first).add("last_index", last));
}

JsonWriter at_index(std::uint64_t index) {
  return JsonWriter().add("index", index);
}

std::string applying(const std::string& command) {
  return sentence_of(1, "apply", at_index(2).add("command", command));
}

std::string sending(const std::vector<JsonWriter>& entries) {
  return sentence_of(1,
                     "send",
                     JsonWriter()
                         .add("to", NodeId{2})
                         .add("type", "append_entries")
                         .add_objects("entries", entries));
}

JsonWriter vote_from_node_3(bool is_granted) {
  return JsonWriter()
      .add("from", NodeId{3})
      .add("type", "request_vote_result")
      .add("vote_granted", is_granted)
      .add("term", std::uint64_t{7});
}

TEST(an_append_names_one_entry_or_a_range) {
  CPPUNIT_ASSERT_EQUAL("node 1 appends entry 4 to its log"s, appending(4, 4));
  CPPUNIT_ASSERT_EQUAL("node 1 appends entries 4 to 7 to its log"s,
                       appending(4, 7));
}

TEST(a_commit_names_its_last_entry) {
  CPPUNIT_ASSERT_EQUAL("node 3 knows that the log is committed up to entry 5"s,
                       sentence_of(3, "commit", at_index(5)));
}

TEST(a_command_is_its_operation_and_its_quoted_arguments) {
  CPPUNIT_ASSERT_EQUAL(R"(node 1 applies entry 2: delete "k")"s,
                       applying(join_netstrings({"delete", "k"})));
  CPPUNIT_ASSERT_EQUAL(R"(node 1 applies entry 2: cas "k" "a b" "")"s,
                       applying(join_netstrings({"cas", "k", "a b", ""})));
}

TEST(a_session_and_a_time_to_live_are_left_out) {
  const std::string command =
      join_netstrings({"as", "alice", "9", "for", "30", "put", "k", "v"});

  CPPUNIT_ASSERT_EQUAL(R"(node 1 applies entry 2: put "k" "v")"s,
                       applying(command));
}

TEST(a_session_without_an_operation_is_shown_whole) {
  CPPUNIT_ASSERT_EQUAL(R"(node 1 applies entry 2: "as" "alice" "9")"s,
                       applying(join_netstrings({"as", "alice", "9"})));
}

TEST(a_no_op_has_no_command) {
  CPPUNIT_ASSERT_EQUAL("node 1 applies entry 2: no command"s, applying(""));
}

TEST(an_unknown_command_forges_no_line) {
  const std::string expected = R"(node 1 applies entry 2: "a\nb")";

  CPPUNIT_ASSERT_EQUAL(expected, applying("a\nb"));
  CPPUNIT_ASSERT_EQUAL(expected, applying(join_netstrings({"a\nb"})));
}

TEST(a_message_names_its_entries_by_their_indexes) {
  CPPUNIT_ASSERT_EQUAL("node 1 sends AppendEntries (no entries) to node 2"s,
                       sending({}));
  CPPUNIT_ASSERT_EQUAL("node 1 sends AppendEntries (entries 4 to 6) to node 2"s,
                       sending({at_index(4), at_index(5), at_index(6)}));
}

TEST(a_message_has_its_fields_in_the_order_of_the_paper) {
  CPPUNIT_ASSERT_EQUAL(
      "node 1 receives RequestVoteResult (term 7, vote_granted true) "
      "from node 3"s,
      sentence_of(1, "receive", vote_from_node_3(/*is_granted=*/true)));
  CPPUNIT_ASSERT_EQUAL(
      "node 1 drops RequestVoteResult (term 7, vote_granted false) "
      "from node 3"s,
      sentence_of(1, "drop", vote_from_node_3(/*is_granted=*/false)));
}

TEST(another_event_has_no_sentence) {
  CPPUNIT_ASSERT_EQUAL(""s, sentence_of(1, "snapshot", at_index(5)));
}

}  // namespace raft::event_text_test
