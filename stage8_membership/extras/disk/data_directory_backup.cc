#include "data_directory_backup.h"

#include "input_file.h"

namespace raft {

Result<StoredSnapshot> read_backup(const std::string& file, bool is_whole) {
  InputFile in(file);
  std::uint64_t bytes = 0;
  const auto read = [&](std::size_t size) {
    std::string data = in.read(size);
    bytes += data.size();
    return data;
  };
  RecordReader reader(read);
  // Reads up to the file's last record, or the one that names the last entry.
  auto backup =
      decode(reader, file, is_whole ? RecordType::kEnd : RecordType::kBase);
  // Read to the end of the file, to get its size and checksum.
  while (backup && is_whole && !read(64 * 1024).empty()) continue;
  if (!in.error().empty()) return failure("cannot read " + in.error());
  // A shell's ">>" may have appended a newer backup to an older one.
  if (backup && is_whole && bytes > reader.offset()) {
    return failure(file + " has more data after a complete backup of " +
                   std::to_string(reader.offset()) +
                   " bytes: is the newest one at its end?");
  }
  if (backup) backup->checksum = in.crc32();
  return backup;
}

}  // namespace raft
