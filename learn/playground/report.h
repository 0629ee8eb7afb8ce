// What the playground says after a command: plain values, the same in each
// stage. A terminal or a page draws them, and C++ can judge a goal by them.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/node_id.h"
#include "learn/playground/language.h"

namespace raft::playground {

struct EntryView {
  std::uint64_t index = 0;
  std::uint64_t term = 0;
  // "put", "delete", "cas" or "no-op"; "joint" or "new" for a configuration.
  std::string kind = {};
  std::string key = {};
  std::string value = {};
  bool is_stored = false;  // on the node's disk, and not only in its memory
  bool is_committed = false;  // as far as the node knows
  bool operator==(const EntryView&) const = default;
};

// A node that does not run shows what its disk has.
struct NodeView {
  NodeId id = kNoNode;
  bool is_running = false;
  // If it runs: "leader", "follower", "candidate", "pre-candidate", or
  // "outside" if it is no member. If not: "down", "crashed", or "stopped" by
  // its own decision.
  std::string role = {};
  std::uint64_t term = 0;
  NodeId vote = kNoNode;
  std::uint64_t commit_index = 0;
  std::uint64_t snapshot_index = 0;  // 0 if it has none
  std::map<std::string, std::string> snapshot = {};  // the values in it
  std::vector<EntryView> log = {};  // after the snapshot
  std::map<std::string, std::string> store = {};
  // Its latest configuration, in a stage whose members change.
  std::set<NodeId> members = {};
  std::set<NodeId> new_members = {};  // during joint consensus
  bool is_disk_hung = false;

  std::string value_of(const std::string& key) const;  // empty if it is absent
  bool has_applied_all() const {
    return commit_index == snapshot_index + log.size();
  }

  bool operator==(const NodeView&) const = default;
};

using Link = std::pair<NodeId, NodeId>;  // from the first node to the second

struct ClusterView {
  std::vector<NodeView> nodes = {};  // by id; none before the first cluster
  std::set<Link> cuts = {};
  std::uint64_t delay_ms = 0;  // of a message
  std::map<Link, std::uint64_t> delays = {};  // of the links that have another
  bool has_logs = false;  // whether the stage has them
  bool has_elections = false;

  // Each is null if there is no such node.
  const NodeView* find(NodeId id) const;
  const NodeView* leader() const;  // of the latest term
  const NodeView* addressee_of(
      const Action& action) const;  // "at N", or leader

  bool operator==(const ClusterView&) const = default;
};

enum class Outcome {
  kDone,
  kWaiting,  // a later report may have another answer to this command
  kFailed,  // surely without any effect
  kUnknown,  // it may have taken effect, or may still
};

// What a client, an operator or a "show" is told.
struct Answer {
  std::string command = {};  // that has asked
  std::size_t age = 0;  // That was so many moves before the report's.
  Outcome outcome = Outcome::kDone;
  std::string text = {};
  bool operator==(const Answer&) const = default;
};

enum class Standing { kNone, kOpen, kWon, kLost };  // kNone: nobody judges

struct Verdict {
  Standing state = Standing::kNone;
  std::string text = {};  // where the player stands, or why the play has ended
};

struct Report {
  std::string command = {};
  std::string mistake = {};  // if there is one, nothing has changed
  std::vector<std::string> story = {};  // what has happened, in sentences
  std::vector<Answer> answers = {};
  std::vector<Usage> help = {};
  ClusterView cluster = {};  // afterwards
  Verdict verdict = {};  // afterwards
  bool is_forced = false;  // The command is a mission's own move.
};

// One line of JSON, whose fields have the names of the members above. In place
// of its age, an answer has is_late.
std::string json_of(const Report& report);

}  // namespace raft::playground
