#include "common/server/set_up_snapshots.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "common/files/file_error.h"
#include "common/program/usable_memory.h"

namespace raft {

void set_up_snapshots(ServerOptions& options) {
  std::error_code error;  // on an error, the disk counts as unlimited
  const auto disk =
      std::filesystem::space(existing_part_of(options.data_dir), error);
  const std::uint64_t usual_bytes =
      usual_data_bytes(usable_memory_bytes(), disk.capacity);
  if (options.is_usual_data_limit) options.data_bytes_max = usual_bytes;
  if (options.is_usual_log_limit) {
    options.snapshot_log_bytes =
        std::min(options.snapshot_log_bytes, usual_bytes);
  }
}

}  // namespace raft
