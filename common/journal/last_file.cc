#include "common/journal/last_file.h"

#include <string>

namespace raft {

// The note is encoded as a sync marker that names the end of the file, which
// gives it a checksum.
void note_last_file(Directory& directory,
                    std::uint64_t number,
                    std::uint64_t bytes) {
  const FilePosition end{.file = number, .offset = bytes};
  if (end == noted_end(directory).value_or(FilePosition{})) return;
  std::string note;
  append_marker(note, {}, end);
  directory.set_note(note);
}

std::optional<FilePosition> noted_end(Directory& directory) {
  const std::string note = directory.note();
  // Zeros count as no note, because a crash may have come between allocating
  // and writing the first note.
  if (note.empty() || note == std::string(marker_bytes(), '\0')) {
    return FilePosition{};
  }
  const auto marker = record_at(note, {});
  if (!marker || marker->type != RecordType::kSyncMarker) return std::nullopt;
  return position_in(*marker);
}

}  // namespace raft
