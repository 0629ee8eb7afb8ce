#include "common/journal/last_file.h"

#include <algorithm>
#include <string>

#include "common/check.h"
#include "common/files/for_operator.h"

namespace raft {
namespace {

// The note is encoded as a sync marker that names the end of the file, which
// gives it a checksum.
std::string note_of(FilePosition end) {
  std::string note;
  append_marker(note, {}, end);
  return note;
}

}  // namespace

void note_creation(Directory& directory) {
  if (!is_note_blank(directory)) return;
  directory.set_note(note_of({}));
  if (is_note_blank(directory)) {
    fatal("cannot write " + directory.path() +
          "/lock: No space left on device" +
          for_operator("; the node stops. Make room and start it again"));
  }
}

// A crash during note_creation() may leave zeros in place of any of its bytes.
bool is_note_blank(Directory& directory) {
  const std::string note = directory.note();
  const std::string first = note_of({});
  const auto is_part = [](char is, char due) { return is == due || is == 0; };
  return note.empty() ||
         (note != first && std::ranges::equal(note, first, is_part));
}

void note_last_file(Directory& directory,
                    std::uint64_t number,
                    std::uint64_t bytes) {
  const FilePosition end{.file = number, .offset = bytes};
  if (end == noted_end(directory).value_or(FilePosition{})) return;
  directory.set_note(note_of(end));
}

std::optional<FilePosition> noted_end(Directory& directory) {
  if (is_note_blank(directory)) return FilePosition{};
  const std::string note = directory.note();
  const auto marker = record_at(note, {});
  if (!marker || marker->type != RecordType::kSyncMarker) return std::nullopt;
  return position_in(*marker);
}

}  // namespace raft
