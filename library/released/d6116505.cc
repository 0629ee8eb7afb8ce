// A program of release d6116505, whose structs had both the guard's fields and
// structured bindings without them: see program.h.
#include "program.h"

raft::Envelope over_the_wire(const raft::Envelope& envelope) {
  const auto& [from, to, message] = envelope;
  return {from, to, message, envelope.origin, envelope.guard};
}

raft::HardState on_the_disk(const raft::HardState& state) {
  const auto& [term, vote] = state;
  return {term, vote, state.origin, state.stored};
}

raft::RaftOptions options_of(raft::NodeId id, std::uint32_t seed) {
  return {.id = id, .seed = seed, .cluster_number = seed, .process = seed};
}

void test_members_need_valid_ids() {
  Program program;
  program.run({1, 2, 3}, "a");
  raft::RaftNode& leader =
      program.servers.at(program.servers.at(1).node.leader()).node;
  const std::vector<raft::NodeAddress> valid = {{.id = 1}, {.id = 2}};
  const std::vector<raft::NodeAddress> repeated = {{.id = 1}, {.id = 1}};
  const std::vector<raft::NodeAddress> zero = {{.id = 1}, {.id = 0}};

  EXPECT(!raft::has_valid_ids(repeated) && !leader.change_members(repeated));
  EXPECT(!raft::has_valid_ids(zero) && !leader.change_members(zero));
  EXPECT(raft::has_valid_ids(valid) && leader.change_members(valid));
}

// Nobody is getting a snapshot, so replication continues.
void test_restart_transfers() {
  Program program;
  program.run({1, 2, 3}, "a");

  program.servers.at(program.servers.at(1).node.leader())
      .node.restart_transfers(1);
  program.run({1, 2, 3}, "b");

  EXPECT(program.servers.at(3).applied == "ab");
}

int main() {
  test_commands_outlive_restarts();
  test_node_without_its_disk_is_stopped();
  test_node_of_another_cluster_is_stopped();
  test_members_need_valid_ids();
  test_restart_transfers();
}
