// The guard detects members that have lost stored entries, and does not mistake
// other nodes for them. Otherwise a majority that has forgotten an acknowledged
// write could elect a leader that never had it.
#include <string>

#include "tests/guard/guarded_cluster.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::lost_data_test {

// Node 2 of three. It knows how far each member has stored the log.
GuardedNode node_that_knows(decltype(GuardMemory::stored) stored,
                            std::vector<Term> terms) {
  return guarded_node_on({.hard_state = {.current_term = kTerm},
                          .entries = entries_of(1, std::move(terms)),
                          .memory = {.stored = std::move(stored)}});
}

struct GuardedStep {
  AppendEntriesResult result = {};
  GuardedOutput output = {};
};

// Gives node 2 a request of its leader, to which it must respond exactly once.
GuardedStep guarded_step(GuardedNode& node, const AppendEntries& args) {
  node.receive({.from = args.leader_id, .to = kSelf, .message = args});
  const GuardedOutput output = next_output(node);
  const std::vector<Letter> responses = messages_of(output);
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, responses.size());
  CPPUNIT_ASSERT_EQUAL(args.leader_id, responses.front().to);
  return {.result = std::get<AppendEntriesResult>(responses.front().message),
          .output = output};
}

// With the vote of node 3, node 2 would lead without the committed write "b".
// But before node 2 was cut off, it heard that node 3 had stored entries.
TEST(candidate_stops_a_member_that_has_lost_its_disk) {
  GuardedCluster cluster({.founders = 3});
  cluster.write(1, "a");
  cluster.settle_heartbeats(2, 1);
  cluster.cut(2);
  cluster.write(1, "b");
  cluster.settle_heartbeats(1, 1);
  cluster.heal();
  cluster.crash(1);
  cluster.crash(3);
  cluster.disk(3) = {};
  cluster.restart(3);
  cluster.restart(2);  // what it knows of the others is on its disk

  cluster.pass(4 * kElectionTicksMax);

  CPPUNIT_ASSERT(cluster.role(2) != Role::kLeader);
  expect_part("according to node 2", cluster.stop_reason(3));
  expect_part("its log ends at entry 0", cluster.stop_reason(3));
}

// Node 3 has acknowledged its entries only to node 1, so node 2 knows of them
// only from node 1's heartbeats.
TEST(next_leader_stops_a_member_that_has_lost_its_disk) {
  GuardedCluster cluster({.founders = 3});
  cluster.write(1, "x");
  cluster.settle_heartbeats(1, 1);
  cluster.crash(3);
  cluster.restart(1);
  cluster.lead(2);

  cluster.disk(3) = {};
  cluster.restart(3);
  cluster.settle_heartbeats(1, 2);

  expect_part("it had stored entry 2", cluster.stop_reason(3));
}

// The candidate once stored entry 5. If its log now ends at entry 4, it gets no
// vote, although the voter's log is even shorter.
TEST(member_that_has_lost_data_gets_no_vote) {
  for (const Index last_index : {Index{4}, Index{5}}) {
    GuardedNode node = node_that_knows({{3, 5}}, {1, 3});
    node.receive({.from = 3,
                  .to = kSelf,
                  .message = favored({.term = kTerm + 1,
                                      .candidate_id = 3,
                                      .last_log_index = last_index,
                                      .last_log_term = 3})});

    const Message answer = messages_of(next_output(node)).front().message;

    CPPUNIT_ASSERT_EQUAL(last_index == 5,
                         std::get<RequestVoteResult>(answer).vote_granted);
  }
}

// The message says that node 3 once stored 1,000 entries. But its term is so
// far ahead that it counts as damaged, so node 3 does not stop.
TEST(damaged_message_does_not_tell_what_a_node_has_lost) {
  GuardedCluster cluster({.founders = 3});

  cluster.deliver(
      {.from = 1,
       .to = 3,
       .message = AppendEntries{.term = Term{1} << 33, .leader_id = 1},
       .guard = {.acked_index = 1000}});

  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.stop_reason(3));
}

// Two of three nodes come back with old disks, and elect a leader that lacks
// this node's entries 3 and 4. The node refuses that leader only if it knows
// that entry 3 is committed.
TEST(node_does_not_follow_a_leader_without_a_committed_entry_5_4) {
  for (const Index committed : {Index{3}, Index{2}}) {
    GuardedNode node = node_that_knows({{kSelf, committed}}, {1, 1, 2, 2});
    const bool must_refuse = committed == 3;

    const GuardedStep done =
        guarded_step(node, append(2, 1, {kTerm, kTerm, kTerm}));

    CPPUNIT_ASSERT_EQUAL(!must_refuse, done.result.success);
    CPPUNIT_ASSERT_EQUAL(Index{must_refuse ? 4u : 5u}, node.log().last_index());
    CPPUNIT_ASSERT_EQUAL(must_refuse, done.output.objection.has_value());
    if (!must_refuse) continue;
    // The node also rejects that leader's heartbeats, although they match its
    // log.
    CPPUNIT_ASSERT(!guarded_step(node, append(2, 1)).result.success);
    CPPUNIT_ASSERT_EQUAL(NodeId{kNoNode}, node.leader());
    expect_part("Lose a majority", done.output.objection->reason);
    CPPUNIT_ASSERT(!done.output.objection->must_stop);
  }
}

// The node's log is long enough again, because it has followed a leader that
// lost data too. It stops if a candidate shows that the committed entry 2 has
// another term than its own entry 2.
TEST(member_whose_log_has_grown_since_it_lost_data_stops) {
  for (const Term common_term : {Term{1}, Term{2}}) {
    GuardedNode node = node_that_knows({}, {1, 2, 3});

    node.receive(
        {.from = 3,
         .to = kSelf,
         .message =
             RequestVote{.term = kTerm, .candidate_id = 3, .pre_vote = true},
         .guard = {
             .acked_index = 2, .common_index = 2, .common_term = common_term}});

    const auto objection = next_output(node).objection;
    CPPUNIT_ASSERT_EQUAL(common_term == 1, objection && objection->must_stop);
  }
}

// Until node 3 responds, nodes 1 and 2 can't know whether the cluster is new,
// or whether they have lost their disks.
TEST(member_that_has_never_answered_may_have_the_data) {
  GuardedCluster cluster({.founders = 3, .leader = kNoNode});
  cluster.crash(3);
  cluster.lead(1);
  cluster.settle_heartbeats(2, 1);
  CPPUNIT_ASSERT_EQUAL(NodeId{3}, cluster.node(2).unheard_member());

  cluster.restart(3);
  cluster.settle_heartbeats(3, 1);

  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT_EQUAL(NodeId{kNoNode}, cluster.node(id).unheard_member());
  }
}

TEST(each_member_that_has_never_answered_is_known) {
  GuardedCluster cluster({.founders = 5, .leader = kNoNode});
  cluster.crash(4);
  cluster.crash(5);
  cluster.lead(1);
  cluster.settle_heartbeats(2, 1);

  for (NodeId id = 1; id <= 5; ++id) {
    CPPUNIT_ASSERT_EQUAL(id <= 3, cluster.node(1).has_heard(id));
  }
}

// Node 3 has stored entry 2, which is not committed. A later leader may delete
// that entry, and then node 3 must not seem to have lost data.
TEST(only_what_is_committed_counts_as_stored) {
  GuardedCluster cluster({.founders = 5});
  for (const NodeId other : {2u, 4u, 5u}) cluster.cut_link(1, other);
  cluster.propose_at(1, "x");
  cluster.settle();
  cluster.tick_to_heartbeat(1);

  const GuardFields said = cluster.take(1, 3).guard;

  CPPUNIT_ASSERT_EQUAL(Index{2}, said.acked_index);
  CPPUNIT_ASSERT_EQUAL(Index{1}, said.stored.at(3));
}

// The leader of another cluster wants to add node 3, which is already a member
// of this one.
TEST(mistyped_address_harms_no_other_cluster) {
  GuardedCluster cluster({.founders = 3});
  cluster.write(1, "x");
  const Term term = cluster.term(3);

  cluster.deliver({.from = 4,
                   .to = 3,
                   .message = AppendEntries{.term = term + 5, .leader_id = 4},
                   .origin = {.number = 1000, .is_final = true},
                   .guard = {.stored = {{4, 1}}}});
  cluster.drop_all();

  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.stop_reason(3));
  CPPUNIT_ASSERT_EQUAL(term, cluster.term(3));
}

// The leader has forgotten its term and its entries, and has won the same term
// again. Its new entry has the index and the term of the old one.
TEST(node_does_not_follow_a_leader_that_repeats_its_term_5_3) {
  GuardedNode node = node_that_knows({}, {1, kTerm});
  AppendEntries again = append(1, 1, {kTerm}, 2);
  again.entries.front().command = "another one";

  const GuardedStep done = guarded_step(node, again);

  CPPUNIT_ASSERT(!done.result.success);
  CPPUNIT_ASSERT(node.log().at(2) == entry_of(2, kTerm));
  CPPUNIT_ASSERT_EQUAL(Index{0}, node.commit_index());
  expect_part("another entry 2", done.output.objection.value().reason);
}

// A majority with old disks has elected node 1. Node 2 has all the data, but
// sees no conflict, because the leader has only sent what its snapshot covers.
TEST(leader_stops_if_a_member_has_committed_more_than_its_log_5_4) {
  for (const Index more : {Index{0}, Index{1}}) {
    GuardedCluster cluster({.founders = 3});
    const Index committed = cluster.node(1).log().last_index() + more;

    cluster.deliver({.from = 2,
                     .to = 1,
                     .message = AppendEntriesResult{
                         .term = cluster.term(1), .commit_index = committed}});

    CPPUNIT_ASSERT_EQUAL(more == 1,
                         cluster.stop_reason(1).contains("has lost data"));
  }
}

// Node 2 responds to a leader that it has outrun. Node 4 is at a mistyped
// address, and belongs to a copy of the whole cluster.
TEST(later_term_or_a_stranger_does_not_tell_what_a_leader_has_lost) {
  for (const NodeId from : {NodeId{2}, NodeId{4}}) {
    GuardedCluster cluster({.founders = 3});
    const Term term = cluster.term(1) + (from == 2 ? 1 : 0);

    cluster.deliver(
        {.from = from,
         .to = 1,
         .message = AppendEntriesResult{.term = term, .commit_index = 1000}});

    CPPUNIT_ASSERT_EQUAL(std::string(), cluster.stop_reason(1));
  }
}

}  // namespace raft::lost_data_test
