// Files that users write for a program: lists of addresses, options.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "common/result.h"

namespace raft {

// True for "-", and for every other name of what stdout is.
bool is_stdout(const std::string& path);

// All bytes of `file`. The error of a failure names the file and the reason.
// Fails, too, when there are more than `bytes_max`, after reading little more.
Result<std::string> read_file(const std::string& file, std::size_t bytes_max);

// Like read_file(), but "-" stands for stdin.
Result<std::string> read_file_or_stdin(const std::string& file,
                                       std::size_t bytes_max);

// Fails unless `text` is UTF-8 without a NUL byte. The error says what to do.
Result<void> check_utf8(std::string_view text);

// The text of `file`, without a byte order mark. Fails like read_file(), and
// names the first line that check_utf8() refuses.
Result<std::string> read_text_file(const std::string& file);

}  // namespace raft
