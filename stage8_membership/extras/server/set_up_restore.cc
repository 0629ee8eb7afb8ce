#include "set_up_restore.h"

#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "common/files/denied_files.h"
#include "common/program/service.h"
#include "server_storage.h"

namespace raft {
namespace {

// Exits if the backup is compressed, as archived backups often are. Does not
// check a pipe, which can be read only once.
void check_not_compressed(const std::string& backup) {
  constexpr std::pair<std::string_view, const char*> kKinds[] = {
      {"\x1f\x8b", "gzip"},
      {"\x28\xb5\x2f\xfd", "zstd"},
      {"\xfd\x37zXZ", "xz"},
      {"BZh", "bzip2"},
      {"\x04\x22\x4d\x18", "lz4"},
      {"PK\x03\x04", "zip"}};
  std::error_code error;
  if (!std::filesystem::is_regular_file(backup, error)) return;
  std::string start(8, '\0');
  std::ifstream(backup, std::ios::binary).read(start.data(), 8);
  for (const auto& [bytes, name] : kKinds) {
    if (!start.starts_with(bytes)) continue;
    refuse("cannot restore: " + backup + " is compressed by " + name +
           "; nothing was changed. Uncompress it first");
  }
}

}  // namespace

void set_up_restore(const ServerOptions& options) {
  if (options.restore_file.empty()) return;
  // If the config file still names a backup, but the node has its data, the
  // backup is no longer needed.
  if (options.restore_stays && has_stored_data(options)) return;
  check_not_compressed(options.restore_file);
  const std::string denied = denied_in(options.restore_file);
  if (denied.empty()) return;
  refuse("cannot restore: " + denied + "; nothing was changed");
}

}  // namespace raft
