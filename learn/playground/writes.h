// Converts a write in the playground to a Command of the stage's store, and the
// store's result to the text that the learner sees.
#pragma once

#include <string>

#include "common/stamp.h"
#include "learn/playground/english.h"
#include "learn/playground/report.h"
#include "store/kv_store.h"

namespace raft::playground {

// How a client's request has ended: done, failed, or with an unknown outcome.
// `text` is the result or the reason, such as "ok" or "no such key".
struct Ending {
  Outcome outcome = Outcome::kDone;
  std::string text = {};
};

// REQUIRES: the action is a "put", a "delete" or a "cas". `stamp` is that of
// the action's client, if it names one.
Command command_of(const Action& action, Stamp stamp = kNoStamp);

// Returns the result of a write that the store has applied with this status.
Ending ending_of(ApplyStatus status);

// Returns the answer for a report. Prefixes "error: " or "unknown: " if needed.
Answer answer_to(const std::string& command, const Ending& ending);

}  // namespace raft::playground
