// A rehearsal is a dry run: it runs code where a crash does no harm. crashes.h
// explains why each command is rehearsed.
//
// rehearsal_process.cc implements these functions for a native program, and
// book/live/playground/ for a web page.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "learn/playground/crashes.h"

namespace raft::playground {

// Where and how a rehearsal has crashed.
struct Death {
  Step step = kNoStep;  // the last step that was passed to note_step()
  std::string how = {};  // such as "crashes: it divides by zero."
};

// Records that the rehearsed code begins this step.
void note_step(Step step);

// Runs `work` on a copy of all memory, so it changes nothing. Returns how it
// has crashed or hung, or std::nullopt if it has returned. REQUIRES: there is
// only one thread.
std::optional<Death> rehearse(const std::function<void()>& work);

}  // namespace raft::playground
