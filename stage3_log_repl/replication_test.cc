// Log replication with a fixed leader (§5.3), on three nodes whose messages,
// disks and clocks the test controls.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/raft_node.h"
#include "tests/support/equal.h"
#include "tests/support/print_message.h"
#include "tests/support/test.h"

namespace raft::replication_test {

using Commands = std::vector<std::string>;

// Three nodes, of which node 1 leads. Each test gets a new Fixture, and uses
// its members as its own.
struct Fixture : Test {
  void setUp() override {
    for (const NodeId id : {1U, 2U, 3U}) restart(id);
  }

  // The node loses all but its disk.
  void restart(NodeId id) {
    const RaftOptions options{.id = id, .members = {1, 2, 3}, .leader = 1};
    nodes.erase(id);
    nodes.try_emplace(id, options, disks[id]);
    applied[id].clear();
  }

  void write(const std::string& command) {
    CPPUNIT_ASSERT(nodes.at(1).propose(command).has_value());
    exchange_messages();
  }

  // Time passes on the leader, until it sends AppendEntries again.
  void heartbeat() {
    for (int i = 0; i < RaftOptions().heartbeat_ticks; ++i) nodes.at(1).tick();
    exchange_messages();
  }

  // Runs the nodes and delivers their messages, but lets no time pass. The
  // rounds are counted, so that a mistake in the core can't hang a test.
  void exchange_messages() {
    for (int round = 0; round < 50; ++round) {
      for (auto& [id, node] : nodes) process_output(id, node);
    }
  }

  // Does what a server does with its node's Output: store, send, apply.
  void process_output(NodeId id, RaftNode& node) {
    const Output output = node.take_output();
    if (output.write) {
      store(disks[id], output.write->entries);
      node.written();
      for (const Envelope& message : output.write->messages) deliver(message);
    }
    for (const Entry& entry : output.committed) {
      applied[id].push_back(entry.command);
    }
  }

  static void store(RaftLog& disk, const std::vector<Entry>& entries) {
    for (const Entry& entry : entries) {
      if (entry.index <= disk.last_index()) disk.truncate_from(entry.index);
      disk.append(entry);
    }
  }

  void deliver(const Envelope& message) {
    if (cut_off.contains(message.from) || cut_off.contains(message.to)) return;
    print_message_if_asked(message);  // by --test_env=PRINT_MESSAGES=1
    nodes.at(message.to).receive(message);
  }

  std::map<NodeId, RaftNode> nodes;
  std::map<NodeId, RaftLog> disks;
  std::map<NodeId, Commands> applied;  // each node's state machine
  std::set<NodeId> cut_off;  // Messages to and from these nodes are lost.
};

TEST(an_entry_is_committed_once_a_majority_has_stored_it_5_3) {
  cut_off = {3};

  write("a");

  ASSERT_EQUAL(Commands{"a"}, applied[1]);
}

TEST(without_a_majority_an_entry_is_stored_but_not_applied_5_3) {
  cut_off = {2, 3};

  write("a");

  ASSERT_EQUAL(1U, disks[1].last_index());
  ASSERT_EQUAL(Commands{}, applied[1]);
}

// The next AppendEntries tells it the leader's commit index.
TEST(a_follower_applies_an_entry_only_when_it_hears_of_the_commit_5_3) {
  write("a");
  ASSERT_EQUAL(Commands{}, applied[2]);

  heartbeat();

  ASSERT_EQUAL(Commands{"a"}, applied[2]);
}

TEST(the_leader_repairs_the_log_of_a_follower_that_missed_entries_5_3) {
  cut_off = {3};
  write("a");
  write("b");

  cut_off = {};
  heartbeat();

  ASSERT_EQUAL(Commands{"a", "b"}, applied[3]);
}

TEST(an_acknowledged_write_survives_a_restart_of_all_nodes) {
  write("a");

  for (const NodeId id : {1U, 2U, 3U}) restart(id);
  exchange_messages();

  ASSERT_EQUAL(Commands{"a"}, applied[1]);
}

// Still wrong: to a core, a retry is a new command. That stays so; stage 4's
// store recognizes it (§8).
TEST(a_retried_command_is_applied_twice) {
  write("pay the salaries");

  write("pay the salaries");  // The client has missed the first response.

  ASSERT_EQUAL(Commands{"pay the salaries", "pay the salaries"}, applied[1]);
}

// Still wrong: nodes 2 and 3 are a majority, but neither ever takes over.
TEST(without_the_leader_nobody_takes_a_write) {
  cut_off = {1};

  for (int i = 0; i < 1000; ++i) nodes.at(2).tick();
  exchange_messages();

  ASSERT_EQUAL(std::nullopt, nodes.at(2).propose("a"));
}

}  // namespace raft::replication_test
