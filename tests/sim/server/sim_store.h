// The clients of a simulated cluster and the stage's own KvStore: each client
// writes its own key, and writes there how often it has done so. With sessions,
// a write that is sent again is carried out once.
#pragma once

#include <cstdint>
#include <future>
#include <optional>
#include <string>
#include <utility>

#include "replica/replica.h"

namespace raft {

using ClientId = std::uint64_t;  // 1, 2, …
using Serial = std::uint64_t;  // of a client's writes: 1, 2, …

// The key that a client writes.
inline std::string key_of(ClientId client) {
  return "client" + std::to_string(client);
}

// The command of a client's write, which holds up to `bytes_max` more bytes
// than it needs to, always the same for the same arguments.
std::string command_of(ClientId client, Serial serial, std::size_t bytes_max);

// The command of another write: the same for the same text. Where keys can have
// a time to live, this one has a short one.
inline std::string command_of(std::string text) {
  Command command{.operation = Operation::kPut, .key = "another"};
#if RAFT_HAS_TTL
  command.ttl_s = 1 + static_cast<std::uint32_t>(text.size() % 2);
#endif
  command.value = std::move(text);
  return encode(command);
}

// The client whose session the command belongs to, or an empty text.
std::string client_of(const std::string& command);

// An empty store. Without `sessions_max`, its table has the default size.
KvStore empty_store(std::optional<std::size_t> sessions_max);

// The event that a client wants to write. REQUIRES: `command` is one.
Event proposal_of(const std::string& command,
                  Deadline deadline,
                  std::promise<WriteResult> result);

// Of the client's last write that the store holds; 0 if there is none.
Serial serial_of(const KvStore& store, ClientId client);

// The entry that did a write, as its client was told. Where that is not told,
// the last one of `applied` that holds `command`; 0 if there is none.
Index index_of(const ApplyResult& result,
               const std::string& command,
               const std::vector<Entry>& applied);

// What is wrong with how a client's write has ended, or an empty text.
std::string fault_in(ApplyStatus status);

}  // namespace raft
