#include "common/program/user_directory.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <pwd.h>
#include <system_error>
#include <unistd.h>

namespace raft {
namespace {

// For "~", or "~USER". Null if nobody knows it.
const char* home_of(const std::string& user) {
  const char* const home = std::getenv("HOME");
  if (user.empty() && home != nullptr) return home;
  const passwd* const entry =
      user.empty() ? getpwuid(getuid()) : getpwnam(user.c_str());
  return entry == nullptr ? nullptr : entry->pw_dir;
}

}  // namespace

std::string in_user_directory(const std::string& file) {
  const char* const directory = std::getenv("BUILD_WORKING_DIRECTORY");
  const std::string path =
      std::filesystem::path(directory == nullptr ? "" : directory) / file;
  std::error_code error;
  if (!file.starts_with('~') || std::filesystem::exists(path, error)) {
    return path;
  }
  const std::size_t end = std::min(file.find('/'), file.size());
  const char* const home = home_of(file.substr(1, end - 1));
  return home == nullptr ? path : home + file.substr(end);
}

std::string in_user_directory_or_stream(const std::string& file) {
  return file == "-" ? file : in_user_directory(file);
}

bool enter_user_directory() {
  const char* const directory = std::getenv("BUILD_WORKING_DIRECTORY");
  if (directory == nullptr || *directory == '\0') return true;
  if (::chdir(directory) != 0) return false;
  ::setenv("PWD", directory, 1);
  // The command may change its directory, and then start one of our programs.
  ::unsetenv("BUILD_WORKING_DIRECTORY");
  return true;
}

}  // namespace raft
