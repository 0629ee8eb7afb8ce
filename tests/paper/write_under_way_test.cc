// What a node does while it writes to its disk (diss. §10.2.1): all that needs
// no disk, and nothing that does. What the leader's own copy counts meanwhile
// is in leader_write_test.cc.
#include "tests/paper/elections.h"
#include "tests/paper/leader.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::write_under_way_test {

void tick(RaftNode& node, int ticks) {
  for (int i = 0; i < ticks; ++i) {
    node.tick();
    grant_pre_votes(node);
  }
}

RaftNode writing_follower() {
  RaftNode node = node_of({.id = 2, .term = 1});
  node.receive({.from = 1,
                .to = 2,
                .message = AppendEntries{
                    .term = 1, .leader_id = 1, .entries = entries_of(1, {1})}});
  CPPUNIT_ASSERT(node.take_output().write);
  return node;
}

TEST(leader_sends_new_entries_10_2_1) {
  Elections cluster = led();
  cluster.hold_disk(1);
  cluster.propose_at(1, "x");
  cluster.propose_at(1, "y");

  cluster.call(1, 2);
  cluster.call(1, 2);

  CPPUNIT_ASSERT_EQUAL(std::string("x y"), commands_in(cluster.disk(2)));
  CPPUNIT_ASSERT_EQUAL(std::string(""), commands_in(cluster.disk(1)));
}

TEST(leader_answers_reads) {
  Elections cluster = led();
  cluster.hold_disk(1);
  cluster.propose_at(1, "x");
  cluster.call(1, 3);
  cluster.read(1, 7);
  CPPUNIT_ASSERT_EQUAL(std::string(""), cluster.reads(1));

  if (cluster.has(1, 3)) cluster.call(1, 3);

  CPPUNIT_ASSERT_EQUAL(std::string("7 ok"), cluster.reads(1));
}

TEST(leader_applies_what_the_others_have_stored_10_2_1) {
  RaftNode leader = started_leader_of({kTerm}, 5);
  leader.propose("x");
  next_output(leader);
  for (NodeId peer : {2u, 3u, 4u}) success(leader, peer, 2);
  leader.propose("y");

  const Output output = leader.take_output();

  CPPUNIT_ASSERT_EQUAL(std::string("4 4"), terms_in(output.committed));
  CPPUNIT_ASSERT_EQUAL(Index{3}, only(output, 2).entries.back().index);
  CPPUNIT_ASSERT(!output.write);
}

// A message that came meanwhile is answered behind the next write.
TEST(node_has_one_write_at_a_time) {
  RaftNode leader = started_leader_of({kTerm});
  leader.propose("x");
  CPPUNIT_ASSERT(leader.take_output().write);
  leader.propose("y");
  leader.receive({.from = 3,
                  .to = kLeader,
                  .message = RequestVote{.term = 1, .candidate_id = 3}});
  const Output meanwhile = leader.take_output();
  CPPUNIT_ASSERT(!meanwhile.write);
  CPPUNIT_ASSERT(meanwhile.messages.empty());

  leader.written();

  const Output output = leader.take_output();
  CPPUNIT_ASSERT_EQUAL(std::string("y"), commands_in(output.write->entries));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, output.write->messages.size());
  leader.written();
  CPPUNIT_ASSERT(!leader.take_output().write);
}

// It may speak of what is not durable yet.
TEST(what_is_said_during_a_write_waits_for_its_end_fig_2) {
  RaftNode node = writing_follower();
  node.receive({.from = 1,
                .to = 2,
                .message = AppendEntries{
                    .term = 1, .leader_id = 1, .entries = entries_of(1, {1})}});
  CPPUNIT_ASSERT(messages_of(node.take_output()).empty());

  node.written();

  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, messages_of(node.take_output()).size());
}

TEST(granted_votes_count_when_the_own_one_is_durable) {
  RaftNode node = node_of({});
  tick_to_candidacy(node);
  node.take_output();
  grant(node, 2);
  ASSERT_EQUAL(Role::kCandidate, node.role());

  node.written();

  ASSERT_EQUAL(Role::kLeader, node.role());
}

// Such as the result of an AppendEntries that comes twice, and a question to
// the leader.
TEST(messages_leave_at_once_when_nothing_is_to_be_stored) {
  RaftNode node = node_of({.id = 2, .term = 5, .log = log_of({5, 5})});
  node.receive({.from = 1,
                .to = 2,
                .message = AppendEntries{.term = 5,
                                         .leader_id = 1,
                                         .prev_log_index = 1,
                                         .prev_log_term = 5,
                                         .entries = entries_of(2, {5})}});
  node.read(7);

  const Output output = node.take_output();

  CPPUNIT_ASSERT(!output.write);
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, output.messages.size());
}

TEST(term_and_vote_are_written_when_they_have_changed) {
  RaftNode leader = started_leader_of({kTerm});
  leader.propose("x");
  CPPUNIT_ASSERT(!written_state(next_output(leader)));
  leader.receive({.from = 2,
                  .to = kLeader,
                  .message = RequestVoteResult{.term = kTerm + 1}});
  CPPUNIT_ASSERT(written_state(next_output(leader)));
}

// The response promises both.
TEST(new_term_and_its_first_entry_are_in_one_write_fig_2) {
  RaftNode node = node_of({.id = 2, .term = 1});
  const std::vector<Entry> entries = entries_of(1, {2});
  node.receive({.from = 1,
                .to = 2,
                .message = AppendEntries{
                    .term = 2, .leader_id = 1, .entries = entries}});

  const Output output = node.take_output();

  ASSERT_EQUAL((HardState{2, kNoNode}), written_state(output));
  ASSERT_EQUAL(entries, written_entries(output));
}

// Its leader waits for the answer, and sends no heartbeat meanwhile.
TEST(D_19_follower_calls_no_election_while_it_writes) {
  RaftNode node = writing_follower();
  tick(node, 10 * kElectionTicksMax);
  CPPUNIT_ASSERT(node.role() == Role::kFollower);
  CPPUNIT_ASSERT(node.take_output().empty());
}

TEST(D_19_follower_waits_a_whole_timeout_after_a_long_write) {
  RaftNode node = writing_follower();
  tick(node, 1);
  node.written();
  tick(node, kElectionTicksMin - 1);
  CPPUNIT_ASSERT(node.role() == Role::kFollower);
  tick(node, kElectionTicksMax - kElectionTicksMin + 1);
  CPPUNIT_ASSERT(node.role() == Role::kCandidate);
}

TEST(E_32_node_adopts_a_later_term_while_it_writes) {
  Elections cluster = led();
  cluster.hold_disk(1);
  cluster.propose_at(1, "x");
  cluster.elect(2, {3});

  cluster.deliver(cluster.take(2, 1));

  CPPUNIT_ASSERT(cluster.role(1) == Role::kFollower);
  CPPUNIT_ASSERT_EQUAL(cluster.term(2), cluster.term(1));
  CPPUNIT_ASSERT(cluster.stored(1).current_term < cluster.term(1));
  CPPUNIT_ASSERT(!cluster.has(1, 2));
}

}  // namespace raft::write_under_way_test
