// Logs what a server's Raft decides, and why. The core is pure, and logs
// nothing. So this class watches it from the outside, around each run:
//
//   logger.before_run(node, events);
//   output = replica.run(events, now);
//   logger.after_run(node, output);
//
// It passes the rare ones of the trace's events (common/trace/trace.h) on to
// DecisionText, which has the sentences. A usual put or get is none of them,
// and costs only some comparisons.
//
// Each stage has a core of its own, so this asks for what one has. Only the
// event loop may call.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "common/program/options.h"
#include "common/server/server_options.h"
#include "common/trace/decision_text.h"
#include "common/trace/message_fields.h"
#include "common/trace/node_events.h"

namespace raft {

class DecisionLogger {
 public:
  explicit DecisionLogger(const ServerOptions& options)
      : directory_(options.data_dir + "/node-" + std::to_string(*options.id)),
        text_(*options.id,
              {.has_elections = stage_has(options.stage, "elections"),
               .has_members = stage_has(options.stage, "members")}) {}

  // The node has started from what its data directory held.
  void start(const auto& node) {
    last_written_ = node.log().last_index();
    JsonWriter fields;
    fields.add("directory", directory_)
        .add("role", name_of_role(node.role()))
        .add("term", node.current_term())
        .add("last_index", last_written_);
    if constexpr (requires { node.voted_for(); }) {
      fields.add("voted_for", node.voted_for());
    }
    text_.write("start", fields);
    text_.note_leader(node.leader());
    node_events_.begin(node, text_);
  }

  // `events` are those that the node is about to get.
  void before_run(const auto& node, const auto& events) {
    for (const auto& event : events) {
      std::visit(
          [&](const auto& one) {
            if constexpr (requires { one.message; }) note_received(node, one);
          },
          event);
    }
  }

  // `output` is what the node wants its server to do.
  void after_run(const auto& node, const auto& output) {
    note_deletion(output.write);
    node_events_.trace_changes(node, output.write, text_);
    text_.note_leader(node.leader());
    if constexpr (requires { output.messages; }) {
      for (const auto& envelope : output.messages) note_sent(node, envelope);
    }
    if (!output.write) return;
    for (const auto& envelope : output.write->messages) {
      note_sent(node, envelope);
    }
  }

 private:
  // False for the messages of usual puts and gets: AppendEntries, ReadIndex,
  // and their results, unless the follower rejects the entries.
  static bool is_rare(const auto& message) {
    return std::visit(
        [](const auto& one) {
          if constexpr (requires { one.match_index; }) return !one.success;
          if constexpr (requires { one.entries; }) return false;
          if constexpr (requires { one.request_id; }) return false;
          return true;
        },
        message);
  }

  static std::uint64_t term_of(const auto& message) {
    return std::visit([](const auto& one) { return one.term; }, message);
  }

  // Adds the field `acknowledged`: a leader's matchIndex for the sender.
  void note_received(const auto& node, const auto& envelope) {
    const bool has_later_term = term_of(envelope.message) > node.current_term();
    if (!has_later_term && !is_rare(envelope.message)) return;
    JsonWriter fields = trace_fields_of(envelope.message);
    fields.add("from", envelope.from);
    if (is_follower_of(node, envelope.from)) {
      fields.add("acknowledged", node.match_index(envelope.from));
    }
    text_.write("receive", fields);
  }

  // Adds the fields `own_log_index` and `own_log_term`: the sender's last
  // entry.
  void note_sent(const auto& node, const auto& envelope) {
    if (!is_rare(envelope.message)) return;
    const auto& log = node.log();
    text_.write("send",
                trace_fields_of(envelope.message)
                    .add("to", envelope.to)
                    .add("own_log_index", log.last_index())
                    .add("own_log_term", log.last_term()));
  }

  // A write replaces all entries from its first one on.
  void note_deletion(const auto& write) {
    if (!write) return;
    // A compaction stores the entries after its snapshot once more.
    if constexpr (requires { write->compaction; }) {
      if (write->compaction) last_written_ = write->compaction->base.index;
    }
    if (write->entries.empty()) return;
    const std::uint64_t first = write->entries.front().index;
    if (first <= last_written_) {
      text_.write("delete",
                  JsonWriter()
                      .add("first_index", first)
                      .add("last_index", last_written_));
    }
    last_written_ = write->entries.back().index;
  }

  // True if `node` leads, and `peer` is a member.
  static bool is_follower_of(const auto& node, NodeId peer) {
    if (node.role() != decltype(node.role())::kLeader) return false;
    if constexpr (requires { node.log().configuration(); }) {
      return node.log().configuration().contains(peer);
    }
    return true;
  }

  const std::string directory_;
  DecisionText text_;
  NodeEvents node_events_;
  std::uint64_t last_written_ = 0;  // the index of an entry
};

}  // namespace raft
