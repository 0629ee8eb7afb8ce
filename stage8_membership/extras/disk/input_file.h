// A file that is read once, from its beginning to its end, in pieces: it may be
// large, or a pipe.
//
//   InputFile in(name);
//   for (std::string data = in.read(1000); !data.empty(); data = in.read(1000))
//   if (!in.error().empty()) return failure("cannot read " + in.error());
//
// Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <string>

namespace Poco {
class Checksum;
}

namespace raft {

class InputFile {
 public:
  explicit InputFile(std::string name);
  ~InputFile();

  // Returns the next `size` bytes, or fewer at the end of the file or after an
  // error.
  std::string read(std::size_t size);

  // Returns "NAME: REASON" if opening or reading has failed, and otherwise "".
  const std::string& error() const { return error_; }

  // The CRC-32 of all bytes that read() has returned, as crc32() in files.h
  // computes it.
  std::uint32_t crc32() const;

 private:
  const std::string name_;
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
  const std::unique_ptr<Poco::Checksum> checksum_;
  std::string error_;
};

}  // namespace raft
