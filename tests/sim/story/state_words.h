// How a story writes a node's state, and the steps that concern its store.
#pragma once

#include <string>

#include "tests/sim/story/run_record.h"

namespace raft {

// "5@2"
std::string entry_of(const NodeState& node, Index index);

// "a log up to 5@2"
std::string log_of(const NodeState& node);

// "term 2, no vote, and a log up to 5@2", and the snapshot if there is one
std::string disk_of(const NodeState& node);

// "the configuration {1 2 3} of entry 5"
std::string configuration_of(const NodeState& node);

// The server's own sentence, without its subject.
std::string logged_action(const RunEvent& event, const Decision& decision);

// What the node does in an event of each of these kinds.
std::string crash_action(const RunEvent& event);
std::string apply_action(const RunEvent& event);
std::string snapshot_action(const RunEvent& event);
std::string rewrite_action(const RunEvent& event);

}  // namespace raft
