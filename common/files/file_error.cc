#include "common/files/file_error.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <optional>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

namespace raft {
namespace {

namespace fs = std::filesystem;

std::string name_of(uid_t user) {
  const passwd* known = getpwuid(user);
  return known == nullptr ? std::to_string(user) : known->pw_name;
}

std::optional<struct stat> status_of(const fs::path& file) {
  struct stat status = {};
  if (stat(file.c_str(), &status) != 0) return std::nullopt;
  return status;
}

// Returns the path that root can safely chown to `user` to make `denied`
// usable. Returns an empty path if others may need it, as with /root or the
// keys in /etc/ssl.
fs::path path_to_chown(const std::string& user, const fs::path& denied) {
  for (fs::path at = denied; at.has_relative_path(); at = at.parent_path()) {
    // Suggest the node's whole directory, because one start as root may have
    // affected all its files.
    if (at.filename().string().starts_with("node-")) return at;
    if (at.filename() == user) return denied;
  }
  return {};
}

}  // namespace

bool has_no_inode(const std::string& path) {
  struct statvfs disk = {};
  return statvfs(existing_part_of(path).c_str(), &disk) == 0 &&
         disk.f_files > 0 && disk.f_favail == 0;
}

fs::path existing_part_of(const std::string& path) {
  std::error_code error;  // on an error, the result is empty
  fs::path part = fs::absolute(path, error);
  while (!status_of(part) && part.has_relative_path()) {
    part = part.parent_path();
  }
  return part;
}

std::string file_error(const std::string& path, int error, uid_t user) {
  const std::string reason = std::strerror(error);
  const fs::path wanted = fs::absolute(path);
  if (error == ENOSPC && has_no_inode(wanted)) {
    return reason + ": the disk has too many files, and no inode left (df -i)";
  }
  if (error == EFBIG) {
    return reason +
           ": the file exceeds this process's size limit (ulimit -f, "
           "LimitFSIZE)";
  }
  if (error != EACCES) return reason;
  // A file in an inaccessible directory can't be examined, so look at its
  // nearest visible ancestor.
  const fs::path denied = existing_part_of(path);
  const auto status = status_of(denied);
  if (!status || status->st_uid == user) return reason;
  const std::string name = name_of(user);
  const std::string found = reason + ": " + denied.string() +
                            " belongs to the user " + name_of(status->st_uid) +
                            ", and this process runs as " + name;
  // If `denied` is only an accessible parent in which `path` can't be created,
  // give no advice.
  const bool is_closed = access(denied.c_str(), X_OK) != 0;
  if (denied != wanted && !is_closed) return found;
  if (const fs::path target = path_to_chown(name, denied); !target.empty()) {
    return found + ". As root: chown -R " + name + " " + target.string();
  }
  if (wanted.filename().string().starts_with("node-")) {
    return found + ". Choose a folder that it may enter";
  }
  return found +
         ". As root, put a copy where it may read it: install -m 400 -o " +
         name + " " + wanted.string() + " FOLDER";
}

}  // namespace raft
