#include "common/journal/record_file.h"

#include <utility>

namespace raft {
namespace {

// RecordWriter writes and syncs its buffer when it has reached this size.
constexpr std::size_t kSyncBytes = 4 * 1024 * 1024;

// RecordReader reads this many bytes at a time.
constexpr std::size_t kReadBytes = 256 * 1024;

// An upper bound on a record's size: a chunk of the store has 64 KiB plus one
// value. It keeps a damaged length field from making the reader load the whole
// file.
constexpr std::size_t kRecordBytesMax = 2 * 1024 * 1024;

}  // namespace

bool RecordWriter::flush_if_large() {
  return records_.size() < kSyncBytes || flush();
}

bool RecordWriter::flush() {
  if (!file_->try_allocate(end_.offset + records_.size())) return false;
  file_->write(end_.offset, records_);
  file_->sync();
  end_.offset += records_.size();
  records_.clear();
  return true;
}

RecordReader::RecordReader(File& file)
    : read_([&file, offset = std::uint64_t{0}](std::size_t size) mutable {
        std::string data = file.read(offset, size);
        offset += data.size();
        return data;
      }) {}

std::optional<Record> RecordReader::next() {
  auto record = record_at(data_, next_, start_);
  // The record may extend beyond the buffer, so read more and retry.
  while (!record && start_ + data_.size() < next_.offset + kRecordBytesMax) {
    data_.erase(0, next_.offset - start_);
    start_ = next_.offset;
    const std::string more = read_(kReadBytes);
    if (more.empty()) break;
    data_ += more;
    record = record_at(data_, next_, start_);
  }
  if (record) next_.offset += record->bytes;
  return record;
}

bool salvage_records(const std::string& path,
                     std::uint64_t number,
                     const std::function<void(const Record&)>& take) {
  const std::string data = readable_part_of(path);
  bool has_skipped = false;
  bool lacks_record = false;
  FilePosition at{.file = number, .offset = 0};
  // The unused part of a log file is zeros, in which no record begins.
  const std::size_t used = data.find_last_not_of('\0') + 1;
  while (at.offset < used) {
    const auto record = record_at(data, at);
    // A damaged record does not tell where the next one begins, so try every
    // byte offset.
    at.offset += record ? record->bytes : 1;
    if (record) take(*record);
    lacks_record |= record && has_skipped;
    has_skipped |= !record;
  }
  return lacks_record;
}

}  // namespace raft
