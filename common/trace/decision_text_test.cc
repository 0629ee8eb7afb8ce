// The sentences for a node's rare events. //tests:logging_test has real
// servers.
#include "common/trace/decision_text.h"

#include <string>
#include <vector>

#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::decision_text_test {

using namespace std::string_literals;

// Node 1, in term 2, whose last entry is entry 5 of term 2.
struct Fixture : Test {
  void setUp() override {
    CPPUNIT_ASSERT(init_logging("information"));
    enter_term(2, "follower");
  }

  void enter_term(std::uint64_t term, const char* role) {
    text.write("term", JsonWriter().add("term", term));
    text.write("role", JsonWriter().add("role", role));
  }

  static JsonWriter message(const char* type, std::uint64_t term) {
    return JsonWriter().add("type", type).add("term", term);
  }

  // Node 2 asks. Its last entry is of term 2.
  void refuse(std::uint64_t term,
              std::uint64_t last_index,
              bool is_pre_vote = false) {
    text.write("receive",
               message("request_vote", term)
                   .add("from", 2U)
                   .add("last_log_index", last_index)
                   .add("last_log_term", 2U)
                   .add("pre_vote", is_pre_vote));
    text.write("send",
               message("request_vote_result", 2)
                   .add("to", 2U)
                   .add("own_log_index", 5U)
                   .add("own_log_term", 2U));
  }

  void receive_rejection(std::uint64_t match_index) {
    text.write("receive",
               message("append_entries_result", 2)
                   .add("from", 2U)
                   .add("match_index", match_index)
                   .add("acknowledged", 5U));
  }

  void configure(std::uint64_t index,
                 const std::vector<NodeId>& members,
                 const std::vector<NodeId>& new_members = {}) {
    text.write("configuration",
               JsonWriter()
                   .add("index", index)
                   .add_numbers("members", members)
                   .add_numbers("new_members", new_members));
  }

  // The lines since the last call, without their time and their level.
  std::string news() {
    const std::vector<std::string> lines = log.lines();
    std::string added;
    for (; seen < lines.size(); ++seen) {
      added += lines[seen].substr(lines[seen].find(' ') + 1) + "\n";
    }
    return added;
  }

  const CapturedStderr log;
  std::size_t seen = 0;
  DecisionText text{1, {.has_elections = true, .has_members = true}};
};

TEST(a_refusal_names_the_later_term) {
  refuse(1, 5);

  CPPUNIT_ASSERT_EQUAL(
      "node 1 refuses to vote for node 2 in term 1: it is in term 2 already\n"s,
      news());
}

TEST(a_refusal_compares_the_two_logs) {
  refuse(2, 4);

  CPPUNIT_ASSERT_EQUAL(
      "node 1 refuses to vote for node 2 in term 2: the candidate's log (last "
      "entry 4, of term 2) is less up-to-date than its own (last entry 5, of term 2)\n"s,
      news());
}

TEST(a_refusal_names_the_earlier_vote) {
  text.write("vote", JsonWriter().add("for", 3U));

  refuse(2, 5);

  expect_part("in term 2: it has already voted for node 3\n", news());
}

TEST(a_pre_vote_that_is_refused_again_and_again_is_logged_once) {
  text.note_leader(3);

  for (int i = 0; i < 100; ++i) refuse(2, 5, /*is_pre_vote=*/true);

  CPPUNIT_ASSERT_EQUAL(
      "node 1 would not vote for node 2 in term 3: it still hears the leader, node 3\n"s,
      news());
}

TEST(a_leader_says_why_it_steps_down) {
  enter_term(3, "leader");
  text.note_leader(1);
  text.write("receive", message("append_entries", 7).add("from", 3U));
  enter_term(7, "follower");
  expect_part(
      "steps down as the leader of term 3: a message of node 3 has the later "
      "term 7\n",
      news());

  enter_term(8, "leader");
  text.write("role", JsonWriter().add("role", "follower"));
  expect_part("term 8: no majority has responded", news());

  enter_term(9, "leader");
  configure(6, {2, 3});
  text.write("role", JsonWriter().add("role", "follower"));
  expect_part("term 9: it is no longer a member\n", news());
}

TEST(of_many_elections_without_a_leader_only_the_last_one_is_logged) {
  for (std::uint64_t term = 3; term <= 5; ++term) enter_term(term, "candidate");
  expect_part("it will log only the election that has a winner\n", news());

  for (std::uint64_t term = 6; term <= 99; ++term)
    enter_term(term, "candidate");
  CPPUNIT_ASSERT_EQUAL(""s, news());

  text.write("receive",
             message("request_vote_result", 99)
                 .add("from", 3U)
                 .add("vote_granted", true));
  text.write("role", JsonWriter().add("role", "leader"));
  text.note_leader(1);
  CPPUNIT_ASSERT_EQUAL(
      "node 1 becomes a candidate in term 99 and votes for itself: the "
      "election of term 98 has timed out without a leader\n"
      "node 1 wins the election of term 99: it has reached a majority with the votes of nodes 1 and 3\n"s,
      news());
}

TEST(two_late_rejections_are_no_loss_but_a_third_one_is) {
  for (int i = 0; i < 10; ++i) receive_rejection(5);
  for (int i = 0; i < 2; ++i) receive_rejection(3);
  CPPUNIT_ASSERT_EQUAL(""s, news());

  receive_rejection(3);
  expect_part("node 2 has lost entries 4 to 5", news());

  for (int i = 0; i < 100; ++i) receive_rejection(3);
  CPPUNIT_ASSERT_EQUAL(""s, news());
}

TEST(a_follower_that_gets_a_snapshot_has_lost_nothing) {
  text.note_leader(2);
  text.write("receive", message("install_snapshot", 2).add("from", 2U));

  for (int i = 0; i < 100; ++i) {
    text.write("send", message("append_entries_result", 2).add("to", 2U));
  }

  CPPUNIT_ASSERT_EQUAL(""s, news());
}

TEST(a_change_of_members_says_whose_majority_counts) {
  configure(0, {1, 2, 3});
  CPPUNIT_ASSERT_EQUAL(""s, news());

  configure(6, {1, 2, 3}, {1, 4});
  expect_part("a majority of nodes 1, 2 and 3, and also one of nodes 1 and 4\n",
              news());

  configure(0, {1, 2, 3});
  expect_part("returns to its first configuration", news());
}

}  // namespace raft::decision_text_test
