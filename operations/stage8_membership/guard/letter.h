// What servers send each other: a message of Raft, and what their guards say
// beside it. Plain values.
#pragma once

#include "../../../stage8_membership/raft/raft_message.h"
#include "common/guard/guard_fields.h"
#include "origin.h"

namespace raft {

// An Envelope, as it travels.
struct Letter {
  NodeId from = kNoNode;
  NodeId to = kNoNode;
  Message message = {};
  Origin origin = {};  // of the sender's log, in a request
  GuardFields guard = {};
  bool operator==(const Letter&) const = default;
};

}  // namespace raft
