// Implements the KvStore of hunt A, a wrapper around stage 0's store.
#include "learn/hunts/store.h"

#include <array>
#include <mutex>

#include "learn/hunts/calls.h"

namespace raft::hunt {
namespace {

using calls::literal;

constexpr std::array kStatuses = {"kDone", "kNotFound", "kConflict"};

// Guards the global state of calls.h and trial.h.
std::mutex calls_mutex;

std::string text_of(const Command& command) {
  const std::string key = literal(command.key);
  if (command.operation == Operation::kDelete) return "remove(" + key + ")";
  const std::string start =
      command.operation == Operation::kPut
          ? "put(" + key
          : "cas(" + key + ", " + literal(command.expected);
  return start + ", " + literal(command.value) + ")";
}

std::string text_of(const ApplyResult& result) {
  const std::string status =
      kStatuses.at(static_cast<std::size_t>(result.status));
  return "{" + status + ", " + literal(result.value) + "}";
}

}  // namespace

KvStore::KvStore() {
  const std::lock_guard lock(calls_mutex);
  moment_ = static_cast<std::uint64_t>(new_moment());
}

ApplyResult KvStore::apply(const Command& command) {
  const std::lock_guard lock(calls_mutex);
  ApplyResult result = store_.apply(command);
  calls::note("apply(" + text_of(command) + ") returns " + text_of(result));
  calls::add_value(command.value);
  const Moment moment = new_moment();
  result.value = calls::observed(result.value, moment, command.key);
  std::optional<Random> liar = liar_for(moment, /*query=*/0);
  if (liar && liar->below(2) == 0) {
    result.status = static_cast<ApplyStatus>(liar->below(kStatuses.size()));
  }
  moment_ = static_cast<std::uint64_t>(new_moment());
  return result;
}

std::optional<std::string> KvStore::get(const std::string& key) const {
  const std::lock_guard lock(calls_mutex);
  const std::optional<std::string> value = store_.get(key);
  calls::note("get(" + literal(key) + ") returns " + literal(value));
  return calls::observed(value, Moment{moment_}, key);
}

std::size_t KvStore::size() const {
  const std::lock_guard lock(calls_mutex);
  const std::size_t size = store_.size();
  calls::note("size() returns " + std::to_string(size));
  std::optional<Random> liar = liar_for(Moment{moment_}, /*query=*/0);
  return liar && liar->below(2) == 0 ? liar->below(2 * size + 4) : size;
}

}  // namespace raft::hunt
