// A stored directory may have the state of a user's program
// (docs/own_machine.md) in the hidden file `.program`. This code converts that
// file into a snapshot.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "disk/storage.h"
#include "store/kv_store.h"

namespace raft {

struct ProgramFile {
  Index index = 0;  // the last log entry that the state includes
  std::string state = {};

  // Returns a snapshot of `store` that includes the program's `state`.
  // REQUIRES: `store` has applied the entry at `index`.
  KvSnapshot put_into(KvStore& store) const;
};

bool has_program_file(const std::string& directory);

// Returns the file if it matches the log that begins after `base`, and is newer
// than `base`. `command_at` returns an entry's command, or "" if it is missing.
std::optional<ProgramFile> read_program_file(
    const std::string& directory,
    const std::string& cluster_id,
    Index base,
    const std::function<std::string(Index)>& command_at);

// Writes the file's state as a snapshot and compacts the log, if the file
// matches the log. Then removes the file. A crash in between does no harm.
void migrate_program_file(std::unique_ptr<Storage> storage);

}  // namespace raft
