// How a hunt's test sees the nodes, and how the learner sees a failure.
//
// To find out whether a test can fail at all, runner.cc runs it again while the
// nodes lie: all that the test learns of them passes through observed().
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "learn/hunts/hunt.h"
#include "raft/raft_node.h"

namespace raft::hunt {

// REQUIRES: the cluster has the nodes 1 to `size`.
NodeState state_of(NodeId id, const RaftNode& node, NodeId size);

// One line: "S1  leader     term 2  voted for S1  commit 1  log 1 2".
std::string describe(const NodeState& state);

// Why a test runs. runner.cc describes the modes.
enum class TrialMode { kRun, kFind, kAnnounce, kLie };
inline TrialMode trial_mode = TrialMode::kRun;

// From now on, observed() returns what the seed says.
void begin_to_lie(std::uint64_t seed);

// The time between two events of a cluster. Within it, the same question gets
// the same lie: otherwise `state() == state()` could fail.
enum class Moment : std::uint64_t {};
Moment new_moment();

// `question` tells apart what can be asked in one moment.
bool observed(bool truth, Moment moment, std::uint64_t question = 0);
NodeState observed(NodeState truth, Moment moment);
std::optional<Log> observed(const std::optional<Log>& truth,
                            Moment moment,
                            std::uint64_t question);

// Describes the nodes when a test fails. Empty while there are none.
std::function<std::string()>& picture();

// Ends the test: prints the reason and the picture, and aborts.
[[noreturn]] void end_test(const std::string& reason);

}  // namespace raft::hunt
