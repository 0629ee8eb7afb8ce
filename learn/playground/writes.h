// A client's write as a command of the stage's store, and its result in words.
#pragma once

#include <string>

#include "learn/playground/english.h"
#include "learn/playground/report.h"
#include "store/kv_store.h"

namespace raft::playground {

// How a client's request has ended.
struct Ending {
  Outcome outcome = Outcome::kDone;
  std::string text = {};
};

// REQUIRES: the action is a "put", a "delete" or a "cas".
Command command_of(const Action& action);

// Of a write that the store has applied.
Ending ending_of(ApplyStatus status);

Answer answer_to(const std::string& command, const Ending& ending);

}  // namespace raft::playground
