// What the clients of a simulated run have asked for, when, and what they were
// told. history_judge.h judges it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/node_id.h"
#include "tests/sim/parts/sim_network.h"

namespace raft {

// A get or a put of one key.
struct ClientOperation {
  // The outcomes that docs/api.md defines.
  enum class Outcome { kUnknown, kDone, kNotExecuted };

  std::string key = {};
  bool is_get = false;
  // What is put, or what the get has found. Nothing: the key is absent.
  std::optional<std::string> value = {};
  std::string command = {};  // of a put, as its log entry would have it
  Microseconds invoked = 0;
  // The response. As long as there is none, the outcome is unknown.
  Outcome outcome = Outcome::kUnknown;
  Microseconds returned = 0;
  NodeId responder = kNoNode;
};

using ClientHistory = std::vector<ClientOperation>;

}  // namespace raft
