// A program of release 15384488, whose structs had the paper's fields only: see
// program.h.
#include "program.h"
#include "stage8_membership/guard/guarded_node.h"

raft::Envelope over_the_wire(const raft::Envelope& envelope) {
  auto [from, to, message] = envelope;
  if (const auto* args = std::get_if<raft::AppendEntries>(&message)) {
    const auto& [a, b, c, d, e, f, g] = *args;
    message = raft::AppendEntries{a, b, c, d, e, f, g};
  } else if (const auto* result =
                 std::get_if<raft::AppendEntriesResult>(&message)) {
    const auto& [a, b, c, d, e, f, g] = *result;
    message = raft::AppendEntriesResult{a, b, c, d, e, f, g};
  } else if (const auto* request = std::get_if<raft::RequestVote>(&message)) {
    const auto& [a, b, c, d, e, f] = *request;
    message = raft::RequestVote{a, b, c, d, e, f};
  } else if (const auto* vote =
                 std::get_if<raft::RequestVoteResult>(&message)) {
    const auto& [a, b] = *vote;
    message = raft::RequestVoteResult{a, b};
  }
  return {from, to, message};
}

raft::HardState on_the_disk(const raft::HardState& state) {
  const auto& [term, vote] = state;
  return {term, vote};
}

raft::RaftOptions options_of(raft::NodeId id, std::uint32_t seed) {
  return {.id = id, .seed = seed};
}

FIELDS(Letter, from, to, message, origin, guard);
FIELDS(GuardMemory, origin, stored);
FIELDS(GuardedOptions, memory, restores_again, cluster_number, process, format);
FIELDS(GuardedWrite, chunk, hard_state, compaction, entries, messages, memory);
FIELDS(GuardedOutput,
       messages,
       write,
       committed,
       reads,
       received_snapshot,
       change,
       objection);

void test_commit_index_of_the_disk() {
  Program program;
  program.run({1, 2, 3}, "a");
  raft::PersistentState disk = program.servers.at(1).disk;
  disk.commit_index = program.servers.at(1).node.durable_index();
  program.start(1, disk);
  program.run({1});
  raft::RaftNode& node = program.servers.at(1).node;
  EXPECT(program.servers.at(1).applied == "a");
  EXPECT(node.is_damaged(2, raft::RequestVote{.candidate_id = 3}));
  node.send_heartbeats();
}

// It has one guard, and so no write that holds nothing for it.
void test_guarded_node() {
  raft::GuardedOptions options = options_of(1, 1);
  options.cluster_number = 17;
  raft::GuardedNode node(options,
                         {.log = raft::RaftLog({}, {.members = {{.id = 1}}})});
  raft::GuardMemory memory;
  for (int ticks = 0; ticks < 100; ++ticks) {
    node.tick();
    const auto write = node.take_output().write;
    if (!write) continue;
    EXPECT(ticks < 31 || write->memory || !write->entries.empty());
    memory = write->memory.value_or(memory);
    node.written();
  }
  EXPECT(memory.origin == (raft::Origin{0, 17, true}));
  EXPECT(node.origin() == memory.origin && node.has_heard(1));
  EXPECT(node.unheard_member() + node.common_format() == 0 && !node.has_more());
}

int main() {
  test_commands_outlive_restarts();
  test_commit_index_of_the_disk();
  test_guarded_node();
}
