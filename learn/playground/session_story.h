// Describes in sentences what the stores have done with their clients'
// sessions: which entries they have skipped as retries, and which sessions they
// have evicted. In a stage without sessions, there is nothing to tell.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/stamp.h"
#include "learn/playground/english.h"
#include "learn/playground/report.h"
#include "tests/sim/server/sim_server.h"

namespace raft::playground {

class SessionStory {
 public:
  // Call this before a client writes in its session, because a store can't list
  // its sessions. Returns the session's stamp: 1 for the first name, 2 for the
  // second, and so on.
  Stamp note_client(const std::string& name) {
    return stamps_.try_emplace(name, stamps_.size() + 1).first->second;
  }

  // Call these when a node has started, and when it has applied entries.
  void note_start(NodeId id, const KvStore& store);
  void note_applied(NodeId id,
                    const KvStore& store,
                    const std::vector<Entry>& entries);

  // Returns the store's sessions, sorted by the clients' names.
  std::vector<SessionView> sessions_in(const KvStore& store) const;

  // Returns the sentences for all events since the last call.
  Sentences take();

 private:
  std::map<std::string, Stamp> stamps_;  // by client
  // Each node's sessions, after the last entries that it has applied.
  std::map<NodeId, std::vector<SessionView>> sessions_;
  // All nodes apply an entry, and again after each restart. The story tells
  // only of the first time.
  std::map<Index, Entry> told_;
  Sentences story_;
};

}  // namespace raft::playground
