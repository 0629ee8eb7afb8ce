// What has happened in a node of Raft, as the events of trace.h: for servers,
// the simulator, and traces of ./practice.
//
// Each stage has its own RaftNode, so `requires` detects its functions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/json_writer.h"
#include "common/node_id.h"

namespace raft {

// "follower", "candidate" or "leader".
template <typename Role>
const char* name_of_role(Role role) {
  if (role == Role::kLeader) return "leader";
  return role == Role::kFollower ? "follower" : "candidate";
}

// Tells a trace what has changed in a node since the last look at it. The trace
// can be whatever has a write() like Trace's.
class NodeEvents {
 public:
  // Takes the node's state as the baseline. Traces its members if they can
  // change.
  void begin(const auto& node, auto& trace) {
    last_ = look_at(node);
    configuration_.reset();
    trace_configuration(node, trace);
  }

  // Traces the changes since the last call. `write` is the node's disk write,
  // if it has one.
  void trace_changes(const auto& node, const auto& write, auto& trace) {
    if constexpr (requires { trace.is_on(); }) {
      if (!trace.is_on()) return;
    }
    const Look last = std::exchange(last_, look_at(node));
    const bool is_new_term = last_.term != last.term;
    const auto term = [&] { return JsonWriter().add("term", last_.term); };
    if (is_new_term) trace.write("term", term());
    if (last_.vote != kNoNode && (is_new_term || last_.vote != last.vote)) {
      trace.write("vote", term().add("for", last_.vote));
    }
    if (is_new_term || last_.role != last.role) {
      trace.write("role",
                  JsonWriter().add("role", last_.role).add_fields(term()));
    }
    if (last_.snapshot_index != last.snapshot_index) {
      // A node can take a snapshot only of what it has applied before.
      const bool is_installed = last_.snapshot_index > last.last_applied;
      trace.write("snapshot",
                  JsonWriter()
                      .add("index", last_.snapshot_index)
                      .add("first_log_index", node.log().first_index())
                      .add("is_installed", is_installed));
    }
    if (write && !write->entries.empty()) {
      trace.write("append",
                  JsonWriter()
                      .add("first_index", write->entries.front().index)
                      .add("last_index", write->entries.back().index));
    }
    trace_configuration(node, trace);
    if (last_.commit_index != last.commit_index) {
      trace.write("commit", JsonWriter().add("index", last_.commit_index));
    }
  }

 private:
  struct Look {
    std::uint64_t term = 0;
    NodeId vote = kNoNode;
    std::string_view role = {};
    std::uint64_t commit_index = 0;
    std::uint64_t last_applied = 0;
    std::uint64_t snapshot_index = 0;
  };

  struct ConfigurationIds {
    std::uint64_t index = 0;
    std::vector<NodeId> members = {};
    std::vector<NodeId> new_members = {};
  };

  static Look look_at(const auto& node) {
    Look look{.term = node.current_term(),
              .role = name_in_trace(node.role()),
              .commit_index = node.commit_index(),
              .last_applied = node.last_applied()};
    if constexpr (requires { node.voted_for(); }) look.vote = node.voted_for();
    if constexpr (requires { node.snapshot_index(); }) {
      look.snapshot_index = node.snapshot_index();
    }
    return look;
  }

  // Writes the latest configuration, unless it is the one from before.
  void trace_configuration(const auto& node, auto& trace) {
    if constexpr (requires { node.log().configuration(); }) {
      const auto& latest = node.log().configuration();
      const auto has_id = [](const auto& member, NodeId id) {
        return member.id == id;
      };
      if (configuration_ && configuration_->index == latest.index &&
          std::ranges::equal(latest.members, configuration_->members, has_id) &&
          std::ranges::equal(
              latest.new_members, configuration_->new_members, has_id)) {
        return;
      }
      configuration_ = {.index = latest.index,
                        .members = ids_of(latest.members),
                        .new_members = ids_of(latest.new_members)};
      trace.write("configuration",
                  JsonWriter()
                      .add("index", latest.index)
                      .add_numbers("members", configuration_->members)
                      .add_numbers("new_members", configuration_->new_members));
    }
  }

  template <typename Role>
  static const char* name_in_trace(Role role) {
    if constexpr (requires { Role::kPreCandidate; }) {
      if (role == Role::kPreCandidate) return "pre-candidate";
    }
    return name_of_role(role);
  }

  Look last_;
  std::optional<ConfigurationIds> configuration_;
};

}  // namespace raft
