#include "server_restore.h"

#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "common/api/node_status.h"
#include "common/check.h"
#include "common/cluster/cluster.h"
#include "common/journal/directory_state.h"
#include "common/journal/last_file.h"
#include "common/logging.h"
#include "common/program/service.h"
#include "common/program/usable_memory.h"
#include "disk/data_directory.h"
#include "disk/snapshot_file.h"
#include "extras/disk/data_directory_backup.h"
#include "extras/disk/data_directory_salvage.h"
#include "operations/machine/present_responses.h"

namespace raft {
namespace {

// Exits if the backup is damaged and a user's program would run on its state.
void check_program_state(const ServerOptions& options,
                         const StoredSnapshot& backup) {
  if (backup.is_damaged && !options.state_machine.empty()) {
    refuse("cannot restore: " + options.restore_file +
           " is damaged, so the program's state may not be whole; nothing was "
           "changed. Take a backup, or another node's directory. Without "
           "--state-machine, the keys alone are restored");
  }
}

// Makes the final changes to a backup, after all checks have passed.
void revise(const ServerOptions& options, StoredSnapshot& backup) {
  backup.snapshot.offsets.is_step_due = true;  // so that fencing tokens rise
  // --accept-responses records how a user's program responds now. Nodes whose
  // programs respond differently must not mix, so their Origins differ.
  backup.checksum ^= revise_backup(options, backup.snapshot.others_commands);
  // If the old cluster still runs, somebody is only testing the backup. Then
  // the new cluster must not claim to be the old one's successor.
  std::vector<std::string>& former = backup.snapshot.former_clusters;
  const Index last = backup.last.index;
  if (is_alive(former.back(), backup.configuration.members, last)) {
    log_warning("the cluster " + former.back() +
                " is still running, so this one does not take its place");
    former.clear();
  }
}

// Reads the backup that `options` name: a file, or a node's data directory.
Result<StoredSnapshot> read_restored(const ServerOptions& options) {
  const std::string& path = options.restore_file;
  std::error_code error;  // on an error, the path counts as a file
  return std::filesystem::is_directory(path, error) ? salvage(path)
                                                    : read_backup(path);
}

// Reads the backup, and gives its cluster the new id.
StoredSnapshot backup_for(const ServerOptions& options) {
  refuse_beyond_memory(options.restore_file);
  auto backup = read_restored(options);
  if (!backup) {
    std::error_code error;
    const bool is_file =  // a data directory may be the only copy
        std::filesystem::is_regular_file(options.restore_file, error);
    refuse("cannot restore: " + backup.error().message +
           "; nothing was changed" + (is_file ? ". Take another backup" : ""));
  }
  check_program_state(options, *backup);
  std::string cluster_id = options.cluster.cluster_id;
  if (cluster_id == kBuiltInClusterId) {  // without --cluster FILE
    cluster_id += "-" + std::to_string(backup->checksum);
  }
  std::vector<std::string>& former = backup->snapshot.former_clusters;
  former.push_back(backup->cluster_id);
  if (std::ranges::count(former, cluster_id) > 0) {
    refuse("cannot restore: the backup is that of cluster " + cluster_id +
           ", and a restored cluster needs another id, or nodes of the old one "
           "could join it; nothing was changed. Choose another cluster_id in "
           "the file of --cluster");
  }
  backup->cluster_id = std::move(cluster_id);
  return std::move(*backup);
}

// Returns the state of the data directory at `path`, without creating it. Exits
// if the directory is in use.
DirectoryState state_of(const std::string& path) {
  std::error_code error;  // on an error, the restore says what is wrong
  if (!std::filesystem::is_directory(path, error)) return DirectoryState::kNew;
  PosixDirectory directory(path);
  return judge_directory(directory).state;
}

// Exits unless `directory` is new, and is empty apart from the files of an
// interrupted restore of the backup that ends with the entry `last`.
void check_empty(Directory& directory, EntryId last) {
  const DirectoryVerdict verdict = judge_directory(directory);
  if (verdict.state == DirectoryState::kDamaged) {
    refuse("cannot restore: the data directory " + directory.path() +
           " has had data, and " + verdict.damage +
           "; nothing was changed. To create a new cluster, give another "
           "--data-dir");
  }
  const auto is_leftover = [&](const std::string& name) {
    return number_of(name) != 0 || name.ends_with(".part") ||
           name == snapshot_name(last.index);
  };
  if (verdict.state != DirectoryState::kNew ||
      !std::ranges::all_of(directory.list(), is_leftover)) {
    refuse("cannot restore: the data directory " + directory.path() +
           " is not empty; nothing was changed. To create a new cluster, give "
           "another --data-dir. To continue with this one, start without "
           "--restore");
  }
  if (!verdict.doubt.empty()) log_warning(verdict.doubt);
}

}  // namespace

void restore(const ServerOptions& options) {
  const NodeId id = *options.id;
  const std::string path = path_of(options, id);
  if (options.restore_stays) {
    const DirectoryState state = state_of(path);
    if (state == DirectoryState::kDamaged) return;  // opening it will fail
    if (state == DirectoryState::kWhole) {
      return log_information("restoring nothing: " + path +
                             " has data, and the cluster continues with it");
    }
  }
  if (options.join) {
    refuse("cannot restore: the file of --cluster has no node " +
           std::to_string(id) +
           ", and a restored cluster begins with the nodes there; nothing was "
           "changed. Leave out --join or --restore");
  }
  StoredSnapshot backup = backup_for(options);
  auto directory = std::make_unique<PosixDirectory>(path);
  check_empty(*directory, backup.last);
  revise(options, backup);
  for (const std::string& name : directory->list()) directory->remove(name);
  note_creation(*directory);
  LogOwner owner = owner_of(options, id);
  owner.cluster_id = backup.cluster_id;
  const auto bytes = write_snapshot(
      *directory, owner, backup.last, owner.founding, backup.snapshot);
  if (!bytes) fatal("cannot restore: " + bytes.error().message);
  Storage::found(std::move(directory), owner, backup.last, backup.checksum);
  log_information("restored " + std::to_string(backup.snapshot.values.size()) +
                  " keys, up to entry " + std::to_string(backup.last.index) +
                  ", for the new cluster " + owner.cluster_id);
}

void check_restorable(const ServerOptions& options) {
  if (options.restore_file.empty()) return;
  const StoredSnapshot backup = backup_for(options);
  for (const NodeAddress& node : options.cluster.nodes) {
    const std::string path = path_of(options, node.id);
    std::error_code error;  // the node reports any error when it starts
    if (!std::filesystem::is_directory(path, error)) continue;
    PosixDirectory directory(path);
    check_empty(directory, backup.last);
  }
}

}  // namespace raft
