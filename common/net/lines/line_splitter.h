// Splits the bytes of a connection into lines. TCP keeps no boundaries, so one
// receive may bring several lines, or only a part of one.
//
// Inside common/ only; belongs to the connection's thread.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace raft {

class LineSplitter {
 public:
  // The input buffer, to which the caller appends received bytes. Once next()
  // has returned nothing, it holds only the beginning of an incomplete line.
  std::string& bytes() { return bytes_; }

  // The next complete line, without its newline; valid until the next call.
  std::optional<std::string_view> next() {
    const std::size_t end = bytes_.find('\n', searched_);
    if (end == std::string::npos) {
      bytes_.erase(0, start_);
      start_ = 0;
      searched_ = bytes_.size();
      return std::nullopt;
    }
    const std::string_view line(bytes_.data() + start_, end - start_);
    start_ = searched_ = end + 1;
    return line;
  }

 private:
  std::string bytes_;
  std::size_t start_ = 0;  // the offset of the next line in bytes_
  std::size_t searched_ = 0;  // the search for its newline resumes here
};

}  // namespace raft
