// The sentences that would be true of one process of a simulated server, for
// log_judge.h. It compares the private state of the core, the guard and the
// store around each of their calls. It shares no code with common/observer/ and
// common/decisions/, so that a mistake there does not repeat itself here.
//
// Not thread-safe.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/sim/run/node_calls.h"
#include "tests/sim/server/sim_core.h"

namespace raft {

// Why a sentence may end after its action, without a reason.
enum class Exemption {
  kNone,
  kPlainFact,  // such as a start or a commit
  // The node campaigns because its guard has kept a leader's requests from
  // Raft. That is no reason of Raft's, so the sentence gives none.
  kGuardHasRefusedLeader,
};

// One thing that the node has done.
struct TrueDecision {
  enum Kind {
    kWrite,  // is logged only at the level debug
    kAddressCheck,  // likewise: the guard refuses a vote, and sends a probe
    kElection,  // may be left out as a repeat, or be held back
    kOther,
    kOptional,  // is true, but the node need not say so
  };
  Kind kind = kOther;
  std::string action = {};  // the sentence up to its ": "
  std::set<std::string> reasons = {};  // all that hold
  Exemption exemption = Exemption::kNone;
  Term term = 0;
  // Its term is the n-th in a row in which the node knows of no leader.
  int leaderless_terms = 0;
};

class LogTruth {
 public:
  // `replica` has just started, and must live as long as its calls are told.
  explicit LogTruth(const Replica& replica);

  // Around each call of the core. `leaders_snapshot` is that of an install().
  void before(const NodeCall& call, EntryId leaders_snapshot = {});
  void after(const NodeCall& call);
  // Before the store gets a command.
  void before_apply(const Command& command);
#if RAFT_HAS_GUARD
  // Around each message for the guard.
  void before_guard(const GuardedNode& node);
  void after_guard(const GuardedNode& node, const Letter& letter);
#endif

  // Moves out the decisions since the last call.
  std::vector<TrueDecision> take_decisions();

  bool knew_leader_of(Term term) const {
    return leaders_.contains(term);
  }
  // The longest row of terms without a known leader since take_decisions().
  int leaderless_terms_max() const {
    return leaderless_terms_max_;
  }

 private:
  using Reasons = std::set<std::string>;

  // The core before a call.
  struct Before {
    Role role = {};
    Ballot ballot = {};
    NodeId leader = kNoNode;
    Index first_index = 0;
    EntryId last = {};
    std::vector<Term> terms = {};  // of its entries; only if they may change
    Index commit_index = 0;
    Index snapshot_index = 0;
    EntryId leaders_snapshot = {};
    std::size_t outbox = 0;
    std::size_t outbox_at_once = 0;
    bool lacks_quorum_after_tick = false;
  };

  void add(TrueDecision::Kind kind,
           const std::string& action,
           Reasons reasons,
           Exemption exemption = Exemption::kNone);
  void add_fact(TrueDecision::Kind kind, const std::string& action);
  std::vector<Message> sent_messages() const;

  // log_truth.cc: the log and the store.
  void find_entries(const NodeCall& call);
  bool find_snapshot();
  void find_transfers();
  void find_configuration();
  void find_wait(const NodeCall& call);
  void find_applied(const std::vector<Entry>& committed);

  // log_truth_elections.cc
  bool lacks_quorum_after_tick() const;
  void find_elections(const NodeCall& call);
  void add_campaign(const NodeCall& call, const std::string& action);
  void find_step_down(const NodeCall& call, bool asks_for_pre_votes);
  void find_vote(const Envelope& request, bool is_granted);
  bool has_guard_refused_leader() const;
  Reasons reasons_to_campaign(const NodeCall& call) const;
  Reasons reasons_to_refuse(const Envelope& request) const;

  const RaftNode& node_;
  const KvStore& store_;
  Before before_;
  std::vector<TrueDecision> decisions_;

  std::int64_t ticks_ = 0;
  std::int64_t leader_heard_at_ = 0;  // in ticks, as the next two
  std::int64_t campaigned_at_ = 0;
  std::int64_t accepted_at_ = 0;  // its last AppendEntries
  Term term_ = 0;
  std::map<Term, NodeId> leaders_;  // that the node has known
  int leaderless_terms_ = 0;
  int leaderless_terms_max_ = 0;
  std::set<NodeId> pre_votes_;  // empty unless it waits for them
  std::set<Index> unapplied_commands_;  // that are committed
#if RAFT_HAS_GUARD
  std::size_t guards_answers_ = 0;
  // When a current leader's request has last reached the guard, in ticks.
  std::int64_t guard_heard_leader_at_ = 0;
#endif
#if RAFT_HAS_MEMBERS
  Configuration configuration_;
#endif
};

}  // namespace raft
