#include "common/journal/directory_state.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

#include "common/bytes.h"
#include "common/files/read_only_directory.h"
#include "common/journal/journal.h"
#include "common/journal/last_file.h"
#include "common/journal/record.h"
#include "common/logging.h"

namespace raft {
namespace {

std::string path_of_log(Directory& directory, std::uint64_t number) {
  return directory.path() + "/" + file_name(number);
}

bool has_log_file(Directory& directory, std::uint64_t number) {
  return std::ranges::binary_search(directory.list(), file_name(number));
}

// Returns the highest number of a log file, or 0 if there is no log file.
std::uint64_t last_log_number(Directory& directory) {
  std::uint64_t last = 0;
  for (const std::string& name : directory.list()) {
    last = std::max(last, number_of(name));
  }
  return last;
}

bool is_data_file(const std::string& name) {
  return number_of(name) != 0 || name.ends_with(".snapshot") ||
         name.ends_with(".part");
}

DirectoryVerdict damaged_file(Directory& directory,
                              std::uint64_t number,
                              const std::string& damage) {
  return {.state = DirectoryState::kDamaged,
          .damage = path_of_log(directory, number) + " " + damage};
}

std::string truncated_to(std::uint64_t size) {
  return "was truncated to " + std::to_string(size) + " bytes";
}

// Returns the bytes after the file's last complete record, if they begin with
// the length of a record that does not fit into the file. Otherwise returns "".
std::string overlong_record_in(const std::string& data, std::uint64_t number) {
  FilePosition end{.file = number, .offset = 0};
  while (const auto record = record_at(data, end)) end.offset += record->bytes;
  std::string rest = data.substr(end.offset);
  if (rest.find_first_not_of('\0') == rest.npos) return "";

  // A file that was copied without its trailing zeros is intact, even if its
  // last marker ended in some of those zeros.
  const std::string padded_rest = rest + std::string(marker_bytes(), '\0');
  const auto record = record_at(padded_rest, end, end.offset);
  if (record && record->type == RecordType::kSyncMarker) return "";

  return record_bytes(u32_at(padded_rest, 0)) > rest.size() ? rest : "";
}

// Whether a record that extends past the end of its file may be a torn write,
// and not a truncation. No checksum confirms its length, and a torn write may
// leave any bytes. But a truncation leaves a valid header, and a torn write
// leaves the zeros at the end of the file, where each batch keeps room for a
// marker.
bool may_be_torn(std::string_view overlong) {
  const std::size_t header_bytes = record_bytes(0);
  if (overlong.size() < header_bytes) return false;
  const auto type = static_cast<RecordType>(overlong[header_bytes - 1]);
  const bool is_known =
      RecordType::kIdentity <= type && type <= RecordType::kConfiguration;
  return !is_known || overlong.ends_with(std::string(marker_bytes(), '\0'));
}

bool has_first_records(Directory& directory, std::uint64_t number) {
  return read_first_records(directory, number, [](const Record&) {});
}

// Whether a crash may have interrupted the creation of the last file. If so,
// and it is not file 1, the previous file exists, because it is never deleted
// before that creation is complete.
bool may_be_unfinished(Directory& directory, std::uint64_t last) {
  if (last > 1 && !has_log_file(directory, last - 1)) return false;
  return !has_first_records(directory, last);
}

// Whether there are data files, but no `last` log file with its first records.
bool has_unfinished_log(Directory& directory, std::uint64_t last) {
  if (last != 0) return !has_first_records(directory, last);
  return std::ranges::any_of(directory.list(), is_data_file);
}

// Returns where the previous file ends, according to the first marker of file
// `number`. The result has file 0 if the log begins in `number`, or if damage
// hides the marker.
FilePosition end_before(Directory& directory, std::uint64_t number) {
  FilePosition end;
  read_first_records(directory, number, [&end](const Record& record) {
    if (record.type == RecordType::kSyncMarker) end = position_in(record);
  });
  return end.file < number ? end : FilePosition{};
}

// Checks that the log reaches the position `last`. Walks back through the
// files: each must exist, and be as long as its successor's first marker says.
DirectoryVerdict judge_files(Directory& directory, FilePosition last) {
  if (last.file == 0) return {.state = DirectoryState::kNew};
  for (FilePosition end = last; end.file != 0;
       end = end_before(directory, end.file)) {
    if (!has_log_file(directory, end.file)) {
      return damaged_file(directory, end.file, "is missing");
    }
    const std::uint64_t size = directory.open(file_name(end.file))->size();
    if (size < end.offset) {
      return damaged_file(
          directory,
          end.file,
          truncated_to(size) + ", from at least " + std::to_string(end.offset));
    }
  }
  if (!has_first_records(directory, last.file)) {
    return damaged_file(directory, last.file, "has lost its first records");
  }
  return {.state = DirectoryState::kWhole};
}

// Judges a log whose `last` file is later than the one in the directory's note.
// Either a crash came before the note was updated, or the note is empty or
// damaged.
DirectoryVerdict judge_unnoted(Directory& directory,
                               std::uint64_t last,
                               FilePosition noted) {
  auto file = directory.open(file_name(last));
  const std::uint64_t size = file->size();
  const std::string overlong = overlong_record_in(file->read(0, size), last);
  file.reset();  // The next steps open it again.
  if (!overlong.empty() && !may_be_torn(overlong)) {
    return damaged_file(
        directory, last, truncated_to(size) + ", in the middle of a record");
  }
  const FilePosition last_used{
      .file = may_be_unfinished(directory, last) ? last - 1 : last};
  DirectoryVerdict verdict = judge_files(directory, std::max(noted, last_used));
  if (!overlong.empty()) {
    verdict.doubt = path_of_log(directory, last) +
                    " ends with an incomplete record, and the file `lock` does "
                    "not note its size. That is a torn write, unless the file "
                    "was cut short: then acknowledged writes are missing";
  }
  return verdict;
}

}  // namespace

DirectoryVerdict judge_directory(Directory& directory) {
  const std::string lock =
      directory.path() + "/lock, which notes where the log ends, ";
  const std::optional<FilePosition> note = noted_end(directory);
  const bool is_note_lost = !note && directory.note().size() < marker_bytes();
  if (is_note_lost && std::ranges::any_of(directory.list(), is_data_file)) {
    return {
        .state = DirectoryState::kDamaged,
        .damage = lock + "is missing or cut short, as in an interrupted copy"};
  }
  const FilePosition noted = note.value_or(FilePosition{});
  const std::uint64_t last = last_log_number(directory);
  DirectoryVerdict verdict = last > noted.file
                                 ? judge_unnoted(directory, last, noted)
                                 : judge_files(directory, noted);
  if (verdict.state == DirectoryState::kDamaged) return verdict;
  if (is_note_blank(directory) && has_unfinished_log(directory, last)) {
    return {.state = DirectoryState::kDamaged,
            .damage = lock +
                      "is empty, and the last log file is missing or empty, as "
                      "in a copy onto a full disk"};
  }
  if (note) return verdict;
  if (verdict.state == DirectoryState::kWhole) {
    verdict.doubt = lock + "is damaged, as after a torn write, and is replaced";
    return verdict;
  }
  // The caller names a file that belongs in no data directory.
  if (last == 0 && !directory.list().empty() && is_note_lost) return verdict;
  return {.state = DirectoryState::kDamaged,
          .damage = lock + "is damaged, and the log is gone"};
}

DirectoryVerdict judge_directory(const std::string& path) {
  if (is_in_use(path)) return {.state = DirectoryState::kInUse};
  ReadOnlyDirectory directory(path);
  return judge_directory(directory);
}

Result<void> check_directory(Directory& directory, const std::string& advice) {
  const DirectoryVerdict verdict = judge_directory(directory);
  if (verdict.state == DirectoryState::kDamaged) {
    return corrupt_log(verdict.damage + ". No crash does that", advice);
  }
  if (!verdict.doubt.empty()) log_warning(verdict.doubt);
  return {};
}

}  // namespace raft
