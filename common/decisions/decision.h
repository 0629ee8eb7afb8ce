// What a node has decided, with the facts of that moment. These are plain
// values, and the same for all stages. A DecisionRecorder (common/observer/)
// makes them, and decision_text.h puts them into words.
//
// A reason is kUnknown if no rule of the course explains the decision. That
// happens only after you have added a rule of your own.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/node_id.h"

namespace raft {
namespace decision {

using Term = std::uint64_t;
using Index = std::uint64_t;

// The last entry of a log. The order is that of the election restriction: the
// greater LogEnd belongs to the more up-to-date log (§5.4.1).
struct LogEnd {
  Term term = 0;
  Index index = 0;
  auto operator<=>(const LogEnd&) const = default;
};

// The node starts from what its data directory held.
struct Starts {
  Index snapshot_index = 0;  // the snapshot's last entry; 0 if there is none
  Index last_index = 0;
  Term term = 0;  // 0 before any election, and under a fixed leader
};

// The node is in a new term, or has learned who leads its term. This has no
// sentence. It tells the DecisionLog where an election begins and ends.
struct LearnsOfTerm {
  Term term = 0;
  NodeId leader = kNoNode;
};

// The node becomes a candidate, or asks for pre-votes.
struct Campaigns {
  enum Reason {
    kUnknown,
    kNoLeader,
    kSilentLeader,
    kElectionTimedOut,
    kPreVoteTimedOut,
    kPreVoteWon,
    kAskedToTakeOver,
  };
  Term term = 0;  // that it wants to lead
  bool is_pre_vote = false;
  Reason reason = kUnknown;
  NodeId leader = kNoNode;  // whom it has followed until now
};

// The node responds to a RequestVote.
struct Votes {
  // A fact that speaks against the vote. If several do, this is the first
  // one of this list.
  enum Obstacle {
    kNone,
    kDamagedRequest,
    // The guard's checks, which come before Raft sees the request.
    kOtherOrigin,
    kOwnDataLost,
    kUncheckedAddress,
    kOtherProcess,
    kCandidatesDataLost,
    // Figure 2.
    kOlderTerm,
    kEarlierVote,
    kOlderLog,
    // The rules against servers that disrupt a cluster (§6, diss. §9.6).
    kNotJoined,
    kLeads,
    kHearsLeader,  // it has heard it within the shortest election timeout
    kFollowsLeader,  // it has not, but its own timeout is still running
  };
  NodeId candidate = kNoNode;
  Term term = 0;  // that the candidate wants to lead
  LogEnd candidates_log = {};
  bool is_pre_vote = false;

  // The node's own state when the request arrived.
  Term own_term = 0;
  LogEnd own_log = {};
  NodeId earlier_vote = kNoNode;  // in `term`
  NodeId leader = kNoNode;

  Obstacle obstacle = kNone;
  bool is_granted = false;
  bool is_recorded = false;  // votedFor names the candidate now
};

struct Wins {
  Term term = 0;
  std::vector<NodeId> voters = {};
};

// A leader or a candidate becomes a follower.
struct StepsDown {
  enum Reason {
    kUnknown,
    kLaterTerm,
    kOtherWinner,
    kElectionTimedOut,
    kNoQuorum,
    kRemoved,
  };
  Term term = 0;  // that it has led, or wanted to lead
  bool was_leader = false;
  Reason reason = kUnknown;
  NodeId sender = kNoNode;  // of the message that has caused this
  Term new_term = 0;
};

struct Deletes {
  Index first = 0;
  Index last = 0;
  bool has_conflict = false;  // the leader's entry `first` has another term
};

struct Appends {
  Index first = 0;
  Index last = 0;
};

struct Commits {
  Index index = 0;
};

// A committed entry has reached the state machine.
struct Applies {
  enum Outcome {
    kNoOp,
    kConfiguration,
    // The store has executed the command.
    kDone,
    kNotFound,
    kConflict,
    // The command's session has kept the store from executing it (§8).
    kRetry,
    kStaleSerial,
    kSessionExpired,
  };
  Index index = 0;
  std::string command = {};  // as the log holds it
  Outcome outcome = kDone;
  Index original = 0;  // the entry that a retry repeats
};

// A follower has rejected each AppendEntries of its leader for a second.
struct WaitsForEntry {
  Index index = 0;
  NodeId leader = kNoNode;
};

// A leader finds that a follower lacks entries which it had acknowledged.
struct FindsLoss {
  // What helps if the follower's data is gone. That depends on the stage.
  enum Remedy { kRestartLeader, kElectOtherLeader, kReplaceMember };
  NodeId follower = kNoNode;
  Index first = 0;
  Index last = 0;
  Remedy remedy = kRestartLeader;
  bool gets_snapshot = false;  // then it needs no remedy
};

// The node's own snapshot is on the disk, and it shortens its log.
struct Compacts {
  Index index = 0;  // the snapshot's last entry
  Index first_before = 0;  // the log's first index
  Index first_after = 0;
};

// A leader sends its snapshot to a follower that responds.
struct SendsSnapshot {
  NodeId follower = kNoNode;
  Index index = 0;  // the snapshot's last entry
  Index next_index = 0;  // the follower's
};

struct InstallsSnapshot {
  Index index = 0;  // the snapshot's last entry
  Index last_before = 0;  // the log's last index
  bool had_entry = false;  // the log had the snapshot's last entry
};

struct UsesConfiguration {
  Index index = 0;  // of its entry; 0 for the one that founded the cluster
  std::vector<NodeId> members = {};  // empty while the node waits to join
  std::vector<NodeId> new_members = {};  // C_new, in a joint configuration
  bool is_rollback = false;  // a later configuration has left the log
};

}  // namespace decision

using Decision = std::variant<decision::Starts,
                              decision::LearnsOfTerm,
                              decision::Campaigns,
                              decision::Votes,
                              decision::Wins,
                              decision::StepsDown,
                              decision::Deletes,
                              decision::Appends,
                              decision::Commits,
                              decision::Applies,
                              decision::WaitsForEntry,
                              decision::FindsLoss,
                              decision::Compacts,
                              decision::SendsSnapshot,
                              decision::InstallsSnapshot,
                              decision::UsesConfiguration>;

using Decisions = std::vector<Decision>;

}  // namespace raft
