// One node of a KvCluster: the core of stage 2 or 3, and what its server does
// with the core's Output. One thread at a time.
#pragma once

#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "raft/raft_node.h"

namespace raft::hunt {

struct KvNode {
  std::optional<RaftNode> core = {};  // nothing while the node is down
  std::vector<Entry> applied = {};  // since it last started
  std::vector<Entry> disk = {};

#if RAFT_HAS_LOG
  void start(const RaftOptions& options) {
    RaftLog log;
    for (const Entry& entry : disk) log.append(entry);
    core.emplace(options, std::move(log));
  }

  void tick() {
    core->tick();
  }

  // The fixed leader never replaces an entry, so the disk only grows.
  std::vector<Envelope> messages_of(const Output& output) {
    if (!output.write) return {};
    for (const Entry& entry : output.write->entries) disk.push_back(entry);
    core->written();
    return output.write->messages;
  }
#else
  // This core has no disk, and no timer.
  void start(const RaftOptions& options) {
    core.emplace(options);
  }
  void tick() {}
  std::vector<Envelope> messages_of(const Output& output) {
    return output.messages;
  }
#endif

  // Applies what the core has committed, and sends its messages.
  void process(std::deque<Envelope>& network) {
    for (Output output = core->take_output(); !output.empty();
         output = core->take_output()) {
      for (const Entry& entry : output.committed) applied.push_back(entry);
      for (const Envelope& sent : messages_of(output)) network.push_back(sent);
    }
  }
};

}  // namespace raft::hunt
