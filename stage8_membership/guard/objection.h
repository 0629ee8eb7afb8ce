// Why a message was not read, or why its receiver must stop.
#pragma once

#include <string>

#include "common/node_id.h"

namespace raft {

struct Objection {
  enum class Kind {
    kOtherCluster,  // the sender has the data of another cluster
    kOwnDataLost,  // this node lacks an entry that it had stored
    kSendersDataLost,  // the sender does, or a node that has elected it
    kDuplicateId,  // two processes may run with one node id
  };

  NodeId from = kNoNode;
  std::string reason = {};  // for a person: the finding, and any advice
  bool must_stop = false;  // this node can't take part
  Kind kind = Kind::kOtherCluster;
  std::string finding = {};  // the reason without the advice
  bool operator==(const Objection&) const = default;
};

}  // namespace raft
