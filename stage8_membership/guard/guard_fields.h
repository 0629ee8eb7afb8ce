// The fields that the guards of two nodes (guard/raft_guard.h) add to the
// paper's messages. On the wire, a field travels under the same name in each
// message of raft.proto that declares it.
#pragma once

#include <cstdint>
#include <map>

#include "common/node_id.h"

namespace raft {

struct GuardFields {
  std::uint64_t acked_index = 0;  // the last entry that the receiver has stored
  std::uint64_t common_index = 0;  // a committed entry that both have stored
  std::uint64_t common_term = 0;
  std::uint32_t process = 0;  // a random id that the sender drew at startup
  std::uint32_t suspect = 0;  // asks whether the receiver is this process
  std::uint32_t candidate = 0;  // the process that a vote is for
  std::uint32_t format = 0;  // the newest command format that the sender knows
  std::uint64_t data_bytes_max = 0;  // the sender's data limit; 0 if unknown
  bool is_stalled = false;  // the sender leads, and commits nothing

  // For each member, these three maps have the last committed index that it is
  // known to have stored, the id of its process, and the newest command format
  // that it knows.
  std::map<NodeId, std::uint64_t> stored = {};
  std::map<NodeId, std::uint32_t> processes = {};
  std::map<NodeId, std::uint32_t> formats = {};

  // The sender's GuardMemory::founding and GuardMemory::lowest_format.
  std::uint32_t founding = 0;
  std::uint32_t lowest_format = 0;
  bool operator==(const GuardFields&) const = default;
};

#define RAFT_GUARD_FIELDS(ONE, MAP) \
  ONE(acked_index)                  \
  ONE(common_index)                 \
  ONE(common_term)                  \
  ONE(process)                      \
  ONE(suspect)                      \
  ONE(candidate)                    \
  ONE(format)                       \
  ONE(data_bytes_max)               \
  ONE(is_stalled)                   \
  MAP(stored)                       \
  MAP(processes)                    \
  MAP(formats)                      \
  ONE(founding)                     \
  ONE(lowest_format)

// Copies into `message`, a message of raft.proto, each of the `fields` that it
// declares.
template <typename Message>
void set_guard_fields(const GuardFields& fields, Message& message) {
#define RAFT_ONE_FIELD(name) \
  if constexpr (requires { message.name(); }) message.set_##name(fields.name);
#define RAFT_MAP_FIELD(name)                  \
  if constexpr (requires { message.name(); }) \
    message.mutable_##name()->insert(fields.name.begin(), fields.name.end());
  RAFT_GUARD_FIELDS(RAFT_ONE_FIELD, RAFT_MAP_FIELD)
#undef RAFT_ONE_FIELD
#undef RAFT_MAP_FIELD
}

template <typename Message>
GuardFields guard_fields_in(const Message& message) {
  GuardFields fields;
#define RAFT_ONE_FIELD(name) \
  if constexpr (requires { message.name(); }) fields.name = message.name();
#define RAFT_MAP_FIELD(name)                  \
  if constexpr (requires { message.name(); }) \
    fields.name.insert(message.name().begin(), message.name().end());
  RAFT_GUARD_FIELDS(RAFT_ONE_FIELD, RAFT_MAP_FIELD)
#undef RAFT_ONE_FIELD
#undef RAFT_MAP_FIELD
  return fields;
}

}  // namespace raft
