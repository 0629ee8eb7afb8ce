// What the store promises for writes with a session, as a model that shares no
// code with it. A check that fails throws a Violation.
//
// A write is executed at most once, and never after a later one of its client.
// When a small table evicts, and which session, is the store's own choice.
//
// Only for a stage with sessions. Not thread-safe.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/sim/run/violation.h"
#include "tests/sim/server/sim_request.h"

namespace raft {

class StoreModel {
 public:
  // Without `may_evict`, the table has ample room, and must keep all sessions.
  explicit StoreModel(bool may_evict) : may_evict_(may_evict) {}

  // Judges the result of the log's next write, which `node` has applied first.
  // REQUIRES: all writes of its key have a session.
  void apply(NodeId node, const Entry& entry, const ApplyResult& result);

  // Judges the values of a store that has applied the log up to `index`.
  void check_values(NodeId node, const KvStore& store, Index index) const;

  // Judges a response that has the result of a write.
  void check_response(const ClientAnswer& answer) const;

 private:
  using Value = std::optional<std::string>;
  // The results of a client's writes.
  using Session = std::map<Serial, ApplyResult>;

  void check_turn(const Command& command, const ViolationSubject& subject);
  ApplyResult execute(const Command& command, const Entry& entry);
  bool may_skip(const Command& command, const ApplyResult& result) const;
  Value value_after(const std::string& key, Index index) const;

  const bool may_evict_;
  std::map<std::string, Session> sessions_;  // by client, evicted or not
  std::map<std::string, std::map<Index, Value>> changes_;  // by key
  std::map<std::string, ApplyResult> executions_;  // by command
};

}  // namespace raft
