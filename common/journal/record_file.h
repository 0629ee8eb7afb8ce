// Writes and reads a file of records that is written once, sequentially, such
// as a snapshot. Nobody reads the file before all of it is durable.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "common/files/files.h"
#include "common/journal/record.h"

namespace raft {

class RecordWriter {
 public:
  explicit RecordWriter(std::unique_ptr<File> file) : file_(std::move(file)) {}

  // The caller appends encoded records to the buffer records(), which will be
  // written at the file position start().
  std::string& records() { return records_; }
  FilePosition start() const { return end_; }

  // These two write and sync the buffered records, and return false if the disk
  // is full. Call flush_if_large() often, because one large sync at the end
  // would delay the log's syncs.
  bool flush_if_large();
  bool flush();

 private:
  const std::unique_ptr<File> file_;
  // The end of the durable part of the file. Its file number is always 0,
  // because such a file may get any name.
  FilePosition end_;
  std::string records_;
};

// Reads a file's records one by one, because loading the whole file could need
// too much memory.
class RecordReader {
 public:
  // Reads the next `size` bytes of the file, or fewer at its end.
  using Read = std::function<std::string(std::size_t size)>;

  explicit RecordReader(Read read) : read_(std::move(read)) {}
  explicit RecordReader(File& file);

  std::uint64_t offset() const { return next_.offset; }

  // The next record, valid until the next call; nothing if it is damaged.
  std::optional<Record> next();

 private:
  const Read read_;
  std::string data_;  // the buffered bytes, from file offset `start_` on
  std::uint64_t start_ = 0;
  FilePosition next_;
};

// Passes each intact record of a damaged file to `take`. Returns whether a
// record is missing before an intact one. `number` is the log file's number, or
// 0 for any other file.
bool salvage_records(const std::string& path,
                     std::uint64_t number,
                     const std::function<void(const Record&)>& take);

}  // namespace raft
