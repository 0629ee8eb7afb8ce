// Membership changes by joint consensus (§6), and what keeps a leader in office
// meanwhile. The test controls the nodes' messages and clocks.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/raft_node.h"
#include "tests/support/equal.h"
#include "tests/support/print_message.h"
#include "tests/support/test.h"

namespace raft::membership_test {

using Commands = std::vector<std::string>;
using Ids = std::vector<NodeId>;

// No message here crosses a network, so the addresses are only names.
std::vector<NodeAddress> members(const Ids& ids) {
  std::vector<NodeAddress> members;
  for (const NodeId id : ids) {
    const std::string host = "node" + std::to_string(id);
    members.push_back({.id = id, .client = host + ":1", .peer = host + ":2"});
  }
  return members;
}

// Nodes 1 to 3 are the members, and node 1 leads. Nodes 4 and 5 are empty, and
// wait to be added. Each test gets a new Fixture, and uses its members as its
// own.
struct Fixture : Test {
  void setUp() override {
    const PersistentState founder{
        .log = RaftLog({}, {.members = members({1, 2, 3})})};
    for (const NodeId id : {1U, 2U, 3U})
      nodes.try_emplace(id, RaftOptions{.id = id, .seed = id}, founder);
    for (const NodeId id : {4U, 5U})
      nodes.try_emplace(id, RaftOptions{.id = id, .seed = id});
    hold_election(1);
  }

  // Asks node 1 for the change, and gives it a few heartbeats.
  void change_members(const Ids& ids) {
    CPPUNIT_ASSERT(nodes.at(1).change_members(members(ids)));
    for (int i = 0; i < 3; ++i) heartbeat(1);
  }

  // The same, but only until node 1 has appended the joint configuration. It
  // runs last in each round, so it has no response to that entry yet.
  void begin_joint_phase(const Ids& ids) {
    CPPUNIT_ASSERT(nodes.at(1).change_members(members(ids)));
    for (int i = 0; i < 50 && !configuration(1).is_joint(); ++i) {
      for (const NodeId id : {2U, 3U, 4U, 5U}) process_output(id, nodes.at(id));
      process_output(1, nodes.at(1));
    }
    CPPUNIT_ASSERT(configuration(1).is_joint());
  }

  // The latest one in the node's log.
  const Configuration& configuration(NodeId id) const {
    return nodes.at(id).log().configuration();
  }

  // Time passes only on this node, until its election timeout ends.
  void hold_election(NodeId candidate) {
    RaftNode& node = nodes.at(candidate);
    const int ticks = node.idle_ticks() + 1;
    for (int i = 0; i < ticks; ++i) node.tick();
    exchange_messages();
  }

  void write(NodeId leader, const std::string& command) {
    ASSERT_EQUAL(Role::kLeader, nodes.at(leader).role());
    nodes.at(leader).propose(command);
    exchange_messages();
  }

  // Time passes on the leader, until it sends AppendEntries again.
  void heartbeat(NodeId leader) {
    const int ticks = RaftOptions().heartbeat_ticks;
    for (int i = 0; i < ticks; ++i) nodes.at(leader).tick();
    exchange_messages();
  }

  // Runs the nodes and delivers their messages, but lets no time pass. The
  // rounds are counted, so that a mistake in the core can't hang a test.
  void exchange_messages() {
    for (int round = 0; round < 50; ++round) {
      for (auto& [id, node] : nodes) process_output(id, node);
    }
  }

  // Does what a server does with its node's Output. No node restarts here, so
  // nothing is stored.
  void process_output(NodeId id, RaftNode& node) {
    const Output output = node.take_output();
    for (const Envelope& message : output.messages) deliver(message);
    if (output.write) {
      node.written();
      for (const Envelope& message : output.write->messages) deliver(message);
    }
    for (const Entry& entry : output.committed) {
      if (entry.type == EntryType::kCommand)
        applied[id].push_back(entry.command);
    }
  }

  void deliver(const Envelope& message) {
    if (cut_off.contains(message.from) || cut_off.contains(message.to)) return;
    print_message_if_asked(message);  // by --test_env=PRINT_MESSAGES=1
    nodes.at(message.to).receive(message);
  }

  std::map<NodeId, RaftNode> nodes;
  std::map<NodeId, Commands> applied;  // each node's state machine
  std::set<NodeId> cut_off;  // Messages to and from these nodes are lost.
};

TEST(a_new_member_gets_the_whole_log_6) {
  write(1, "a");

  change_members({1, 2, 3, 4});

  ASSERT_EQUAL(Ids{1, 2, 3, 4}, ids_of(configuration(4).members));
  ASSERT_EQUAL(Commands{"a"}, applied[4]);
}

TEST(a_cluster_that_has_replaced_a_dead_machine_survives_the_next_death_6) {
  cut_off = {3};
  change_members({1, 2, 4});

  cut_off = {2, 3};
  write(1, "a");

  ASSERT_EQUAL(Commands{"a"}, applied[1]);
}

// Nodes 4 and 5 must catch up before they count, so dead ones do no harm.
TEST(new_members_that_do_not_respond_block_no_write_6) {
  cut_off = {4, 5};
  change_members({1, 4, 5});

  write(1, "a");

  ASSERT_EQUAL(Ids{1, 2, 3}, ids_of(configuration(1).members));
  ASSERT_EQUAL(Commands{"a"}, applied[1]);
}

TEST(a_joint_configuration_needs_a_majority_of_the_new_members_6) {
  begin_joint_phase({1, 4, 5});

  cut_off = {4, 5};  // All old members still respond.
  write(1, "a");
  ASSERT_EQUAL(Commands{}, applied[1]);

  cut_off = {};
  heartbeat(1);
  ASSERT_EQUAL(Commands{"a"}, applied[1]);
}

TEST(a_joint_configuration_needs_a_majority_of_the_old_members_6) {
  begin_joint_phase({1, 4, 5});

  cut_off = {2, 3};  // All new members still respond.
  write(1, "a");
  ASSERT_EQUAL(Commands{}, applied[1]);

  cut_off = {};
  heartbeat(1);
  ASSERT_EQUAL(Commands{"a"}, applied[1]);
}

TEST(a_leader_that_removes_itself_hands_over_to_a_member_6) {
  change_members({2, 3});

  ASSERT_EQUAL(Role::kFollower, nodes.at(1).role());
  ASSERT_EQUAL(Role::kLeader, nodes.at(nodes.at(3).leader()).role());
}

// PreVote: a node raises its term only if a majority would vote for it.
TEST(a_node_that_returns_does_not_depose_the_leader_diss_9_6) {
  cut_off = {3};
  hold_election(3);

  cut_off = {};
  heartbeat(1);

  ASSERT_EQUAL(Role::kLeader, nodes.at(1).role());
  ASSERT_EQUAL(1U, nodes.at(3).current_term());
}

// CheckQuorum: its clients should look for another leader.
TEST(a_leader_without_a_majority_steps_down_diss_6_2) {
  cut_off = {2, 3};

  for (int i = 0; i < 8; ++i) heartbeat(1);  // longer than an election timeout

  ASSERT_EQUAL(kNoNode, nodes.at(1).leader());
}

// Still wrong, and Raft can't help it: the old members must agree to a change.
TEST(a_cluster_that_has_lost_its_majority_cannot_replace_it) {
  cut_off = {2, 3};

  change_members({1, 4, 5});
  write(1, "a");

  ASSERT_EQUAL(1U, nodes.at(1).commit_index());  // only the leader's no-op
  ASSERT_EQUAL(Commands{}, applied[1]);
}

}  // namespace raft::membership_test
