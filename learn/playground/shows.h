// Answers the playground's command "show", which prints one fact from the table
// of nodes in a few words.
#pragma once

#include "learn/playground/report.h"

namespace raft::playground {

// REQUIRES: the action is a "show", and the node that it names exists.
Answer answer_to_show(const Action& action,
                      const std::string& command,
                      const ClusterView& view);

}  // namespace raft::playground
