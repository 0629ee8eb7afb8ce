// Looks for commands in the nodes' logs: see unused_data.h.
#include "learn/console/unused_data.h"

#include <filesystem>
#include <system_error>

#include "common/files/files.h"
#include "common/journal/record.h"

namespace raft {
namespace {

namespace fs = std::filesystem;

// Each stage's log_record.h has this layout of an entry: term (8), index (7),
// type (1), command. Raft's own entries have other types than kCommandType.
bool is_command(const Record& record) {
  constexpr std::size_t kTypeOffset = 15;
  constexpr char kCommandType = 0;
  return record.type == RecordType::kEntry &&
         record.payload.size() > kTypeOffset &&
         record.payload[kTypeOffset] == kCommandType;
}

bool is_log_without_command(const fs::path& file) {
  FilePosition position{.file = number_of(file.filename())};
  if (position.file == 0) return false;
  const std::string data = readable_part_of(file);
  std::error_code error;
  if (data.size() != fs::file_size(file, error)) return false;
  while (const auto record = record_at(data, position)) {
    if (is_command(*record)) return false;
    position.offset += record->bytes;
  }
  // Anything but zeros is a damaged record, which commands may follow.
  return data.find_first_not_of('\0', position.offset) == std::string::npos;
}

}  // namespace

bool is_unused_data(const std::string& data_dir) {
  std::error_code error;
  for (fs::recursive_directory_iterator entry(data_dir, error);
       entry != fs::recursive_directory_iterator();
       entry.increment(error)) {
    const fs::path& path = entry->path();
    if (entry->is_directory(error) || path.filename() == "lock") continue;
    if (!is_log_without_command(path)) return false;
  }
  return !error;
}

}  // namespace raft
