// The additions that `@raft//stage8_membership:raft` gets when other programs
// use it as a library. The first releases had the guard (guard/raft_guard.h)
// inside RaftNode, and its fields in Raft's structs. Programs rely on those
// fields and on Output::objection, so never remove anything here.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "../common/cluster/cluster.h"
#include "../common/guard/guard_fields.h"
#include "../operations/stage8_membership/guard/origin.h"
#include "bindings.h"

namespace raft {

class RaftNode;
struct Envelope;
struct GuardedOptions;
struct Output;

// Draws `cluster_number` and `process` at random, in place of their default, 0.
// With 0, the guard could not tell two clusters or two processes apart.
GuardedOptions with_random_numbers(GuardedOptions options);

// A member of RaftNode that runs a Guard for it, as a GuardedNode would.
class BuiltInGuard {
 public:
  // Also applies node_start.h to `node`.
  // REQUIRES: all other members of `node` are initialized.
  explicit BuiltInGuard(RaftNode& node);
  BuiltInGuard(const BuiltInGuard& other);
  BuiltInGuard(BuiltInGuard&& other) noexcept;
  ~BuiltInGuard();

  // Disables the checks, for a GuardedNode, which has its own guard.
  void turn_off();

  void tick();

  // Returns false if `node` must not receive the message.
  bool admits(const Envelope& envelope, RaftNode& node);

  // Sets Output::objection. Returns true if the node must stop.
  bool objects(Output& output);

  // Adds the guard's fields to the outgoing messages and to the disk write.
  void mark(Output& output, RaftNode& node);

  // GuardedNode documents its four functions of the same names.
  const Origin& origin() const;
  NodeId unheard_member(const RaftNode& node) const;
  bool has_heard(NodeId id) const;
  std::uint32_t common_format(const RaftNode& node) const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace raft

// RAFT_LIBRARY_MEMBERS(X), in raft/library.h, pastes RAFT_MEMBERS_OF_X into the
// type X. bindings.h explains the other macros.
#define RAFT_MEMBERS_OF_RaftNode                                           \
 protected:                                                                \
  friend class BuiltInGuard;                                               \
  BuiltInGuard built_in_guard_{*this};                                     \
                                                                           \
 public:                                                                   \
  const Origin& origin() const {                                           \
    return built_in_guard_.origin();                                       \
  }                                                                        \
  NodeId unheard_member() const {                                          \
    return built_in_guard_.unheard_member(*this);                          \
  }                                                                        \
  bool has_heard(NodeId id) const {                                        \
    return built_in_guard_.has_heard(id);                                  \
  }                                                                        \
  std::uint32_t common_format() const {                                    \
    return built_in_guard_.common_format(*this);                           \
  }                                                                        \
  std::size_t uncommitted_bytes() const {                                  \
    if (!is_leader()) return 0;                                            \
    return log_.bytes_from(std::max(commit_index_ + 1, first_own_index_)); \
  }                                                                        \
  static_assert(true)

// GuardedOptions documents the added fields. `restores_again` has no effect.
RAFT_BINDS_ONLY(RaftOptions, 11);
#define RAFT_MEMBERS_OF_RaftOptions        \
  bool restores_again = false;             \
  std::uint32_t cluster_number = 0;        \
  std::uint32_t process = 0;               \
  std::uint32_t format = 0;                \
  RAFT_BOUND_FIELDS(id,                    \
                    election_ticks_min,    \
                    election_ticks_max,    \
                    heartbeat_ticks,       \
                    read_ticks_max,        \
                    seed,                  \
                    message_bytes_max,     \
                    apply_bytes_max,       \
                    uncommitted_bytes_max, \
                    kept_bytes_min,        \
                    catch_up_ticks_max)

// GuardMemory documents the added fields.
RAFT_BINDS_ONLY(HardState, 2);
RAFT_ADDS_FIELDS(HardState, 2);
#define RAFT_MEMBERS_OF_HardState                    \
  Origin origin = {};                                \
  std::vector<std::pair<NodeId, Index>> stored = {}; \
  RAFT_BOUND_FIELDS(current_term, voted_for)

// Letter documents the added fields.
RAFT_BINDS_ONLY(Envelope, 3);
RAFT_ADDS_FIELDS(Envelope, 2);
#define RAFT_MEMBERS_OF_Envelope \
  Origin origin = {};            \
  GuardFields guard = {};        \
  RAFT_BOUND_FIELDS(from, to, message)

// The next four messages carry copies of some GuardFields, so a program that
// does not send Envelope::guard still sends those.
RAFT_BINDS_ONLY(AppendEntries, 7);
RAFT_ADDS_FIELDS(AppendEntries, 4);
#define RAFT_MEMBERS_OF_AppendEntries             \
  Index acked_index = 0;                          \
  std::map<NodeId, Index> stored = {};            \
  std::map<NodeId, std::uint32_t> processes = {}; \
  std::map<NodeId, std::uint32_t> formats = {};   \
  RAFT_BOUND_FIELDS(term,                         \
                    leader_id,                    \
                    prev_log_index,               \
                    prev_log_term,                \
                    entries,                      \
                    leader_commit,                \
                    read_round)

RAFT_BINDS_ONLY(AppendEntriesResult, 7);
RAFT_ADDS_FIELDS(AppendEntriesResult, 2);
#define RAFT_MEMBERS_OF_AppendEntriesResult \
  std::uint32_t process = 0;                \
  std::uint32_t format = 0;                 \
  RAFT_BOUND_FIELDS(term,                   \
                    success,                \
                    match_index,            \
                    match_term,             \
                    read_round,             \
                    is_storing,             \
                    commit_index)

RAFT_BINDS_ONLY(RequestVote, 6);
RAFT_ADDS_FIELDS(RequestVote, 5);
#define RAFT_MEMBERS_OF_RequestVote \
  Index acked_index = 0;            \
  Index common_index = 0;           \
  Term common_term = 0;             \
  std::uint32_t process = 0;        \
  std::uint32_t suspect = 0;        \
  RAFT_BOUND_FIELDS(term,           \
                    candidate_id,   \
                    last_log_index, \
                    last_log_term,  \
                    pre_vote,       \
                    leadership_transfer)

RAFT_BINDS_ONLY(RequestVoteResult, 2);
RAFT_ADDS_FIELDS(RequestVoteResult, 2);
#define RAFT_MEMBERS_OF_RequestVoteResult \
  std::uint32_t process = 0;              \
  std::uint32_t suspect = 0;              \
  RAFT_BOUND_FIELDS(term, vote_granted)
