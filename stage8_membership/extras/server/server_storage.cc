#include "server_storage.h"

#include <algorithm>
#include <string>
#include <system_error>
#include <utility>

#include "common/files/files.h"
#include "disk/data_directory.h"
#include "extras/disk/data_directory_program.h"
#include "foreign_disk.h"
#include "known_data.h"
#include "server_restore.h"

namespace raft {
namespace {

bool has_command(const RaftLog& log) {
  for (Index index = log.first_index(); index <= log.last_index(); ++index) {
    if (log.at(index).type == EntryType::kCommand) return true;
  }
  return false;
}

bool has_heard_all(const GuardMemory& memory) {
  const auto is_heard = [](const auto& member) { return member.second != 0; };
  return !memory.stored.empty() && std::ranges::all_of(memory.stored, is_heard);
}

// Whether an older version served this log without reservation. It doubted a
// cluster with a member that had never responded, except if the log had no
// cluster number, or was restored and could not be restored again by accident.
bool was_trusted(const Storage& storage, const ServerOptions& options) {
  const GuardMemory& memory = storage.memory();
  const Origin& origin = memory.origin;
  if (origin.number == 0) {  // A new log has no number either.
    return storage.was_compacted() || has_command(storage.log());
  }
  const bool is_restored_once = origin.backup != 0 && !options.restore_stays;
  return has_heard_all(memory) || (is_restored_once && origin.is_final);
}

// An older version did not store the founding. An upgrade must neither stop a
// healthy cluster, nor vouch for one that may have lost its data.
std::unique_ptr<Storage> with_founding(std::unique_ptr<Storage> storage,
                                       const ServerOptions& options) {
  GuardMemory memory = storage->memory();
  if (memory.founding == Founding::kUnknown && was_trusted(*storage, options)) {
    memory.founding = Founding::kFounded;
    storage->remember(memory);
  }
  return storage;
}

}  // namespace

std::unique_ptr<Storage> open_for_operators(const ServerOptions& options) {
  check_disk(options);
  const std::string path = path_of(options, *options.id);
  // KnownData exits if this machine once had more of the log than `path` has.
  const KnownData known(options);
  std::error_code error;  // on an error, the directory counts as empty
  if (files_in(path, error).empty()) known.check(path, {});  // {}: no log
  if (!options.restore_file.empty()) restore(options);
  std::unique_ptr<Storage> storage = open_storage(options);
  known.check(path, storage->last_index());
  if (has_program_file(path)) {
    migrate_program_file(std::move(storage));
    storage = open_storage(options);
  }
  return with_founding(std::move(storage), options);
}

void check_for_operators(const ServerOptions& options) {
  check_restorable(options);
  check_data_directories(options);
}

bool has_stored_data(const ServerOptions& options) {
  const std::string node =
      options.id ? "/node-" + std::to_string(*options.id) : "";
  std::error_code error;  // no directory yet, or the node reports it later
  return !files_in(options.data_dir + node, error).empty();
}

}  // namespace raft
