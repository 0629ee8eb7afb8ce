// Rotates backups in a directory: each gets a new file, and only the latest
// ones are kept.
//
//   /var/backups/raft-kv-production-2026-12-23-030000-0-3735928559
//
// The time in the name is only for people. Backups are ordered by their last
// log entry, because a clock may be wrong. Two clusters may have the same id,
// so the name ends with the log's origin, which is unique. Files with other
// names, with a damaged beginning, or from other clusters are neither counted
// nor deleted.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "common/api/reply.h"
#include "common/cli/client_options.h"
#include "common/client/client.h"
#include "common/result.h"

namespace raft {

// A backup's metadata: its cluster, and the last log entry that it covers.
struct BackupOrigin {
  std::string cluster_id = {};
  std::uint64_t last_term = 0;
  std::uint64_t last_index = 0;
};

// How a stage saves and reads its backups.
struct BackupFiles {
  // Saves a backup to `file`. The reply's value is the backup's last log index.
  std::function<Reply(const std::string& file)> save = {};
  // Reads the beginning of a backup. Fails if that is damaged.
  std::function<Result<BackupOrigin>(const std::string& file)> read = {};
};

struct BackupDirectory {
  std::string path = {};
  std::string cluster_id = {};
  std::string log_origin = {};  // empty if the server is too old to tell
  std::uint64_t keep = 0;  // how many backups to keep; 0 keeps all
};

// Saves a new backup, and returns its path as the reply's value. Only then
// deletes older backups. Deletes none if one has a later term or index than the
// new one, because the cluster may have lost its data and started over. The
// reply's message reports that case, and names damaged files.
Reply save_in(const BackupDirectory& directory, const BackupFiles& files);

// Runs the command `snapshot`. Without --stale, reports a saved backup to the
// leader, so that an alert can fire when there has been none for too long.
Reply save_backup(Client& client,
                  const ClientOptions& options,
                  const BackupFiles& files);

}  // namespace raft
