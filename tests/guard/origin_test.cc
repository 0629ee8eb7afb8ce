// A node with the data of another cluster of the same name can't take part, but
// a node that only seems to have such data can. The random number that a
// cluster's first leader picks tells the clusters apart.
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "tests/guard/guarded_cluster.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::origin_test {

constexpr Origin kOwn = {.number = 17};
constexpr Origin kOther = {.number = 18};
constexpr Origin kOwnForEver = {.number = 17, .is_final = true};
constexpr Origin kOtherForEver = {.number = 18, .is_final = true};
constexpr Origin kRestored = {.backup = 5};

constexpr EntryId kBackupEnd = {.index = 3, .term = 2};

// Node 2 of three, whose log has two entries.
GuardedNode node_with(Origin origin) {
  return guarded_node_on({.hard_state = {.current_term = kTerm},
                          .entries = entries_of(1, {1, 3}),
                          .memory = {.origin = origin}});
}

// The leader counts node 2 among its members.
Letter from_leader(Origin origin, AppendEntries args = append(2, 3)) {
  return {.from = kLeader,
          .to = kSelf,
          .message = std::move(args),
          .origin = origin,
          .guard = {.stored = {{kSelf, 0}}}};
}

Letter from_candidate(Origin origin) {
  return {.from = 3,
          .to = kSelf,
          .message = favored({.term = kTerm + 1,
                              .candidate_id = 3,
                              .last_log_index = 9,
                              .last_log_term = 3}),
          .origin = origin};
}

std::vector<Message> one_of_each_kind() {
  const auto make = []<std::size_t... kinds>(std::index_sequence<kinds...>) {
    return std::vector{Message(std::in_place_index<kinds>)...};
  };
  return make(std::make_index_sequence<std::variant_size_v<Message>>());
}

// Some requests name their sender, as their envelope does.
void set_sender(Message& message, NodeId id) {
  if (auto* args = std::get_if<AppendEntries>(&message)) args->leader_id = id;
  if (auto* args = std::get_if<InstallSnapshot>(&message)) args->leader_id = id;
  if (auto* args = std::get_if<RequestVote>(&message)) args->candidate_id = id;
}

bool grants(GuardedNode node, const Letter& request) {
  node.receive(request);
  const auto answers = messages_of(next_output(node));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, answers.size());
  return std::get<RequestVoteResult>(answers.front().message).vote_granted;
}

const Origin& origin(GuardedCluster& cluster, NodeId id) {
  return cluster.disk(id).memory.origin;
}

// Three nodes that are started for the first time, one after the other.
class NewCluster : public GuardedCluster {
 public:
  NewCluster() : GuardedCluster({.leader = kNoNode}) {
    for (NodeId id = 1; id <= 3; ++id) crash(id);
  }

  void start_with(NodeId id, std::uint32_t backup) {
    restore(id, backup, kBackupEnd, "a b");
    restart(id);
  }

  // Elects node `id`, and delivers two of its heartbeats to all running nodes.
  void lead(NodeId id, const std::set<NodeId>& voters) {
    elect(id, voters);
    settle_heartbeats(2, id);
  }
};

// Node 1 has the longest log. With a vote of node 3, it would delete a write
// that nodes 2 and 3 have acknowledged.
TEST(restore_that_reaches_one_node_of_three_costs_no_write) {
  NewCluster cluster;
  cluster.restart(2);
  cluster.restart(3);
  cluster.elect(2, {3});
  cluster.write(2, "x");
  cluster.start_with(1, 5);

  cluster.campaign_in_new_term(1, {2, 3});
  cluster.settle();
  CPPUNIT_ASSERT(cluster.role(1) == Role::kCandidate);
  cluster.settle_heartbeats(1, 2);

  CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(2));
  expect_part("its log began with backup 5,", cluster.stop_reason(1));
  expect_part("node 2 began empty, as cluster", cluster.stop_reason(1));
}

TEST(restored_node_gives_empty_ones_its_data) {
  NewCluster cluster;
  cluster.start_with(1, 5);
  cluster.restart(2);
  cluster.restart(3);

  cluster.lead(1, {2, 3});

  CPPUNIT_ASSERT_EQUAL(std::string("a b"), cluster.state(2));
  CPPUNIT_ASSERT_EQUAL(std::string("a b"), cluster.state(3));
}

// The same backup is restored twice. Node 3 keeps its log from the first time,
// whose entries have the same indexes and terms, but another command.
TEST(node_of_the_first_restoration_is_no_member_of_the_second) {
  NewCluster cluster;
  for (NodeId id = 1; id <= 3; ++id) cluster.start_with(id, 5);
  cluster.lead(1, {2, 3});
  cluster.write(1, "first");
  for (NodeId id = 1; id <= 3; ++id) cluster.crash(id);

  cluster.start_with(1, 5);
  cluster.start_with(2, 5);
  cluster.lead(1, {2});
  cluster.write(1, "second");
  cluster.restart(3);
  cluster.settle_heartbeats(1, 1);

  CPPUNIT_ASSERT_EQUAL(std::string("a b second"), cluster.state(1));
  expect_part("began with backup 5, as cluster", cluster.stop_reason(3));
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.stop_reason(2));
}

TEST(two_backups_that_end_at_the_same_entry_are_two_clusters) {
  NewCluster cluster;
  cluster.start_with(1, 5);
  cluster.start_with(2, 5);
  cluster.start_with(3, 6);

  cluster.lead(1, {2});

  expect_part("its log began with backup 6,", cluster.stop_reason(3));
  expect_part("node 1 began with backup 5,", cluster.stop_reason(3));
}

// Until an entry is committed, each first leader picks its own cluster number.
// So a voter refuses another number only if its own is final.
TEST(vote_is_for_a_node_of_the_same_cluster) {
  for (const Origin& own : {kOwn, kOwnForEver}) {
    CPPUNIT_ASSERT(grants(node_with(own), from_candidate(kOwn)));
    CPPUNIT_ASSERT(!grants(node_with(own), from_candidate(kRestored)));
    for (const Origin& other : {kOther, kOtherForEver}) {
      CPPUNIT_ASSERT_EQUAL(!own.is_final,
                           grants(node_with(own), from_candidate(other)));
    }
  }
}

// Nodes 1 and 2 have led before any other node had an entry. So each has picked
// its own cluster number.
TEST(first_leaders_that_have_failed_elect_one_of_them_5_2) {
  NewCluster cluster;
  cluster.restart(3);
  for (const NodeId id : {NodeId{1}, NodeId{2}}) {
    cluster.restart(id);
    cluster.elect(id, {3});
    cluster.crash(id);
    cluster.drop_all();
  }
  cluster.crash(3);
  cluster.restart(1);
  cluster.restart(2);

  cluster.lead(2, {1});
  cluster.write(2, "x");
  cluster.settle_heartbeats(1, 2);

  CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(1));
  CPPUNIT_ASSERT(origin(cluster, 1) == origin(cluster, 2));
}

// Node 3 crashes before its first entry reaches anybody. When it returns, the
// others have committed entries under another cluster number.
TEST(first_leader_that_has_failed_votes_for_a_later_one_5_4) {
  NewCluster cluster;
  for (NodeId id = 1; id <= 3; ++id) cluster.restart(id);
  cluster.elect(3, {2});
  cluster.crash(3);
  cluster.drop_all();
  cluster.lead(1, {2});
  cluster.write(1, "x");
  cluster.crash(1);

  cluster.restart(3);
  cluster.lead(2, {3});

  CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(3));
}

// Until the followers know that the cluster number is final, a node of another
// cluster could win their votes, and delete the first writes. So the leader
// tells them without waiting for a heartbeat.
TEST(followers_hear_at_once_that_the_number_is_for_ever) {
  NewCluster cluster;
  for (NodeId id = 1; id <= 3; ++id) cluster.restart(id);

  cluster.elect(1, {2, 3});
  cluster.settle();

  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT(origin(cluster, id).is_final);
  }
}

// Node 1 crashes before it commits anything, so it later adopts the cluster
// number of node 2.
TEST(of_two_first_leaders_the_later_one_counts) {
  NewCluster cluster;
  for (NodeId id = 1; id <= 3; ++id) cluster.restart(id);
  cluster.elect(1, {2});
  cluster.crash(1);
  cluster.drop_all();

  cluster.lead(2, {3});
  cluster.restart(1);
  cluster.settle_heartbeats(1, 2);
  cluster.crash(2);
  cluster.lead(1, {3});

  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.stop_reason(1));
  CPPUNIT_ASSERT_EQUAL(std::string(), cluster.stop_reason(3));
  CPPUNIT_ASSERT(origin(cluster, 1) == origin(cluster, 3));
}

TEST(late_message_of_a_failed_first_leader_does_no_harm) {
  GuardedNode node = node_with(kOwnForEver);

  node.receive(from_leader(kOther));
  const GuardedOutput output = next_output(node);

  CPPUNIT_ASSERT(output.objection.has_value());
  CPPUNIT_ASSERT(!output.objection->must_stop);
  expect_part("unless that node has only", output.objection->reason);
  CPPUNIT_ASSERT_EQUAL(NodeId{kNoNode}, node.leader());
  const Message none = AppendEntriesResult{};
  CPPUNIT_ASSERT(messages_of(output).front().message == none);
}

// A message whose term is far ahead counts as damaged. So the node neither
// adopts the term, nor objects that the message comes from another cluster.
TEST(message_whose_term_is_far_ahead_changes_nothing) {
  for (Message& message : one_of_each_kind()) {
    GuardedNode node = node_with(kOwnForEver);
    std::visit([](auto& any) { any.term = Term{1} << 33; }, message);
    set_sender(message, kLeader);

    node.receive({.from = kLeader,
                  .to = kSelf,
                  .message = message,
                  .origin = kOtherForEver});
    const GuardedOutput output = node.take_output();

    CPPUNIT_ASSERT(output.objection == std::nullopt);
    CPPUNIT_ASSERT(output.write == std::nullopt);
    CPPUNIT_ASSERT_EQUAL(kTerm, node.current_term());
    CPPUNIT_ASSERT_EQUAL(NodeId{kNoNode}, node.leader());
  }
}

// A node that refuses a candidate with another cluster number does not advise
// replacing its own data, because the wrong data may well be the candidate's.
TEST(healthy_node_does_not_advise_to_delete_its_data) {
  GuardedNode node = node_with(kOwnForEver);

  node.receive(from_candidate(kOther));
  const std::string reason = next_output(node).objection.value().reason;

  expect_part("node 2 has the data of another cluster than node 3", reason);
  CPPUNIT_ASSERT(!reason.contains("Start this node"));
}

// A node adopts the later term of a first leader that failed before it
// committed anything. Otherwise that former leader would reject each leader of
// the other nodes.
TEST(later_term_of_a_failed_first_leader_is_adopted_5_1) {
  GuardedNode node = node_with(kOwnForEver);
  const Term later = node.current_term() + 1;

  node.receive({.from = kLeader,
                .to = kSelf,
                .message = AppendEntriesResult{.term = later},
                .origin = kOther});

  CPPUNIT_ASSERT_EQUAL(later, node.current_term());
}

// A failed first leader (kOther) gets no vote, but this node may need its vote.
// It would refuse a request of an earlier term, so this node adopts its term,
// as long as this node knows no leader.
TEST(term_of_a_candidate_counts_if_it_may_vote_for_this_node_5_1) {
  for (const Origin& other : {kOther, kOtherForEver, kRestored}) {
    GuardedNode node = node_with(kOwnForEver);

    node.receive(from_candidate(other));

    const Term term = other == kOther ? kTerm + 1 : kTerm;
    CPPUNIT_ASSERT_EQUAL(term, node.current_term());
    CPPUNIT_ASSERT_EQUAL(NodeId{kNoNode}, node.voted_for());
  }
}

TEST(candidate_of_another_origin_deposes_no_leader) {
  GuardedNode node = node_with(kOwnForEver);
  node.receive(from_leader(kOwnForEver));

  node.receive(from_candidate(kOther));

  CPPUNIT_ASSERT_EQUAL(kLeader, node.leader());
}

// A node that must stop drops even a vote that it has just granted, because
// with the wrong data it might elect a candidate that lacks committed entries.
TEST(node_that_must_stop_says_nothing_else) {
  GuardedNode node = node_with(kOwnForEver);

  node.receive(from_candidate(kOwnForEver));
  node.receive(from_leader(kOtherForEver));
  node.receive(from_leader(kOther));
  const GuardedOutput output = node.take_output();

  CPPUNIT_ASSERT(output.objection->must_stop);
  CPPUNIT_ASSERT(messages_of(output).empty());
}

TEST(older_program_has_no_number_and_takes_part) {
  for (const auto& [own, other] :
       {std::pair(kOwnForEver, Origin()), std::pair(Origin(), kOwnForEver)}) {
    CPPUNIT_ASSERT(grants(node_with(own), from_candidate(other)));
    GuardedNode follower = node_with(own);
    follower.receive(from_leader(other));
    CPPUNIT_ASSERT_EQUAL(kLeader, follower.leader());
    CPPUNIT_ASSERT(next_output(follower).objection == std::nullopt);
  }
}

// A cluster whose log an older version began gets no cluster number. Otherwise,
// while older and newer versions lead in turn, two leaders could pick different
// numbers for it.
TEST(cluster_of_an_older_program_gets_no_number) {
  NewCluster cluster;
  for (NodeId id = 1; id <= 3; ++id) {
    cluster.disk(id) = {.hard_state = {.current_term = 2},
                        .entries = entries_of(1, {1, 1})};
    cluster.restart(id);
  }

  cluster.elect(1, {2, 3});
  cluster.settle_heartbeats(1, 1);
  cluster.write(1, "x");

  for (NodeId id = 1; id <= 3; ++id) {
    CPPUNIT_ASSERT(origin(cluster, id) == Origin());
  }
}

TEST(first_start_may_be_hours_later) {
  NewCluster cluster;
  cluster.restart(1);
  cluster.restart(2);
  cluster.lead(1, {2});
  cluster.write(1, "x");
  cluster.crash(1);

  cluster.restart(3);
  cluster.lead(2, {3});

  CPPUNIT_ASSERT_EQUAL(std::string("x"), cluster.state(3));
}

}  // namespace raft::origin_test
