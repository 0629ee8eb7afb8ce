// Why a message was not read, or why its receiver must stop.
#pragma once

#include <string>

#include "common/node_id.h"

namespace raft {

struct Objection {
  NodeId from = kNoNode;
  std::string reason = {};
  bool must_stop = false;  // this node can't take part
  bool operator==(const Objection&) const = default;
};

}  // namespace raft
