// What holds only where the leader is fixed: it leads as soon as it runs, and
// its followers hold a prefix of its log.
#include "tests/paper/bounded_while.h"
#include "tests/paper/follower.h"
#include "tests/paper/leader.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::fixed_leader_test {

RaftNode leader_of(std::vector<Term> terms, NodeId nodes = 3) {
  return node_of(
      {.nodes = nodes, .term = kTerm, .log = log_of(std::move(terms))});
}

TEST(next_index_starts_behind_the_leaders_last_fig_2) {
  RaftNode leader = leader_of({1, 1, 4});
  const AppendEntries first = only(next_output(leader), 2);
  CPPUNIT_ASSERT_EQUAL(Index{3}, first.prev_log_index);
  CPPUNIT_ASSERT(first.entries.empty());
}

// A leader that sent first, crashed, and came back with a shorter log would use
// the index again.
TEST(a_command_is_stored_before_it_is_sent_5_3) {
  RaftNode leader = leader_of({});
  next_output(leader);
  success(leader, 2, 0);
  const auto index = leader.propose("x");

  const Output output = next_output(leader);

  ASSERT_EQUAL(Index{1}, index);
  const std::vector<Entry> entries = {{kTerm, 1, "x"}};
  ASSERT_EQUAL(entries, written_entries(output));
  ASSERT_EQUAL(entries, only(output, 2).entries);
}

TEST(a_response_is_handed_out_at_once_and_nothing_twice) {
  RaftNode node = follower_of({});
  node.receive({.from = kLeader, .to = kSelf, .message = append(0, 0, {1})});

  const Output first = next_output(node);
  const Output second = next_output(node);

  ASSERT_EQUAL(1U, messages_of(first).size());
  ASSERT_EQUAL(0U, messages_of(second).size());
  ASSERT_EQUAL(1U,
               written_entries(first).size() + written_entries(second).size());
}

// Each request is as large as a message may be.
TEST(all_that_is_acknowledged_is_stored_however_large_fig_2) {
  RaftNode node = follower_of({});
  for (Index prev = 0; prev < 3; ++prev) {
    AppendEntries large = append(prev, node.log().last_term(), {kTerm});
    large.entries.front().command.assign(RaftOptions{}.message_bytes_max, 'x');
    node.receive({.from = kLeader, .to = kSelf, .message = large});
  }

  const Output output = next_output(node);

  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, messages_of(output).size());
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, written_entries(output).size());
}

// Node 2 had five entries of term 1. It rejects a request, and is repaired up
// to entry 3. Then a copy of its rejection arrives.
TEST(a_late_refusal_may_name_an_index_beyond_the_match_5_3) {
  RaftNode leader = started_leader_of({1, 3, 3, 3, kTerm});
  BOUNDED_WHILE (leader.next_index(2) > 4) {
    refusal(leader, 2, leader.next_index(2) - 1, 1);
  }
  success(leader, 2, 3);

  refusal(leader, 2, 5, 1);

  CPPUNIT_ASSERT_EQUAL(Index{4}, leader.next_index(2));
}

// If a late success cleared in_flight, those entries would be sent twice.
TEST(a_late_success_is_no_result_of_what_is_under_way) {
  RaftNode leader = started_leader_of({kTerm, kTerm});
  success(leader, 2, 2);
  leader.propose("x");
  next_output(leader);

  success(leader, 2, 1);

  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, sent(next_output(leader), 2).size());
}

TEST(a_success_names_the_last_entry_of_its_request_5_3) {
  RaftNode node = follower_of({1, 2, 2, 3});

  const AppendEntriesResult result = step(node, append(1, 1, {2, 2})).result;

  CPPUNIT_ASSERT_EQUAL(Index{3}, result.match_index);
  CPPUNIT_ASSERT_EQUAL(Term{2}, result.match_term);
  const AppendEntries heartbeat = append(3, 2);
  ASSERT_EQUAL(result, step(node, heartbeat).result);
}

// Node `id` has the log 1 1. It must reject each request that fits its log, but
// has the term and the leader_id of `sender`.
void check_rejected(NodeId id, const AppendEntries& sender) {
  for (AppendEntries args : {append(2, 1, {kTerm}, 3),
                             append(1, 1, {kTerm}, 2),
                             append(2, 1, {}, 2),
                             append(0, 0)}) {
    RaftNode node = node_of({.id = id, .term = kTerm, .log = log_of({1, 1})});
    next_output(node);
    args.term = sender.term;
    args.leader_id = sender.leader_id;
    const NodeId from = id == kLeader ? 2 : sender.leader_id;

    node.receive({.from = from, .to = id, .message = args});

    const std::vector<Envelope> responses = messages_of(next_output(node));
    ASSERT_EQUAL(1U, responses.size());
    ASSERT_EQUAL(from, responses.front().to);
    CPPUNIT_ASSERT_MESSAGE(
        args.entries.empty() ? "A heartbeat succeeds."
                             : "The request succeeds.",
        !std::get<AppendEntriesResult>(responses.front().message).success);
    ASSERT_EQUAL("1 1", terms_in(node.log()));
    ASSERT_EQUAL(0U, node.commit_index());
  }
}

TEST(another_leader_of_the_term_is_refused_fig_3_election_safety) {
  check_rejected(kSelf, {.term = kTerm, .leader_id = 3});
}

// The term never changes here, so a later one belongs to another history.
TEST(a_later_term_is_refused) {
  check_rejected(kSelf, {.term = kTerm + 1, .leader_id = kLeader});
}

// Entries 3 and 4 still wait for the disk when a request replaces entry 4.
TEST(entries_before_a_conflict_are_still_stored_fig_2) {
  RaftNode node = follower_of({1, 1});
  node.receive({.from = kLeader, .to = kSelf, .message = append(2, 1, {2, 2})});
  node.receive({.from = kLeader, .to = kSelf, .message = append(3, 2, {3})});

  ASSERT_EQUAL(entries_of(3, {2, 3}), written_entries(next_output(node)));
}

TEST(a_leader_refuses_entries_in_its_own_name_fig_3_append_only) {
  check_rejected(kLeader, {.term = kTerm, .leader_id = kLeader});
}

TEST(a_restarted_follower_applies_nothing_unasked_fig_2) {
  RaftNode node = follower_of({1, 1, 2});
  for (int i = 0; i < 100; ++i) node.tick();
  CPPUNIT_ASSERT(next_output(node).empty());
  CPPUNIT_ASSERT_EQUAL(Index{0}, node.commit_index());
  CPPUNIT_ASSERT_EQUAL(Index{0}, node.last_applied());
}

}  // namespace raft::fixed_leader_test
