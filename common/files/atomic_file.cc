#include "common/files/atomic_file.h"

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "common/files/file_error.h"
#include "common/files/text_file.h"

namespace raft {
namespace {

constexpr char kPart[] = ".part";

// REQUIRES: errno says why.
std::unexpected<Error> cannot_write(const std::string& path) {
  const int error = errno;
  return failure(
      "cannot write " + path + ": " +
      (error == EACCES ? std::strerror(error) : file_error(path, error)));
}

// Makes the names in the directory of `path` durable.
void sync_parent(const std::string& path) {
  const auto parent = std::filesystem::path(path).parent_path();
  const int directory = open(parent.empty() ? "." : parent.c_str(),
                             O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (directory < 0) return;
  fsync(directory);
  close(directory);
}

// The file that `path` leads to; it need not exist.
std::string target_of(std::filesystem::path path) {
  std::error_code error;
  while (std::filesystem::is_symlink(path, error)) {
    path = path.parent_path() / std::filesystem::read_symlink(path, error);
  }
  return path;
}

// Lets those read the new `file` who may read `old`, which it replaces.
void take_access(int file, const std::string& old, const struct stat& status) {
  // Another group must not get the rights of this one.
  if (fchown(file, status.st_uid, status.st_gid) != 0 &&
      fchown(file, static_cast<uid_t>(-1), status.st_gid) != 0) {
    return;
  }
  constexpr char kList[] = "system.posix_acl_access";
  std::array<char, 4096> list;
  const ssize_t size = getxattr(old.c_str(), kList, list.data(), list.size());
  if (size > 0) {
    fsetxattr(file, kList, list.data(), static_cast<std::size_t>(size), 0);
  } else {
    fchmod(file, status.st_mode & 0777);
  }
}

// Nothing can be renamed to such a name.
bool is_mounted(const std::string& path) {
  constexpr unsigned kMountRoot = 0x2000;  // younger than glibc 2.28's headers
  struct statx status = {};
  return statx(AT_FDCWD, path.c_str(), 0, 0, &status) == 0 &&
         (status.stx_attributes & kMountRoot) != 0;
}

// Where the content grows, for what can't be replaced.
std::string temporary_file() {
  std::error_code error;
  return std::filesystem::temp_directory_path(error) / "saved";
}

}  // namespace

Result<std::unique_ptr<AtomicFile>> AtomicFile::create(
    const std::string& path) {
  struct stat status = {};
  int stream = -1;
  if (is_stdout(path)) {
    stream = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
    if (stream < 0) return cannot_write(path);
  } else if (stat(path.c_str(), &status) != 0) {
    if (errno != ENOENT) return cannot_write(path);
  } else if (!S_ISREG(status.st_mode) || is_mounted(path)) {
    stream = open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY);
    if (stream < 0) return cannot_write(path);
  }
  std::unique_ptr<AtomicFile> file(new AtomicFile(path, stream));
  if (file->descriptor_ < 0) {
    return cannot_write(stream < 0 ? path : file->part_);
  }
  if (S_ISREG(status.st_mode) && stream < 0) {
    take_access(file->descriptor_, path, status);
  }
  return file;
}

AtomicFile::AtomicFile(const std::string& path, int stream)
    : path_(stream < 0 ? target_of(path) : path),
      stream_(stream),
      part_((stream < 0 ? path_ : temporary_file()) + ".XXXXXX" + kPart),
      descriptor_(mkostemps(part_.data(), std::strlen(kPart), O_CLOEXEC)) {}

AtomicFile::~AtomicFile() {
  if (stream_ >= 0) close(stream_);
  if (descriptor_ < 0) return;
  close(descriptor_);
  if (!is_published_) unlink(part_.c_str());
}

Result<void> AtomicFile::append(std::string_view data) {
  return write_to(descriptor_, data);
}

Result<void> AtomicFile::publish() {
  if (stream_ >= 0) return copy_to_stream();
  if (fsync(descriptor_) != 0) return cannot_write(path_);
  if (rename(part_.c_str(), path_.c_str()) != 0) return cannot_write(path_);
  is_published_ = true;
  sync_parent(path_);
  return {};
}

Result<void> AtomicFile::write_to(int descriptor, std::string_view data) {
  while (!data.empty()) {
    const ssize_t put = write(descriptor, data.data(), data.size());
    if (put < 0 && errno == EINTR) continue;
    if (put < 0) return cannot_write(path_);
    data.remove_prefix(static_cast<std::size_t>(put));
  }
  return {};
}

Result<void> AtomicFile::copy_to_stream() {
  // First: a pipe without a reader ends the process.
  unlink(part_.c_str());
  is_published_ = true;
  // An older file loses nothing if there is no room for the new one.
  const off_t size = lseek(descriptor_, 0, SEEK_END);
  struct stat status = {};
  const bool is_file = !is_stdout(path_) && fstat(stream_, &status) == 0 &&
                       S_ISREG(status.st_mode);
  if (is_file && fallocate(stream_, FALLOC_FL_KEEP_SIZE, 0, size) != 0 &&
      errno == ENOSPC) {
    return cannot_write(path_);
  }
  std::array<char, 64 * 1024> chunk;
  for (off_t offset = 0;;) {
    const ssize_t got = pread(descriptor_, chunk.data(), chunk.size(), offset);
    if (got < 0) return cannot_write(path_);
    if (got == 0) break;
    const auto written =
        write_to(stream_, {chunk.data(), static_cast<std::size_t>(got)});
    if (!written) return written;
    offset += got;
  }
  if (is_file && ftruncate(stream_, size) != 0) return cannot_write(path_);
  // Only files can be synced.
  if (fsync(stream_) == 0 || errno == EINVAL || errno == EROFS) return {};
  return cannot_write(path_);
}

}  // namespace raft
