// Hunt 3: reordering.
//
// Four buggy implementations work as long as each message arrives once, and in
// order. A real network promises neither (§2). Take a message, let the cluster
// go on, and deliver it late, or twice. Two bugs are in elections, two in
// replication.
//
// The header hunt.h lists all that a test can call. cluster.show() prints the
// nodes and their messages.
#include "learn/hunts/hunt.h"

namespace raft::hunt {

TEST(one_vote_besides_its_own_elects_one_of_three) {
  Cluster cluster(3);
  cluster.time_out(1);  // node 1 asks nodes 2 and 3 for their votes
  cluster.deliver(cluster.take(1, 2));
  const Packet vote = cluster.take(2, 1);

  cluster.deliver(vote);

  CPPUNIT_ASSERT(cluster.state(1).role == Role::kLeader);
}

TEST(the_leader_learns_what_a_follower_has) {
  Cluster cluster(3);
  cluster.elect(1, {2});  // all logs begin with one entry, so its no-op is 2
  cluster.settle();  // delivers all messages

  cluster.propose(1);
  cluster.call(1, 2);  // delivers 1's requests to 2, and the responses

  CPPUNIT_ASSERT(cluster.state(1).match_index[2] == 3);
}

// solution
TEST(a_vote_of_the_term_before_does_not_count) {
  Cluster cluster(3);
  cluster.time_out(1);
  cluster.deliver(cluster.take(1, 2));
  const Packet vote = cluster.take(2, 1);
  cluster.time_out(1);

  cluster.deliver(vote);

  CPPUNIT_ASSERT(cluster.state(1).role == Role::kCandidate);
}

TEST(a_vote_that_arrives_twice_counts_once) {
  Cluster cluster(5);
  cluster.time_out(1);
  cluster.deliver(cluster.take(1, 2));
  const Packet vote = cluster.take(2, 1);

  cluster.deliver(vote);
  cluster.deliver(vote);

  CPPUNIT_ASSERT(cluster.state(1).role == Role::kCandidate);
}

TEST(old_messages_take_nothing_back) {
  Cluster cluster(3);
  cluster.elect(1, {2});
  const Packet request = cluster.take(1, 2);
  cluster.deliver(request);
  const Packet response = cluster.take(2, 1);
  cluster.deliver(response);
  cluster.propose(1);
  cluster.settle();

  const Index match_index = cluster.state(1).match_index[2];
  cluster.deliver(response);
  CPPUNIT_ASSERT(cluster.state(1).match_index[2] >= match_index);

  const Index commit_index = cluster.state(2).commit_index;
  cluster.deliver(request);
  CPPUNIT_ASSERT(cluster.state(2).commit_index >= commit_index);
}

// end
}  // namespace raft::hunt
