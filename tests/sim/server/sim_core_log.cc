// How a replica starts from its log, and what is stored there. In a stage with
// elections, the log may begin behind a snapshot.
#include "tests/sim/server/sim_core.h"
#include "tests/support/logs.h"

namespace raft {

#if RAFT_HAS_ELECTIONS

namespace {

constexpr int kReadTicksMax = 40;

std::vector<NodeId> members_of(const CoreSpec& spec) {
  std::vector<NodeId> members;
  for (NodeId id = 1; id <= spec.nodes; ++id) members.push_back(id);
  return members;
}

#if RAFT_HAS_SNAPSHOTS
std::unique_ptr<Replica> make_replica(const CoreSpec& spec,
                                      const RaftOptions& raft_options,
                                      [[maybe_unused]] const Storage& storage,
                                      PersistentState state) {
#if RAFT_HAS_GUARD
  GuardedOptions options = raft_options;
  options.memory = storage.memory();
  options.cluster_number = static_cast<std::uint32_t>(spec.cluster_number);
  options.process = spec.process;
  if (spec.is_founded) {
    options.memory.founding = Founding::kFounded;
    options.memory.lowest_format = kFormat;
  }
#else
  RaftOptions options = raft_options;
#endif
  options.kept_bytes_min = spec.kept_bytes_min;
  return std::make_unique<Replica>(
      options,
      std::move(state),
      SnapshotOptions{.log_bytes = spec.snapshot_log_bytes,
                      .kept_log_bytes = spec.kept_bytes_max});
}
#else
std::unique_ptr<Replica> make_replica(const CoreSpec&,
                                      const RaftOptions& options,
                                      const Storage&,
                                      PersistentState state) {
  return std::make_unique<Replica>(options, std::move(state));
}
#endif

}  // namespace

bool has_memory() {
  return RAFT_HAS_MEMBERS;
}

std::string reason_to_stop([[maybe_unused]] const ReplicaOutput& output) {
#if RAFT_HAS_GUARD
  const auto& objection = output.objection;
  if (objection && objection->must_stop) return objection->reason;
#endif
  return "";
}

std::map<NodeId, Index> stored_in([[maybe_unused]] const DiskWrite& write) {
#if RAFT_HAS_MEMBERS
  if (write.memory) {
    return {write.memory->stored.begin(), write.memory->stored.end()};
  }
#endif
  return {};
}

LogOwner owner_of(const CoreSpec& spec) {
  LogOwner owner{.cluster_id = "simulated", .id = spec.id};
#if RAFT_HAS_MEMBERS
  for (NodeId id : members_of(spec)) {
    owner.founding.members.push_back({.id = id});
  }
#endif
  return owner;
}

void install(Storage& storage, const Durable& durable) {
#if RAFT_HAS_GUARD
  const auto number = static_cast<std::uint32_t>(durable.cluster_number);
  GuardMemory memory = storage.memory();
  if (number != 0) memory.origin = {.number = number, .is_final = true};
  storage.remember(memory);
#endif
  storage.append(
      HardState{durable.ballot.current_term, durable.ballot.voted_for},
      durable.entries);
}

std::unique_ptr<Replica> recover(const CoreSpec& spec,
                                 Storage& storage,
                                 Durable& found) {
  PersistentState stored = storage.take_state();
  const Index base = stored.log.first_index() - 1;
  found = {
      .ballot = {stored.hard_state.current_term, stored.hard_state.voted_for},
      .entries = entries_in(stored.log),
      .base = {.index = base, .term = stored.log.term_at(base)}};
  RaftOptions options{.id = spec.id,
                      .election_ticks_min = spec.election_ticks_min,
                      .election_ticks_max = spec.election_ticks_max,
                      .heartbeat_ticks = spec.heartbeat_ticks,
                      .read_ticks_max = kReadTicksMax,
                      .seed = spec.seed,
                      .message_bytes_max = spec.message_bytes_max,
                      .apply_bytes_max = spec.message_bytes_max};
#if !RAFT_HAS_MEMBERS  // Members that can change are in the log.
  options.members = members_of(spec);
#endif
  return make_replica(spec, options, storage, std::move(stored));
}

std::optional<Ballot> ballot_in(const DiskWrite& write) {
  if (!write.hard_state) return std::nullopt;
  return Ballot{write.hard_state->current_term, write.hard_state->voted_for};
}

EntryId base_in([[maybe_unused]] const DiskWrite& write) {
#if RAFT_HAS_SNAPSHOTS
  if (write.compaction) return write.compaction->base;
#endif
  return {};
}

void store(Storage& storage, const DiskWrite& write) {
#if RAFT_HAS_GUARD
  if (write.memory) storage.remember(*write.memory);
#endif
#if RAFT_HAS_SNAPSHOTS
  if (write.chunk) storage.store(*write.chunk);
  if (write.compaction) {
    return storage.compact(*write.compaction, write.hard_state, write.entries);
  }
#endif
  storage.append(write.hard_state, write.entries);
}

#else

bool has_memory() {
  return false;
}

std::string reason_to_stop(const ReplicaOutput&) {
  return "";
}

std::map<NodeId, Index> stored_in(const DiskWrite&) {
  return {};
}

LogOwner owner_of(const CoreSpec& spec) {
  return {.cluster_id = "simulated", .id = spec.id};
}

void install(Storage& storage, const Durable& durable) {
  storage.append(durable.entries);
}

std::unique_ptr<Replica> recover(const CoreSpec& spec,
                                 Storage& storage,
                                 Durable& found) {
  RaftOptions options{.id = spec.id,
                      .leader = kFixedLeader,
                      .term = spec.term,
                      .heartbeat_ticks = spec.heartbeat_ticks,
                      .message_bytes_max = spec.message_bytes_max,
                      .apply_bytes_max = spec.message_bytes_max};
  for (NodeId member = 1; member <= spec.nodes; ++member) {
    options.members.push_back(member);
  }
  RaftLog log = storage.take_log();
  found = {.ballot = {spec.term, kFixedLeader}, .entries = entries_in(log)};
  return std::make_unique<Replica>(std::move(options), std::move(log));
}

std::optional<Ballot> ballot_in(const DiskWrite&) {
  return std::nullopt;
}

EntryId base_in(const DiskWrite&) {
  return {};
}

void store(Storage& storage, const DiskWrite& write) {
  storage.append(write.entries);
}

#endif

}  // namespace raft
