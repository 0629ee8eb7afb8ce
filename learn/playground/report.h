// The Report that the playground's engine returns after each command. It
// consists of plain values, whose types are the same in each stage. A terminal
// or a page draws them, and a Judge (judge.h) checks a goal against them.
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
  // The client whose session has this write, and the write's serial number.
  std::string client = {};  // empty without a session
  std::uint64_t serial = 0;
  bool is_stored = false;  // on the node's disk, and not only in its memory
  bool is_committed = false;  // as far as the node knows
  bool operator==(const EntryView&) const = default;
};

// A row of a store's session table: a client's latest write.
struct SessionView {
  std::string client = {};
  std::uint64_t serial = 0;
  std::uint64_t index = 0;  // of the entry that has executed the write
  std::string result = {};  // such as "ok" or "conflict"
  bool operator==(const SessionView&) const = default;
};

// A node's state. For a node that is not running, it is the state on its disk.
struct NodeView {
  NodeId id = kNoNode;
  bool is_running = false;
  // For a running node: "leader", "follower", "candidate", "pre-candidate", or
  // "outside" if it is no member. Otherwise: "down" if it was killed, "crashed"
  // if its code has failed, or "stopped" if it has stopped itself.
  std::string role = {};
  std::uint64_t term = 0;
  NodeId vote = kNoNode;
  std::uint64_t commit_index = 0;
  std::uint64_t snapshot_index = 0;  // 0 if it has none
  std::map<std::string, std::string> snapshot = {};  // the values in it
  std::vector<EntryView> log = {};  // after the snapshot
  std::map<std::string, std::string> store = {};
  std::vector<SessionView> sessions = {};
  // Its latest configuration, in a stage whose members change.
  std::set<NodeId> members = {};
  std::set<NodeId> new_members = {};  // during joint consensus
  bool is_disk_hung = false;

  std::string value_of(const std::string& key) const;  // empty if it is absent
  std::uint64_t last_index() const { return snapshot_index + log.size(); }
  bool has_applied_all() const { return commit_index == last_index(); }

  bool operator==(const NodeView&) const = default;
};

using Link = std::pair<NodeId, NodeId>;  // from the first node to the second

struct ClusterView {
  std::vector<NodeView> nodes = {};  // by id; none before the first cluster
  std::set<Link> cuts = {};  // the links that drop all messages
  std::uint64_t delay_ms = 0;  // the time that a message takes
  std::map<Link, std::uint64_t> delays = {};  // overrides for single links
  std::vector<std::string> notes = {};  // sentences: see notes.h
  bool has_logs = false;  // whether the stage's nodes have logs
  bool has_elections = false;

  // Each of these returns null if there is no such node.
  const NodeView* find(NodeId id) const;
  const NodeView* leader() const;  // the leader with the highest term
  // Returns the node that the action names with "at N", or else the leader.
  const NodeView* addressee_of(const Action& action) const;

  bool operator==(const ClusterView&) const = default;
};

enum class Outcome {
  kDone,  // the store has decided, even if the key was absent
  kWaiting,  // a later report may have another answer to this command
  kFailed,  // surely without any effect
  kUnknown,  // it may have taken effect, or may still
};

// The result of a client's request, of a change of members, or of a "show".
struct Answer {
  std::string command = {};  // the command that has made the request
  // How many commands ago the request was made; 0 for the report's own command.
  std::size_t age = 0;
  Outcome outcome = Outcome::kDone;
  std::string text = {};
  bool operator==(const Answer&) const = default;
};

// What has become of a message by the end of a command.
enum class Fate { kUnderWay, kArrived, kLost };

struct MessageView {
  NodeId from = kNoNode;
  NodeId to = kNoNode;
  std::string label = {};  // such as "vote?"; "yes" or "no" for a response
  Fate fate = Fate::kUnderWay;
};

struct RoleView {
  NodeId id = kNoNode;
  std::string role = {};  // as in NodeView
  std::uint64_t term = 0;
  bool operator==(const RoleView&) const = default;
};

// Messages behind a sentence, none of which has caused another: see traffic.h.
struct Wave {
  // An index into the story. The story's size stands for the answers to reads.
  std::size_t sentence = 0;
  std::vector<RoleView> roles = {};  // that have changed before these leave
  std::vector<MessageView> messages = {};
};

// The state of a Verdict. kNone means that there is no Judge, and kOpen that
// the attempt is neither won nor lost.
enum class Standing { kNone, kOpen, kWon, kLost };

struct Verdict {
  Standing state = Standing::kNone;
  std::string text = {};  // the player's progress, or why the attempt has ended
};

struct Report {
  std::string command = {};
  // Why the command is rejected, in which case nothing has changed; or empty.
  std::string mistake = {};
  std::vector<std::string> story = {};  // what has happened, in sentences
  std::vector<Wave> waves = {};  // in the order of the story
  std::vector<Answer> answers = {};
  std::vector<Usage> help = {};  // the rows that "help" prints
  std::string details = {};  // what "help COMMAND" adds: see details.h
  ClusterView cluster = {};  // after the command
  Verdict verdict = {};  // after the command
  bool is_forced = false;  // a mission, not the player, gave the command
  std::size_t moves = 0;  // the player's since "judge", without undone ones
};

// Returns one line of JSON, whose fields have the names of the members above.
// An answer has the field is_late (age > 0) in place of its age.
std::string json_of(const Report& report);

}  // namespace raft::playground
