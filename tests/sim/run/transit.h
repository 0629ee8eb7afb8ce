// A copy of a message on its way through the simulated network.
#pragma once

#include <memory>

#include "tests/sim/run/sim_trace_file.h"
#include "tests/support/letter.h"

namespace raft {

struct Transit {
  // The fault of an aimed run that has made this copy late.
  enum class Detour { kNone, kHeld, kRepeated };

  std::shared_ptr<const Letter> letter = {};
  SimTraceFile::Sent sent = {};
  Detour detour = Detour::kNone;
};

}  // namespace raft
