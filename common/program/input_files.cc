#include "common/program/input_files.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <fstream>
#include <sys/mman.h>
#include <system_error>
#include <unistd.h>

#include "common/check.h"
#include "common/program/user_directory.h"

namespace raft {
namespace {

bool is_read_once(const std::string& file) {
  // These paths also need a copy, because they name other files in another
  // process.
  for (const char* own : {"/dev/stdin", "/dev/fd/", "/proc/self/fd/"}) {
    if (file.starts_with(own)) return true;
  }
  std::error_code error;  // on an error, the file counts as no pipe
  return std::filesystem::is_fifo(file, error);
}

std::string copy_of(const std::string& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) return file;
  // The copy must stay open across exec, because this process may become the
  // launcher.
  const int copy = memfd_create("input", 0);
  CHECK(copy >= 0);
  const std::string path =
      "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(copy);
  std::ofstream(path, std::ios::binary) << in.rdbuf();
  return path;
}

}  // namespace

void keep_input_files(const std::vector<std::string>& options,
                      int argc,
                      char** argv) {
  static std::deque<std::string> kept;  // owns the new strings in argv
  for (int i = 1; i < argc; ++i) {
    const std::string argument = argv[i];
    const std::size_t equals = std::min(argument.find('='), argument.size());
    const bool is_input = std::ranges::any_of(options, [&](const auto& name) {
      return argument.substr(0, equals) == "--" + name;
    });
    if (!is_input) continue;
    const bool is_apart = equals == argument.size();
    if (is_apart && ++i == argc) return;
    const std::string begin = is_apart ? "" : argument.substr(0, equals + 1);
    const std::string file = in_user_directory(argv[i] + begin.size());
    if (is_read_once(file)) {
      argv[i] = kept.emplace_back(begin + copy_of(file)).data();
    }
  }
}

}  // namespace raft
