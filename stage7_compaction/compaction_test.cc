// Log compaction (§7), on three nodes whose messages and clocks the test
// controls. Their state machine is a text, to which each command is added.
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "raft/raft_node.h"
#include "tests/support/equal.h"
#include "tests/support/print_message.h"
#include "tests/support/test.h"

namespace raft::compaction_test {

// Three nodes, of which node 1 leads. Its no-op is entry 1. Each test gets a
// new Fixture, and uses its members as its own.
struct Fixture : Test {
  void setUp() override {
    for (const NodeId id : {1U, 2U, 3U}) {
      // Usually a log keeps a megabyte of old entries, in case a follower needs
      // them.
      nodes.emplace(
          id, RaftOptions{.id = id, .members = {1, 2, 3}, .kept_bytes_min = 0});
    }
    hold_election(1);
  }

  // The log may keep `kept_bytes_max` of the replaced entries, for followers.
  void take_snapshot(NodeId id, std::size_t kept_bytes_max = 0) {
    snapshots[id] = states[id];
    nodes.at(id).compact(nodes.at(id).last_applied(), kept_bytes_max);
    exchange_messages();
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
  // only snapshots are stored.
  void process_output(NodeId id, RaftNode& node) {
    const Output output = node.take_output();
    for (const Envelope& message : output.messages) deliver(message);
    if (output.write) {
      if (output.write->chunk) snapshots[id] = output.write->chunk->data;
      node.written();
      for (const Envelope& message : output.write->messages) deliver(message);
    }
    for (const Entry& entry : output.committed) states[id] += entry.command;
    if (output.received_snapshot && node.install(*output.received_snapshot)) {
      states[id] = snapshots[id];
    }
  }

  void deliver(Envelope message) {
    if (cut_off.contains(message.from) || cut_off.contains(message.to)) return;
    // The core reads no file, so its server fills in the snapshot's bytes.
    if (auto* chunk = std::get_if<InstallSnapshot>(&message.message)) {
      chunk->data = snapshots[message.from];
      chunk->done = true;
    }
    print_message_if_asked(message);  // by --test_env=PRINT_MESSAGES=1
    nodes.at(message.to).receive(message);
  }

  std::map<NodeId, RaftNode> nodes;
  std::map<NodeId, std::string> states;  // each node's state machine
  std::map<NodeId, std::string> snapshots;  // each node's snapshot file
  std::set<NodeId> cut_off;  // Messages to and from these nodes are lost.
};

TEST(a_snapshot_replaces_the_applied_entries_7) {
  write(1, "a");
  write(1, "b");

  take_snapshot(1);

  ASSERT_EQUAL(3U, nodes.at(1).snapshot_index());
  ASSERT_EQUAL(4U, nodes.at(1).log().first_index());
}

TEST(an_entry_that_is_not_committed_stays_in_the_log_7) {
  write(1, "a");
  cut_off = {2, 3};
  write(1, "b");

  take_snapshot(1);

  ASSERT_EQUAL(3U, nodes.at(1).log().first_index());
  ASSERT_EQUAL("b", nodes.at(1).log().at(3).command);
}

// The consistency check needs the snapshot's last index and term, so it keeps
// them.
TEST(a_follower_takes_its_own_snapshot_and_still_accepts_entries_7) {
  write(1, "a");
  heartbeat(1);

  take_snapshot(2);
  write(1, "b");
  heartbeat(1);

  ASSERT_EQUAL(3U, nodes.at(2).log().first_index());
  ASSERT_EQUAL("ab", states[2]);
}

TEST(a_follower_that_needs_discarded_entries_gets_the_snapshot_fig_13) {
  cut_off = {3};
  write(1, "a");
  write(1, "b");
  take_snapshot(1);

  cut_off = {};
  heartbeat(1);
  heartbeat(1);

  ASSERT_EQUAL(3U, nodes.at(3).snapshot_index());
  ASSERT_EQUAL("ab", states[3]);
}

// A few entries are cheaper to send than a whole snapshot.
TEST(the_leader_keeps_some_entries_for_a_follower_that_is_behind) {
  cut_off = {3};
  write(1, "a");
  take_snapshot(1, /*kept_bytes_max=*/1000);

  cut_off = {};
  heartbeat(1);

  ASSERT_EQUAL(0U, nodes.at(3).snapshot_index());
  ASSERT_EQUAL("a", states[3]);
}

// Still wrong: this core has no function that could replace node 3 between the
// two deaths. Stage 8's suite has this test with a change_members() there.
TEST(two_machines_that_die_one_after_the_other_end_the_cluster) {
  cut_off = {3};
  write(1, "a");

  cut_off = {2, 3};
  write(1, "b");
  heartbeat(1);

  ASSERT_EQUAL("a", states[1]);
}

}  // namespace raft::compaction_test
