// Converts the playground's writes to commands of the store, and their results
// to text: see writes.h.
#include "learn/playground/writes.h"

namespace raft::playground {

Command command_of(const Action& action, [[maybe_unused]] Stamp stamp) {
  Command command{.key = action.key, .value = action.value};
  if (action.verb == Verb::kDelete) command.operation = Operation::kDelete;
  if (action.verb == Verb::kCas) command.operation = Operation::kCas;
  command.expected = action.expected;
#if RAFT_HAS_SESSIONS
  command.client_id = action.client;
  command.serial = action.serial;
  command.stamp = stamp;
#endif
  return command;
}

Ending ending_of(ApplyStatus status) {
  if (status == ApplyStatus::kNotFound) return {Outcome::kDone, kNoSuchKey};
  if (status == ApplyStatus::kConflict) return {Outcome::kDone, "conflict"};
#if RAFT_HAS_SESSIONS
  if (status == ApplyStatus::kStaleSerial) {
    return {Outcome::kUnknown, "the session has had a later write"};
  }
  if (status == ApplyStatus::kSessionExpired) {
    return {Outcome::kUnknown, "the store has no such session"};
  }
#endif
  return {Outcome::kDone, "ok"};
}

Answer answer_to(const std::string& command, const Ending& ending) {
  const char* prefix = ending.outcome == Outcome::kFailed    ? "error: "
                       : ending.outcome == Outcome::kUnknown ? "unknown: "
                                                             : "";
  return {.command = command,
          .outcome = ending.outcome,
          .text = prefix + ending.text};
}

}  // namespace raft::playground
