// An older data directory may hold the state of a user's program in the hidden
// file `.program`. Such a file becomes an ordinary snapshot, once.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "disk/storage.h"
#include "store/kv_store.h"

namespace raft {

struct ProgramFile {
  Index index = 0;  // of the last entry that the state includes
  std::string state = {};

  // What `store` holds, with this state. REQUIRES: it has applied that entry.
  KvSnapshot put_into(KvStore& store) const;
};

bool has_program_file(const std::string& directory);

// Nothing unless the file belongs to the log that begins after `base`, and is
// newer than that. `command_at` is empty for an entry that the log lacks.
std::optional<ProgramFile> read_program_file(
    const std::string& directory,
    const std::string& cluster_id,
    Index base,
    const std::function<std::string(Index)>& command_at);

// Begins the log anew after a snapshot with the file's state, if the file
// belongs to it, and removes the file. A crash in between does no harm.
void migrate_program_file(std::unique_ptr<Storage> storage);

}  // namespace raft
