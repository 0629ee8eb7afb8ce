#include "storage.h"

#include <utility>

#include "log_record.h"

namespace raft {

Result<std::unique_ptr<Storage>> Storage::open(
    std::unique_ptr<Directory> directory,
    const LogOwner& owner,
    std::uint64_t file_bytes) {
  auto recovered = recover_log(*directory, owner);
  if (!recovered) return std::unexpected(recovered.error());
  const bool has_members = recovered->has_members;
  std::unique_ptr<Storage> storage(new Storage(
      std::move(directory), owner, file_bytes, std::move(*recovered)));
  // No file names the members yet, as in a new directory.
  if (!has_members) storage->start_file(storage->end_.file + 1, 0);
  return storage;
}

Storage::Storage(std::unique_ptr<Directory> directory,
                 const LogOwner& owner,
                 std::uint64_t file_bytes,
                 Recovered recovered)
    : Journal(std::move(directory), file_bytes, std::move(recovered.end)),
      owner_(owner),
      log_(std::move(recovered.log)) {}

void Storage::append(const std::vector<Entry>& entries) {
  if (entries.empty()) return;
  // The batch's marker, and the one of write_marker().
  std::size_t bytes = 2 * marker_bytes();
  for (const Entry& entry : entries) bytes += entry_bytes(entry);
  if (end_.offset + bytes > file_->size()) start_file(end_.file + 1, bytes);
  std::string records;
  records.reserve(bytes);
  for (const Entry& entry : entries) append_entry(records, end_, entry);
  write_with_marker(std::move(records));
  file_->sync();
  synced_ = end_;
}

// With these records, no file needs an older one to be understood.
void Storage::start_file(std::uint64_t number, std::size_t bytes_min) {
  const FilePosition start{.file = number, .offset = 0};
  std::string records;
  append_record(records, start, RecordType::kIdentity, identity_of(owner_));
  append_record(records, start, RecordType::kMembers, members_of(owner_));
  append_base(records, start, EntryId{});
  create_file(number, std::move(records), bytes_min);
}

}  // namespace raft
