#include "common/files/text_file.h"

#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <memory>
#include <sstream>
#include <sys/stat.h>
#include <unistd.h>

#include <Poco/UTF8String.h>

#include "common/files/file_error.h"
#include "common/json.h"

namespace raft {
namespace {

// `name` is for the errors.
Result<std::string> read_all(std::FILE& in,
                             const std::string& name,
                             std::size_t bytes_max) {
  std::string text;
  char chunk[4096];
  while (const std::size_t size = std::fread(chunk, 1, sizeof chunk, &in)) {
    text.append(chunk, size);
    if (text.size() <= bytes_max) continue;
    return failure(name + ": has more than " + std::to_string(bytes_max) +
                   " bytes");
  }
  if (std::ferror(&in) != 0) return failure(name + ": " + std::strerror(errno));
  return text;
}

}  // namespace

bool is_stdout(const std::string& path) {
  if (path == "-") return true;
  struct stat named = {};
  struct stat out = {};
  return stat(path.c_str(), &named) == 0 && fstat(STDOUT_FILENO, &out) == 0 &&
         named.st_dev == out.st_dev && named.st_ino == out.st_ino;
}

// Not std::ifstream, which does not say why it fails.
Result<std::string> read_file(const std::string& file, std::size_t bytes_max) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> in(
      std::fopen(file.c_str(), "re"), &std::fclose);
  if (!in) return failure(file + ": " + file_error(file, errno));
  return read_all(*in, file, bytes_max);
}

Result<std::string> read_file_or_stdin(const std::string& file,
                                       std::size_t bytes_max) {
  if (file == "-") return read_all(*stdin, "stdin", bytes_max);
  return read_file(file, bytes_max);
}

Result<void> check_utf8(std::string_view text) {
  if (first_bad_utf8(text)) return failure("not UTF-8: save it as UTF-8");
  if (text.find('\0') == std::string_view::npos) return {};
  return failure(
      "not UTF-8 text: it has a NUL byte, as in UTF-16 or after a power cut");
}

Result<std::string> read_text_file(const std::string& file) {
  auto text = read_file(file, SIZE_MAX);
  if (!text) return text;
  Poco::UTF8::removeBOM(*text);
  std::istringstream lines(*text);
  std::string line;
  for (std::size_t number = 1; std::getline(lines, line); ++number) {
    if (const auto checked = check_utf8(line); !checked) {
      return failure(file + ", line " + std::to_string(number) + ": " +
                     checked.error().message);
    }
  }
  return text;
}

}  // namespace raft
