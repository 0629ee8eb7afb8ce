// The cases of the sweeps about changing members: several changes, and a leader
// on its own in each phase of such a change (§6).
//
//   for (const LeaderCase& its : leader_cases({Phase::kJoint, Phase::kNew})) {
//     RaftNode leader = leader_in(its);
//     CPPUNIT_ASSERT_MESSAGE(text_of(its), leader.has_active_quorum());
//   }
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/paper/changing_cluster.h"

namespace raft::membership_cases {

using raft::text_of;

// The election timeouts, in ticks. They differ from those of the other suites,
// so that only code which reads the options passes both.
inline constexpr int kShortestTimeout = 14;
inline constexpr int kLongestTimeout = 24;

// An uncommitted command of this size makes a leader refuse further ones.
inline constexpr std::size_t kOverloadBytes = 200;

inline std::string text_of(const std::set<NodeId>& nodes) {
  return "{" + text_of(Configuration{.members = servers_of(nodes)}) + "}";
}

inline void append_write(RaftLog& log) {
  log.append(entry_of(log.last_index() + 1, 1));
}

inline void append_members(RaftLog& log,
                           const std::set<NodeId>& members,
                           const std::set<NodeId>& new_members = {}) {
  const Configuration next{.index = log.last_index() + 1,
                           .members = servers_of(members),
                           .new_members = servers_of(new_members)};
  log.append({.term = 1,
              .index = next.index,
              .command = encode(next),
              .type = EntryType::kConfiguration});
}

// A node that has just started in term 3, and knows what is committed.
inline RaftNode started_with(NodeId id, RaftLog log, Index commit_index) {
  RaftOptions options =
      raft_options_of({.id = id, .uncommitted_bytes_max = kOverloadBytes});
  options.election_ticks_min = kShortestTimeout;
  options.election_ticks_max = kLongestTimeout;
  return RaftNode(
      options,
      {.hard_state = {3}, .log = std::move(log), .commit_index = commit_index});
}

// How far a change is, in the order of time. text_of() describes each phase.
enum class Phase {
  // The leader itself was asked for the change.
  kAsked,
  kJoint,
  kNew,
  kDone,
  // The previous leader was asked for the change, and this leader's no-op is
  // not committed yet.
  kInheritedJoint,
  kInheritedCommittedJoint,
  kInheritedJointInSnapshot,
  kInheritedNew,
  kInheritedCommittedNew,
};

inline std::string text_of(Phase phase) {
  switch (phase) {
    case Phase::kAsked:
      return "is new, and was asked for this change";
    case Phase::kJoint:
      return "has appended C_old,new";
    case Phase::kNew:
      return "has appended C_new";
    case Phase::kDone:
      return "has committed C_new";
    case Phase::kInheritedJoint:
      return "inherits an uncommitted C_old,new";
    case Phase::kInheritedCommittedJoint:
      return "inherits a committed C_old,new";
    case Phase::kInheritedJointInSnapshot:
      return "inherits C_old,new in a snapshot";
    case Phase::kInheritedNew:
      return "inherits an uncommitted C_new";
    case Phase::kInheritedCommittedNew:
      return "inherits a committed C_new";
  }
  return "";
}

struct LeaderCase {
  std::set<NodeId> old_members = {};
  std::set<NodeId> new_members = {};
  Phase phase = Phase::kAsked;

  bool is_inherited() const { return phase >= Phase::kInheritedJoint; }
  bool removes_leader() const { return !new_members.contains(kLeader); }
};

inline std::string text_of(const LeaderCase& its) {
  return "The members change from " + text_of(its.old_members) + " to " +
         text_of(its.new_members) + ". Leader 1 " + text_of(its.phase) + ". ";
}

// Changes among the nodes 1 to 5, each in each of these phases.
inline std::vector<LeaderCase> leader_cases(const std::vector<Phase>& phases) {
  std::vector<LeaderCase> cases;
  for (LeaderCase its : {LeaderCase{{1, 2, 3}, {1, 2}},
                         LeaderCase{{1, 2, 3}, {1, 2, 3, 4}},
                         LeaderCase{{1, 2, 3}, {2, 3}},
                         LeaderCase{{1, 2, 3}, {3, 4, 5}},
                         LeaderCase{{1, 2, 3, 4, 5}, {1, 2, 3}},
                         LeaderCase{{1, 2}, {1}},
                         LeaderCase{{1}, {1, 2, 3}}}) {
    for (const Phase phase : phases) {
      // A node that knows of its removal is never elected.
      if (phase == Phase::kInheritedCommittedNew && its.removes_leader()) {
        continue;
      }
      its.phase = phase;
      cases.push_back(its);
    }
  }
  return cases;
}

// Returns the cases of membership changes among the nodes 1 to 5, with each
// change in all of its phases.
inline std::vector<LeaderCase> leader_cases() {
  return leader_cases({Phase::kAsked,
                       Phase::kJoint,
                       Phase::kNew,
                       Phase::kDone,
                       Phase::kInheritedJoint,
                       Phase::kInheritedCommittedJoint,
                       Phase::kInheritedJointInSnapshot,
                       Phase::kInheritedNew,
                       Phase::kInheritedCommittedNew});
}

// The leader gets `result` from `peer`, as a success in the current term.
inline void respond(RaftNode& leader, NodeId peer, AppendEntriesResult result) {
  result.term = leader.current_term();
  result.success = true;
  leader.receive({.from = peer, .to = kLeader, .message = result});
}

// The response of a peer that has stored the log up to `index`. The request for
// a change begins read round 1, by which the leader sees who is alive.
inline AppendEntriesResult stored_up_to(Index index, const LeaderCase& its) {
  return {.match_index = index, .read_round = its.is_inherited() ? 0U : 1U};
}

// Node 1 before its election. A snapshot replaces its first ten entries.
inline RaftNode future_leader_in(const LeaderCase& its) {
  RaftLog log({.index = 10, .term = 1},
              {.index = 5, .members = servers_of(its.old_members)});
  append_write(log);
  if (its.is_inherited()) append_members(log, its.old_members, its.new_members);
  if (its.phase >= Phase::kInheritedNew) append_members(log, its.new_members);
  const Index last = log.last_index();
  if (its.phase == Phase::kInheritedJointInSnapshot)
    log.forget_before(last + 1);
  const bool is_committed = its.phase == Phase::kInheritedCommittedJoint ||
                            its.phase == Phase::kInheritedJointInSnapshot ||
                            its.phase == Phase::kInheritedCommittedNew;
  return started_with(kLeader, std::move(log), is_committed ? last : last - 1);
}

// Node 1 as the leader. No tick has passed since its election. Before kDone, no
// node has stored its last entry, not even its own disk.
inline RaftNode leader_in(const LeaderCase& its) {
  RaftNode leader = future_leader_in(its);
  make_leader(leader, 5, [&] { next_output(leader); });
  if (its.is_inherited()) return leader;
  CPPUNIT_ASSERT_MESSAGE("A new leader refuses to change the members " +
                             text_of(its.old_members) +
                             ", although no change is under way.",
                         leader.change_members(servers_of(its.new_members)));
  leader.take_output();
  for (const Phase next : {Phase::kJoint, Phase::kNew, Phase::kDone}) {
    if (next > its.phase) break;
    for (const NodeId peer : {2u, 3u, 4u, 5u}) {
      respond(leader, peer, stored_up_to(leader.log().last_index(), its));
    }
    next_output(leader);
  }
  return leader;
}

// Clients give the leader a read, and as many writes as it takes.
inline void keep_busy(RaftNode& leader) {
  const auto index = leader.propose(std::string(kOverloadBytes, 'x'));
  if (index) leader.read(*index);
}

}  // namespace raft::membership_cases
