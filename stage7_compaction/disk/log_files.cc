#include "log_files.h"

#include <algorithm>

#include "common/files/for_operator.h"
#include "common/journal/directory_state.h"
#include "common/journal/journal.h"
#include "log_record.h"

namespace raft {
namespace {

// The numbers of all log files, in their order.
Result<std::vector<std::uint64_t>> list_logs(Directory& directory) {
  std::vector<std::uint64_t> numbers;
  for (const std::string& name : directory.list()) {
    if (const std::uint64_t number = number_of(name); number != 0) {
      numbers.push_back(number);
    } else if (!name.ends_with(".snapshot") && !name.ends_with(".part")) {
      return wrong_file(directory, name, numbers.size() + 1);
    }
  }
  return numbers;
}

// Fails without the snapshot after which the log begins, and when there is a
// snapshot, or a part of one, but no log: that one was lost.
Result<void> check_snapshot(Directory& directory, const LogFiles& log) {
  const std::string expected = snapshot_name(log.base.index);
  const std::vector<std::string> names = directory.list();
  const bool has_any = std::ranges::any_of(names, [](const auto& name) {
    return name.ends_with(".snapshot") || name.ends_with(".part");
  });
  if (log.first == log.end && has_any) {
    return failure("the data directory " + directory.path() +
                   " has a snapshot, but no log that begins after it" +
                   for_operator("; nothing was changed. Replace the node"));
  }
  if (log.base.index == 0 || std::ranges::binary_search(names, expected)) {
    return {};
  }
  return failure("the data directory " + directory.path() + " lacks " +
                 expected + ", which its log depends on" +
                 for_operator("; nothing was changed. Restore the file, or "
                              "replace the node"));
}

}  // namespace

FileHeader read_header(Directory& directory, std::uint64_t number) {
  FileHeader header;
  const auto take = [&](const Record& record) {
    switch (record.type) {
      case RecordType::kBase:
        header.base = base_in(record);
        break;
      case RecordType::kSyncMarker:
        // A log that names no base has all entries.
        if (!header.base) header.base = EntryId{};
        break;
      default:
        break;
    }
  };
  header.is_unfinished = !read_first_records(directory, number, take);
  return header;
}

Result<LogFiles> find_log_files(Directory& directory) {
  const auto logs = list_logs(directory);
  if (!logs) return std::unexpected(logs.error());
  const auto whole = check_directory(directory, /*advice=*/"");
  if (!whole) return std::unexpected(whole.error());
  LogFiles found;
  auto last = logs->end();
  if (last != logs->begin() &&
      read_header(directory, *(last - 1)).is_unfinished) {
    --last;
  }
  if (last != logs->begin()) {
    const FileHeader header = read_header(directory, *(last - 1));
    found.base = header.base.value_or(EntryId{});
  }
  // A file that was begun with another base than the last one is older than the
  // snapshot. A damaged file counts: its reader finds the damage.
  const auto first = std::find_if(logs->begin(), last, [&](auto number) {
    return read_header(directory, number).base.value_or(found.base) ==
           found.base;
  });
  if (first != last) found.first = *first;
  std::uint64_t next = found.first;
  for (auto log = first; log != logs->end(); ++log, ++next) {
    if (*log != next) return wrong_file(directory, file_name(*log), next);
  }
  found.end = found.first + static_cast<std::uint64_t>(last - first);
  const auto checked = check_snapshot(directory, found);
  if (!checked) return std::unexpected(checked.error());
  return found;
}

void remove_obsolete_files(Directory& directory, const LogFiles& log) {
  const std::string snapshot = snapshot_name(log.base.index);
  for (const std::string& name : directory.list()) {
    const std::uint64_t number = number_of(name);
    const bool is_needed = number == 0 ? name == snapshot : number >= log.first;
    if (!is_needed) directory.remove(name);
  }
}

}  // namespace raft
