// A program of release 8dbc3160, whose node had a guard: see program.h.
#include "common/cluster.h"
#include "program.h"

raft::Envelope over_the_wire(const raft::Envelope& envelope) {
  const raft::Origin& origin = envelope.origin;
  const raft::GuardFields& guard = envelope.guard;
  return {.from = envelope.from,
          .to = envelope.to,
          .message = envelope.message,
          .origin = {origin.backup, origin.number, origin.is_final},
          .guard = {.acked_index = guard.acked_index,
                    .common_index = guard.common_index,
                    .common_term = guard.common_term,
                    .process = guard.process,
                    .suspect = guard.suspect,
                    .format = guard.format,
                    .stored = guard.stored,
                    .processes = guard.processes,
                    .formats = guard.formats}};
}

raft::HardState on_the_disk(const raft::HardState& state) {
  return {state.current_term, state.voted_for, state.origin, state.stored};
}

raft::RaftOptions options_of(raft::NodeId id, std::uint32_t seed) {
  return {.id = id,
          .seed = seed,
          .restores_again = false,
          .cluster_number = seed,
          .process = seed,
          .format = static_cast<std::uint32_t>(id + 4)};
}

FIELDS(Cluster, cluster_id, leader, nodes);
static_assert(raft::kNodesMax == 99);
static_assert(sizeof raft::parse_cluster("")->find(1) +
                  sizeof raft::is_address("") >
              0);

void test_what_the_guard_knows() {
  Program program;
  program.run({1, 2}, "a");
  const raft::RaftNode& node = program.servers.at(1).node;
  EXPECT(node.origin().number != 0 && node.origin().is_final);
  EXPECT(node.origin() == program.servers.at(2).disk.hard_state.origin);
  EXPECT(node.has_heard(2) && node.unheard_member() == 3);
  const raft::RaftNode& leader = program.servers.at(node.leader()).node;
  EXPECT(leader.common_format() == 0);

  program.run({1, 2, 3});
  EXPECT(node.unheard_member() == raft::kNoNode);
  EXPECT(leader.common_format() == 5);

  // It needs no leader to know what is committed.
  program.restart_all();
  program.run({2});
  EXPECT(program.servers.at(2).applied == "a");
}

int main() {
  test_commands_outlive_restarts();
  test_node_without_its_disk_is_stopped();
  test_node_of_another_cluster_is_stopped();
  test_what_the_guard_knows();
}
