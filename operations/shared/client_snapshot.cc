// Downloads a backup, and verifies it. With `is_stale`, one server suffices.
#include "client/client.h"
#include "data_directory_backup.h"

namespace raft {

Reply Client::snapshot(const std::string& backup_path, bool is_stale) {
  const auto read = [](const std::string& file) -> Result<std::uint64_t> {
    const auto backup = read_backup(file);
    if (!backup) return tl::make_unexpected(backup.error());
    return backup->last.index;  // the last entry that the backup covers
  };
  return save_snapshot(backup_path, is_stale, read);
}

}  // namespace raft
