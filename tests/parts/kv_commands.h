// Commands for the suites of the store.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "store/kv_store.h"

namespace raft {

inline Command put(const std::string& key, const std::string& value) {
  return {.operation = Operation::kPut, .key = key, .value = value};
}

inline Command remove(const std::string& key) {
  return {.operation = Operation::kDelete, .key = key};
}

inline Command cas(const std::string& key,
                   const std::optional<std::string>& expected,
                   const std::string& value) {
  return {.operation = Operation::kCas,
          .key = key,
          .value = value,
          .expected = expected};
}

// Returns `command` as the write number `serial` of the client's session. It is
// a template, so that stages without sessions can include this file.
template <typename AnyCommand = Command>
AnyCommand as(const std::string& client,
              std::uint64_t serial,
              AnyCommand command) {
  command.client_id = client;
  command.serial = serial;
  return command;
}

// Returns `command` with the stamp of its session.
template <typename AnyCommand = Command>
AnyCommand since(std::uint64_t stamp, AnyCommand command) {
  command.stamp = stamp;
  return command;
}

}  // namespace raft
