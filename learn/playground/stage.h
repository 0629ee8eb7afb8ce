// The number of the stage for which the engine is compiled.
#pragma once

namespace raft::playground {

// RAFT_STAGE is a name such as "stage6_election". This is its digit.
inline constexpr int kStage = RAFT_STAGE[sizeof("stage") - 1] - '0';

}  // namespace raft::playground
