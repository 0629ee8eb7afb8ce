// Looks for commands in the nodes' logs: see unused_data.h.
#include "learn/console/unused_data.h"

#include <fcntl.h>
#include <filesystem>
#include <system_error>
#include <unistd.h>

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

void free_trailing_zeros(const fs::path& file) {
  const std::string data = readable_part_of(file);
  const auto used = static_cast<off_t>(data.find_last_not_of('\0') + 1);
  const int descriptor = open(file.c_str(), O_WRONLY | O_CLOEXEC);
  if (descriptor < 0) return;
  fallocate(descriptor,
            FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE,
            used,
            std::ssize(data) - used);
  close(descriptor);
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

void free_unused_space(const std::string& data_dir) {
  std::error_code error;
  for (fs::recursive_directory_iterator entry(data_dir, error);
       entry != fs::recursive_directory_iterator();
       entry.increment(error)) {
    const fs::path& path = entry->path();
    if (number_of(path.filename()) != 0) free_trailing_zeros(path);
  }
}

}  // namespace raft
