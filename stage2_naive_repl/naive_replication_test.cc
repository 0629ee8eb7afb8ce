// Replication without a log, on three nodes whose messages the test delivers.
// It works as long as nothing fails. The last three tests show why it is
// unsafe.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/raft_node.h"
#include "tests/support/equal.h"
#include "tests/support/print_message.h"
#include "tests/support/test.h"

namespace raft::naive_replication_test {

using Commands = std::vector<std::string>;

// Three nodes, of which node 1 leads. Each test gets a new Fixture, and uses
// its members as its own.
struct Fixture : Test {
  void setUp() override {
    for (const NodeId id : {1U, 2U, 3U}) restart(id);
  }

  // A node has no disk, so it starts empty.
  void restart(NodeId id) {
    nodes.erase(id);
    nodes.emplace(id, RaftOptions{.id = id, .members = {1, 2, 3}, .leader = 1});
    applied[id].clear();
  }

  void write(const std::string& command) {
    CPPUNIT_ASSERT(nodes.at(1).propose(command).has_value());
    exchange_messages();
  }

  // Runs the nodes and delivers their messages, but lets no time pass. The
  // rounds are counted, so that a mistake in the core can't hang a test.
  void exchange_messages() {
    for (int round = 0; round < 50; ++round) {
      for (auto& [id, node] : nodes) process_output(id, node);
    }
  }

  // Does what a server does with its node's Output.
  void process_output(NodeId id, RaftNode& node) {
    const Output output = node.take_output();
    for (const Entry& entry : output.committed) {
      applied[id].push_back(entry.command);
    }
    for (const Envelope& message : output.messages) deliver(message);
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

TEST(a_write_reaches_all_nodes) {
  write("a");

  for (const NodeId id : {1U, 2U, 3U}) ASSERT_EQUAL(Commands{"a"}, applied[id]);
}

TEST(a_follower_takes_no_write) {
  ASSERT_EQUAL(std::nullopt, nodes.at(2).propose("a"));
}

TEST(a_majority_is_enough_for_the_leader) {
  cut_off = {3};

  write("a");

  ASSERT_EQUAL(Commands{"a"}, applied[1]);
}

TEST(without_a_majority_the_leader_applies_nothing) {
  cut_off = {2, 3};

  write("a");

  ASSERT_EQUAL(Commands{}, applied[1]);
}

// Still wrong: the leader sends each write once, and the follower sees no gap.
TEST(one_lost_message_makes_two_replicas_differ_forever) {
  cut_off = {3};
  write("a");

  cut_off = {};
  write("b");

  ASSERT_EQUAL(Commands{"a", "b"}, applied[1]);
  ASSERT_EQUAL(Commands{"b"}, applied[3]);
}

// Still wrong: a follower applies a write before it is committed.
TEST(a_write_that_has_failed_is_visible_at_a_follower) {
  nodes.at(1).propose("a");
  process_output(1, nodes.at(1));  // The requests arrive,

  cut_off = {1};  // but the responses don't.
  exchange_messages();

  ASSERT_EQUAL(Commands{}, applied[1]);
  ASSERT_EQUAL(Commands{"a"}, applied[2]);
}

// Still wrong: nobody sends a restarted node the writes that it has lost.
TEST(a_restarted_follower_never_gets_an_acknowledged_write_again) {
  write("a");

  restart(2);
  write("b");

  ASSERT_EQUAL(Commands{"b"}, applied[2]);
}

}  // namespace raft::naive_replication_test
