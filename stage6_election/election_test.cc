// Leader election (§5.2) and its safety (§5.4.1), on three nodes whose
// messages, disks and clocks the test controls.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/raft_node.h"
#include "tests/support/equal.h"
#include "tests/support/print_message.h"
#include "tests/support/test.h"

namespace raft::election_test {

using Commands = std::vector<std::string>;

// Three followers, and no leader yet. Each test gets a new Fixture, and uses
// its members as its own.
struct Fixture : Test {
  void setUp() override {
    for (const NodeId id : {1U, 2U, 3U}) restart(id);
  }

  // The node loses all but its disk.
  void restart(NodeId id) {
    const RaftOptions options{.id = id, .members = {1, 2, 3}};
    nodes.erase(id);
    nodes.try_emplace(id, options, disks[id]);
    applied[id].clear();
  }

  // Time passes only on this node, until its election timeout ends.
  void time_out(NodeId id) {
    RaftNode& node = nodes.at(id);
    const int ticks = node.idle_ticks() + 1;
    for (int i = 0; i < ticks; ++i) node.tick();
  }

  void hold_election(NodeId candidate) {
    time_out(candidate);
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

  // Does what a server does with its node's Output: send, store, apply.
  void process_output(NodeId id, RaftNode& node) {
    const Output output = node.take_output();
    for (const Envelope& message : output.messages) deliver(message);
    if (output.write) {
      store(disks[id], *output.write);
      node.written();
      for (const Envelope& message : output.write->messages) deliver(message);
    }
    for (const Entry& entry : output.committed) {
      if (entry.type == EntryType::kCommand)
        applied[id].push_back(entry.command);
    }
  }

  static void store(PersistentState& disk, const Write& write) {
    if (write.hard_state) disk.hard_state = *write.hard_state;
    for (const Entry& entry : write.entries) {
      if (entry.index <= disk.log.last_index())
        disk.log.truncate_from(entry.index);
      disk.log.append(entry);
    }
  }

  void deliver(const Envelope& message) {
    if (cut_off.contains(message.from) || cut_off.contains(message.to)) return;
    print_message_if_asked(message);  // by --test_env=PRINT_MESSAGES=1
    nodes.at(message.to).receive(message);
  }

  std::map<NodeId, RaftNode> nodes;
  std::map<NodeId, PersistentState> disks;
  std::map<NodeId, Commands> applied;  // each node's state machine
  std::set<NodeId> cut_off;  // Messages to and from these nodes are lost.
};

TEST(the_first_node_to_time_out_becomes_the_leader_5_2) {
  hold_election(2);

  ASSERT_EQUAL(Role::kLeader, nodes.at(2).role());
  ASSERT_EQUAL(2U, nodes.at(3).leader());
  ASSERT_EQUAL(1U, nodes.at(3).current_term());
}

TEST(a_candidate_without_a_majority_does_not_win_5_2) {
  cut_off = {2, 3};

  hold_election(1);

  ASSERT_EQUAL(Role::kCandidate, nodes.at(1).role());
}

// Node 2 votes for node 1, and then restarts. Node 3 has missed all of that, so
// it asks for a vote in the same term.
TEST(a_node_votes_once_in_a_term_even_if_it_restarts_5_2) {
  cut_off = {3};
  time_out(1);
  process_output(1, nodes.at(1));  // Node 1 asks,
  cut_off = {1};
  exchange_messages();  // and node 2 stores its vote.
  restart(2);

  hold_election(3);

  ASSERT_EQUAL(1U, nodes.at(2).voted_for());
  ASSERT_EQUAL(Role::kCandidate, nodes.at(3).role());
}

// As the leader, node 3 would erase the committed entry.
TEST(a_candidate_that_lacks_a_committed_entry_does_not_win_5_4_1) {
  hold_election(1);
  cut_off = {3};
  write(1, "a");

  cut_off = {1};
  hold_election(3);

  ASSERT_EQUAL(Role::kCandidate, nodes.at(3).role());
  ASSERT_EQUAL(kNoNode, nodes.at(2).voted_for());
}

TEST(a_committed_write_survives_its_leader_5_4) {
  hold_election(1);
  write(1, "a");

  cut_off = {1};
  hold_election(2);
  write(2, "b");

  ASSERT_EQUAL(Commands{"a", "b"}, applied[2]);
}

TEST(an_old_leader_steps_down_and_loses_its_uncommitted_entry_5_3) {
  hold_election(1);
  cut_off = {1};
  write(1, "never committed");
  hold_election(2);
  write(2, "b");

  cut_off = {};
  heartbeat(2);

  ASSERT_EQUAL(Role::kFollower, nodes.at(1).role());
  ASSERT_EQUAL(Commands{"b"}, applied[1]);
}

// Still wrong: node 3 raises its term while it is cut off, and the leader must
// yield to any later term. PreVote prevents that (diss. §9.6).
TEST(a_node_that_returns_deposes_a_healthy_leader) {
  hold_election(1);
  cut_off = {3};
  hold_election(3);
  ASSERT_EQUAL(Role::kLeader, nodes.at(1).role());

  cut_off = {};
  heartbeat(1);

  ASSERT_EQUAL(Role::kFollower, nodes.at(1).role());
}

// Still wrong: the log only grows, so a restart replays all of history.
TEST(a_restarted_node_applies_every_entry_again) {
  hold_election(1);
  for (int i = 0; i < 100; ++i) write(1, "put color blue");

  restart(3);
  heartbeat(1);

  ASSERT_EQUAL(Commands(100, "put color blue"), applied[3]);
}

}  // namespace raft::election_test
