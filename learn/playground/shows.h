// Answers the playground's command "show", which prints one fact about the
// cluster in a few words, such as a node's term or log.
#pragma once

#include "learn/playground/report.h"

namespace raft::playground {

// REQUIRES: the action is a "show", and the node that it names exists.
Answer answer_to_show(const Action& action,
                      const std::string& command,
                      const ClusterView& view);

}  // namespace raft::playground
