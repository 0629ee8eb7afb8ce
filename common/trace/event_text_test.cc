// The sentences of --log-level debug and trace.
#include "common/trace/event_text.h"

#include <cstdint>
#include <string>
#include <vector>

#include "common/netstrings.h"
#include "tests/support/test.h"

namespace raft::event_text_test {

using namespace std::string_literals;

JsonWriter at_index(std::uint64_t index) {
  return JsonWriter().add("index", index);
}

std::string text_of(const std::vector<std::string_view>& words) {
  return command_text(join_netstrings(words));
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

TEST(a_command_is_its_operation_and_its_quoted_arguments) {
  CPPUNIT_ASSERT_EQUAL(R"(delete "k")"s, text_of({"delete", "k"}));
  CPPUNIT_ASSERT_EQUAL(R"(put "k" "a b")"s, text_of({"put", "k", "a b"}));
}

TEST(a_cas_has_its_values_in_the_order_of_the_client) {
  CPPUNIT_ASSERT_EQUAL(R"(cas "k" "old" "new")"s,
                       text_of({"cas", "k", "new", "old"}));
  CPPUNIT_ASSERT_EQUAL(R"(cas "k" "" "new")"s,
                       text_of({"cas", "k", "new", ""}));
  CPPUNIT_ASSERT_EQUAL(R"(cas --expect-absent "k" "new")"s,
                       text_of({"cas", "k", "new"}));
}

TEST(a_delete_shows_its_condition) {
  CPPUNIT_ASSERT_EQUAL(R"(delete "k" if it is "v")"s,
                       text_of({"delete", "k", "v"}));
}

TEST(a_session_is_left_out_and_a_time_to_live_is_shown) {
  CPPUNIT_ASSERT_EQUAL(
      R"(put "k" "v" --ttl-s 30)"s,
      text_of({"as", "alice", "9", "for", "30", "put", "k", "v"}));
  CPPUNIT_ASSERT_EQUAL(
      R"(put "k" "v")"s,
      text_of({"as", "alice", "9", "since", "1700", "put", "k", "v"}));
}

TEST(a_session_without_an_operation_is_shown_whole) {
  CPPUNIT_ASSERT_EQUAL(R"("as" "alice" "9")"s, text_of({"as", "alice", "9"}));
}

TEST(commands_that_write_no_key_say_what_they_are_for) {
  CPPUNIT_ASSERT_EQUAL(R"("add 1" for the replicated program)"s,
                       text_of({"put", "", "add 1"}));
  CPPUNIT_ASSERT_EQUAL("a second has passed for the keys with a ttl"s,
                       text_of({"second"}));
}

TEST(an_unknown_command_forges_no_line) {
  CPPUNIT_ASSERT_EQUAL(R"("a\nb")"s, command_text("a\nb"));
  CPPUNIT_ASSERT_EQUAL(R"("a\nb")"s, text_of({"a\nb"}));
  CPPUNIT_ASSERT_EQUAL(R"("for" "\n" "put")"s, text_of({"for", "\n", "put"}));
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

TEST(a_sender_does_not_claim_that_its_message_is_lost) {
  const auto call = JsonWriter()
                        .add("to", NodeId{2})
                        .add("type", "request_vote")
                        .add("term", std::uint64_t{7});

  CPPUNIT_ASSERT_EQUAL("node 1 gives up on RequestVote (term 7) to node 2"s,
                       sentence_of(1, "drop", call));
}

TEST(another_event_has_no_sentence) {
  CPPUNIT_ASSERT_EQUAL(""s, sentence_of(1, "snapshot", at_index(5)));
}

}  // namespace raft::event_text_test
