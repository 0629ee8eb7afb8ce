#include "operations/shared/server_storage.h"

#include <string>
#include <system_error>
#include <utility>

#include "common/guard/foreign_disk.h"
#include "common/guard/known_data.h"
#include "data_directory_program.h"
#include "disk/data_directory.h"
#include "operations/shared/server_restore.h"

namespace raft {
namespace {

bool has_command(const RaftLog& log) {
  for (Index index = log.first_index(); index <= log.last_index(); ++index) {
    if (log.at(index).type == EntryType::kCommand) return true;
  }
  return false;
}

// An older version accepted writes before all founders had responded, and an
// upgrade must not stop such a cluster.
std::unique_ptr<Storage> with_founding(std::unique_ptr<Storage> storage) {
  GuardMemory memory = storage->memory();
  if (memory.founding == Founding::kUnknown &&
      (storage->was_compacted() || has_command(storage->log()))) {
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
  if (!has_program_file(path)) return with_founding(std::move(storage));
  migrate_program_file(std::move(storage));
  return with_founding(open_storage(options));
}

void check_for_operators(const ServerOptions& options) {
  check_restorable(options);
  check_data_directories(options);
}

}  // namespace raft
