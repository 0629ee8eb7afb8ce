// What became of a client's write.
#pragma once

#include <functional>

#include "kv_store.h"

namespace raft {

enum class WriteStatus {
  kApplied,
  kNotLeader,  // and not executed
  kUnavailable,  // no majority, or no leader; surely not executed
  kLeadershipLost,  // another leader decides whether it will be executed
  kTimeout,  // may be executed, or may have reached some nodes
  kDataFull,  // it would make the data larger than allowed; not executed
  kOverloaded,  // too many writes are pending; surely not executed
  kOldMember,  // its program does not know the command; surely not executed
  kUnheardMember,  // a new cluster waits for a founder; not executed
};

struct WriteResult {
  WriteStatus status = WriteStatus::kApplied;
  ApplyResult applied = {};  // if kApplied
};

using WriteDone = std::function<void(const WriteResult&)>;

}  // namespace raft
