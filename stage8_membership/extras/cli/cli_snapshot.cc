#include "cli_snapshot.h"

#include <string>

#include "backup_directory.h"
#include "extras/disk/data_directory_backup.h"

namespace raft {

Reply run_snapshot_command(Client& client, const ClientOptions& options) {
  const auto save = [&](const std::string& file) {
    return client.snapshot(file, options.stale);
  };
  const auto read = [](const std::string& file) -> Result<BackupOrigin> {
    // Only the beginning of the backup is needed to identify it.
    const auto backup = read_backup(file, /*is_whole=*/false);
    if (!backup) return std::unexpected(backup.error());
    return BackupOrigin{
        backup->cluster_id, backup->last.term, backup->last.index};
  };
  return save_backup(client, options, {.save = save, .read = read});
}

}  // namespace raft
