// A program of release 80f3ba45, whose messages had the guard's fields: see
// program.h.
#include "program.h"

raft::Envelope over_the_wire(const raft::Envelope& envelope) {
  return {envelope.from, envelope.to, envelope.message, envelope.origin};
}

raft::HardState on_the_disk(const raft::HardState& state) {
  return {state.current_term, state.voted_for, state.origin, state.stored};
}

raft::RaftOptions options_of(raft::NodeId id, std::uint32_t seed) {
  return {.id = id, .seed = seed, .cluster_number = seed, .process = seed};
}

namespace more {
FIELDS(AppendEntries, acked_index, stored, processes, formats);
FIELDS(AppendEntriesResult, process, format);
FIELDS(RequestVote, acked_index, common_index, common_term, process, suspect);
FIELDS(RequestVoteResult, process, suspect);
}  // namespace more

void test_uncommitted_bytes() {
  Program program;
  program.run({1, 2, 3});
  raft::RaftNode& leader =
      program.servers.at(program.servers.at(1).node.leader()).node;
  leader.propose("abc");
  EXPECT(leader.uncommitted_bytes() == 3);
}

int main() {
  test_commands_outlive_restarts();
  test_node_without_its_disk_is_stopped();
  test_node_of_another_cluster_is_stopped();
  test_uncommitted_bytes();
}
