#include "snapshots.h"

#include <algorithm>
#include <utility>

#include "common/bytes.h"
#include "disk/log_record.h"
#include "file_stand_ins.h"

namespace raft {
namespace {

// The name of a snapshot's file until it is durable.
constexpr char kSavedName[] = "saved.part";

// A snapshot is synced after this many bytes, because one fsync of a large file
// would delay the log's fsyncs.
constexpr std::size_t kSavedSyncBytes = 4 * 1024 * 1024;

// Appends the header that append_record() would write for `state`, but not the
// state itself, so that it need not be copied.
void append_state_header(std::string& records, std::string_view state) {
  const char type = static_cast<char>(RecordType::kState);
  std::string covered;  // the checksum covers these bytes, then the state
  append_u64(covered, 0);
  append_u64(covered, records.size());
  covered += type;
  Crc32 crc;
  crc.update(covered.data(), covered.size());
  crc.update(state.data(), state.size());
  append_u32(records, static_cast<std::uint32_t>(state.size()));
  append_u32(records, crc.checksum());
  records += type;
}

}  // namespace

std::string Disk::Snapshots::path_of(Index last) const {
  return directory_.path() + "/" + snapshot_name(last);
}

void Disk::Snapshots::write(const SnapshotLabel& label,
                            std::string_view state) {
  if (state.size() > UINT32_MAX) {
    fail("cannot write " + path_of(label.last) + ": the state has " +
         std::to_string(state.size()) + " bytes, and must be below 4 GiB");
  }
  std::string records;
  append_record(
      records, {}, RecordType::kConfiguration, encode(label.configuration));
  append_state_header(records, state);
  const std::lock_guard lock(write_mutex_);
  auto file = directory_.create(kSavedName);
  file->write(0, records);
  std::size_t written_bytes = 0;
  do {
    file->write(records.size() + written_bytes,
                state.substr(written_bytes, kSavedSyncBytes));
    file->sync();
    written_bytes += kSavedSyncBytes;
  } while (written_bytes < state.size());
  file.reset();
  directory_.rename(kSavedName, snapshot_name(label.last));
  directory_.sync();
}

std::optional<Disk::Snapshots::Content> Disk::Snapshots::read(Index last) {
  const auto file = open(last);
  const std::string records = file ? file->read(0, file->size()) : "";
  const auto first = record_at(records, {});
  if (!first) return std::nullopt;
  const auto state = record_at(records, {.offset = first->bytes});
  auto configuration = decode_configuration(first->payload);
  if (!state || !configuration) return std::nullopt;
  return Content{std::move(*configuration), std::string(state->payload)};
}

bool Disk::Snapshots::fill(NodeId to,
                           InstallSnapshot& chunk,
                           std::size_t bytes_max) {
  const Index last = chunk.last_included_index;
  std::unique_lock lock(mutex_);
  const bool is_known_damaged = damaged_.contains(last);
  if (is_known_damaged && damaged_[last] == Damage::kContent) return false;
  const auto is_read =
      result_of([&] { return read_chunk(to, chunk, bytes_max); });
  if (is_read && *is_read) return true;
  const bool is_deleted = last < compaction_.base.index &&
                          !compaction_.snapshots_in_use.contains(last);
  if (is_deleted) return false;
  damaged_[last] = is_read ? Damage::kContent : Damage::kReadError;
  lock.unlock();
  if (is_known_damaged) return false;
  log_warning((is_read ? path_of(last) + " is damaged or missing"
                       : is_read.error().message) +
              "; node " + std::to_string(to) +
              " waits for the next snapshot, which replaces it");
  return false;
}

// A follower that starts over after it got the whole file may have found it
// damaged. Only then does the leader take the time to verify the file.
bool Disk::Snapshots::read_chunk(NodeId to,
                                 InstallSnapshot& chunk,
                                 std::size_t bytes_max) {
  const Index last = chunk.last_included_index;
  const bool starts_over =
      chunk.offset == 0 && std::exchange(sent_whole_[to], 0) == last;
  if (starts_over && !read(last)) return false;
  const auto file = open(last);
  if (!file || chunk.offset > file->size()) return false;
  chunk.data = file->read(chunk.offset, bytes_max);
  chunk.size = file->size();
  chunk.done = chunk.offset + chunk.data.size() == chunk.size;
  if (chunk.done) sent_whole_[to] = last;
  return true;
}

void Disk::Snapshots::note_compaction(const Compaction& compaction) {
  const std::lock_guard lock(mutex_);
  compaction_ = compaction;
}

bool Disk::Snapshots::has_damage() const {
  const std::lock_guard lock(mutex_);
  return !damaged_.empty();
}

void Disk::Snapshots::restart_transfers(RaftNode& node) {
  const std::lock_guard lock(mutex_);
  for (const auto& [last, damage] : damaged_) node.restart_transfers(last);
  damaged_.clear();
}

std::unique_ptr<File> Disk::Snapshots::open(Index last) {
  const std::string name = snapshot_name(last);
  const bool exists = std::ranges::count(directory_.list(), name) > 0;
  return exists ? directory_.open(name) : nullptr;
}

}  // namespace raft
