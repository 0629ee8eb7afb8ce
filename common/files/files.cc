#include "common/files/files.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <filesystem>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

#include <Poco/Checksum.h>

#include "common/check.h"
#include "common/deadline.h"
#include "common/files/disk_wait.h"
#include "common/files/file_error.h"
#include "common/files/for_operator.h"

namespace raft {
namespace {

constexpr char kLockName[] = "lock";

// A lost note reads as so many zeros. They need no block on a full disk.
constexpr off_t kLostNoteBytes = 1;

[[noreturn]] void disk_failed(const std::string& what,
                              const std::string& path,
                              int error) {
  fatal("cannot " + what + " " + path + ": " + file_error(path, error) +
        for_operator(std::string("; the node stops") +
                     (error == EACCES || error == EFBIG ? ""
                      : error == ENOSPC
                          ? ". Make room and start it again"
                          : ", because it can't know what the disk holds. Fix "
                            "the disk and start it again")));
}

// fsync(), timed. Returns the error, or 0.
int timed_fsync(int descriptor, const std::string& path) {
  const DiskCall call("a sync", path);
  if (fsync(descriptor) != 0) return errno;
  report_sync(path, call.waited());
  return 0;
}

// The same for unlinkat(). `path` is that of the file `name`.
int timed_unlink(int directory,
                 const std::string& name,
                 const std::string& path) {
  const DiskWait wait("the removal", path);
  return unlinkat(directory, name.c_str(), 0) == 0 ? 0 : errno;
}

// Closes a descriptor, unless it was released. In the library (see library/),
// an error does not end the process, and must leave nothing open.
class Closer {
 public:
  explicit Closer(int descriptor) : descriptor_(descriptor) {}
  ~Closer() {
    if (descriptor_ >= 0) close(descriptor_);
  }

  Closer(const Closer&) = delete;
  Closer& operator=(const Closer&) = delete;

  void release() { descriptor_ = -1; }

 private:
  int descriptor_;
};

// The unit of direct I/O. Devices with larger blocks are rare, and are written
// through the page cache.
constexpr std::size_t kBlockBytes = 4096;
constexpr std::size_t kBlocksMax = 64;  // in one call

struct alignas(kBlockBytes) Block {
  std::array<char, kBlockBytes> bytes = {};
};

// Writes into a file's allocated part are direct (O_DIRECT), in whole blocks,
// if the file system supports it. A sync is shorter when it finds no page to
// write in the cache. Other writes go through the cache.
class PosixFile : public File {
 public:
  // `direct` is the descriptor for direct writes, or -1.
  PosixFile(int descriptor, int direct, std::string path)
      : descriptor_(descriptor), direct_(direct), path_(std::move(path)) {
    struct stat status = {};
    if (fstat(descriptor_, &status) != 0) disk_failed("stat", path_, errno);
    size_ = static_cast<std::uint64_t>(status.st_size);
  }

  ~PosixFile() override {
    // Closing a file that was removed frees its blocks.
    const DiskWait wait("the closing", path_);
    leave_direct();
    close(descriptor_);
  }

  PosixFile(const PosixFile&) = delete;
  PosixFile& operator=(const PosixFile&) = delete;

  std::uint64_t size() const override { return size_; }

  std::string read(std::uint64_t offset, std::size_t size) override {
    std::string data(size, '\0');
    const DiskWait wait("a read", path_);
    data.resize(read_into(data.data(), offset, size));
    return data;
  }

  void write(std::uint64_t offset, std::string_view data) override {
    const DiskWait wait("a write", path_, &waited_since_sync_);
    while (!data.empty()) {
      const std::size_t done = can_be_direct(offset, data.size())
                                   ? write_blocks(offset, data)
                                   : write_bytes(offset, data);
      data.remove_prefix(done);
      offset += done;
      size_ = std::max(size_, offset);
    }
  }

  void allocate(std::uint64_t size) override {
    if (!try_allocate(size)) disk_failed("allocate", path_, ENOSPC);
  }

  bool try_allocate(std::uint64_t size) override {
    if (size == 0) return true;  // which posix_fallocate() refuses
    const DiskWait wait("an allocation", path_, &waited_since_sync_);
    int error = EINTR;
    while (error == EINTR) {
      error = posix_fallocate(descriptor_, 0, static_cast<off_t>(size));
    }
    if (error == ENOSPC || error == EDQUOT) {
      // Some file systems keep what they could reserve.
      if (ftruncate(descriptor_, static_cast<off_t>(size_)) == 0) return false;
      error = errno;
    }
    if (error != 0) disk_failed("allocate", path_, error);
    size_ = std::max(size_, size);
    return true;
  }

  void sync() override {
    const DiskCall call("a sync", path_);
    if (fdatasync(descriptor_) != 0) disk_failed("sync", path_, errno);
    const DiskSeconds writing = std::exchange(waited_since_sync_, {});
    report_sync(path_, writing + call.waited());
  }

 private:
  // Do all blocks of the range lie in the file?
  bool can_be_direct(std::uint64_t offset, std::size_t size) const {
    return direct_ >= 0 && offset + size <= size_ / kBlockBytes * kBlockBytes;
  }

  void leave_direct() {
    if (direct_ >= 0) close(direct_);
    direct_ = -1;
  }

  // Returns the number of bytes, which is below `size` at the end of the file.
  std::size_t read_into(char* to, std::uint64_t offset, std::size_t size) {
    std::size_t done = 0;
    while (done < size) {
      const ssize_t got = pread(descriptor_,
                                to + done,
                                size - done,
                                static_cast<off_t>(offset + done));
      if (got < 0 && errno == EINTR) continue;
      if (got < 0) disk_failed("read", path_, errno);
      if (got == 0) break;
      done += static_cast<std::size_t>(got);
    }
    return done;
  }

  // Writes through the page cache, and returns the number of bytes.
  std::size_t write_bytes(std::uint64_t offset, std::string_view data) {
    last_at_ = kNone;
    const ssize_t put = pwrite(
        descriptor_, data.data(), data.size(), static_cast<off_t>(offset));
    if (put < 0 && errno == EINTR) return 0;
    if (put < 0) disk_failed("write", path_, errno);
    return static_cast<std::size_t>(put);
  }

  // Writes directly, and returns the number of bytes: 0 if the device needs
  // other blocks. Then the next attempt goes through the cache.
  std::size_t write_blocks(std::uint64_t offset, std::string_view data) {
    const std::uint64_t start = offset / kBlockBytes * kBlockBytes;
    const std::size_t before = static_cast<std::size_t>(offset - start);
    data = data.substr(0, kBlocksMax * kBlockBytes - before);
    const std::size_t count =
        (before + data.size() + kBlockBytes - 1) / kBlockBytes;
    blocks_.resize(std::max(blocks_.size(), count));
    take_block(0, start);
    if (count > 1) take_block(count - 1, start + (count - 1) * kBlockBytes);
    std::memcpy(bytes() + before, data.data(), data.size());
    last_at_ = kNone;
    if (!put_blocks(start, count)) return 0;
    if (count > 1) blocks_[0] = blocks_[count - 1];
    last_at_ = start + (count - 1) * kBlockBytes;
    return data.size();
  }

  // Fills blocks_[index] with the file's block at `start`. An appended record
  // begins in the last block written, which is still there.
  void take_block(std::size_t index, std::uint64_t start) {
    if (index == 0 && start == last_at_) return;
    char* const to = bytes() + index * kBlockBytes;
    if (read_into(to, start, kBlockBytes) == kBlockBytes) return;
    fatal(path_ + " is shorter than it was" +
          for_operator("; the node stops. Who else writes it?"));
  }

  // False if the device needs other blocks.
  bool put_blocks(std::uint64_t start, std::size_t count) {
    std::size_t done = 0;
    while (done < count * kBlockBytes) {
      const ssize_t put = pwrite(direct_,
                                 bytes() + done,
                                 count * kBlockBytes - done,
                                 static_cast<off_t>(start + done));
      if (put < 0 && errno == EINTR) continue;
      const bool is_refused = errno == EINVAL || errno == EOPNOTSUPP;
      if (put < 0 && !is_refused) disk_failed("write", path_, errno);
      if (put < 0) {
        leave_direct();
        return false;
      }
      done += static_cast<std::size_t>(put);
    }
    return true;
  }

  // The bytes of all blocks_, one block after the other.
  char* bytes() { return reinterpret_cast<char*>(blocks_.data()); }

  static constexpr std::uint64_t kNone = UINT64_MAX;

  const int descriptor_;
  int direct_;
  const std::string path_;
  std::uint64_t size_ = 0;
  std::vector<Block> blocks_ = {};
  std::uint64_t last_at_ = kNone;  // the offset of the block in blocks_[0]
  // A direct write waits for the device, and leaves little for the sync to do.
  DiskSeconds waited_since_sync_ = {};
};

// A new file for which the disk has no inode left, and so no room.
class NoFile : public File {
 public:
  explicit NoFile(std::string path) : path_(std::move(path)) {}

  std::uint64_t size() const override { return 0; }
  std::string read(std::uint64_t, std::size_t) override { return ""; }
  void write(std::uint64_t, std::string_view) override { allocate(1); }
  void allocate(std::uint64_t) override {
    disk_failed("create", path_, ENOSPC);
  }
  bool try_allocate(std::uint64_t size) override { return size == 0; }
  void sync() override {}

 private:
  const std::string path_;
};

// Makes what is in a directory durable. It may have been copied just now, and
// be in the page cache only. Then a node would acknowledge entries that it can
// still lose.
void sync_files(const std::string& path,
                const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    const std::string one = path + "/" + name;
    std::error_code error;
    if (!std::filesystem::is_regular_file(one, error)) continue;
    const int file = ::open(one.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0) disk_failed("open", one, errno);
    const Closer closer(file);
    const int failure = timed_fsync(file, one);
    if (failure != 0) disk_failed("sync", one, failure);
  }
}

// Whether `name` is a copy of `original`, as "2.log~", "#2.log#" and
// "2 (conflicted copy).log" are of "2.log". So is "1.log~": what it is a copy
// of is older, and was deleted.
bool is_copy(const std::string& name, const std::string& original) {
  const std::size_t dot = original.find('.');
  const std::size_t number = name.find_first_of("0123456789");
  if (name.size() <= original.size() || dot == std::string::npos ||
      number == std::string::npos) {
    return false;
  }
  return name.compare(number, dot, original, 0, dot) <= 0 &&
         name.find(original.substr(dot), number) != std::string::npos;
}

// A directory that was deleted while it is open reads as an empty one.
bool is_deleted(int directory) {
  struct stat status = {};
  return fstat(directory, &status) == 0 && status.st_nlink == 0;
}

bool is_directory_at(int base, const std::string& path) {
  struct stat status = {};
  return fstatat(base, path.c_str(), &status, 0) == 0 &&
         S_ISDIR(status.st_mode);
}

// Like files_in(), for a `path` that is relative to the open directory `base`.
std::vector<std::string> files_at(int base,
                                  const std::string& path,
                                  std::error_code& error) {
  // A dump of a process that has crashed is "core" or "core.PID".
  constexpr std::string_view kForeign[] = {
      ".", kLockName, "core", "desktop.ini", "Thumbs.db"};
  dirent** entries = nullptr;
  const int count = scandirat(base, path.c_str(), &entries, nullptr, nullptr);
  error.assign(count < 0 ? errno : 0, std::generic_category());
  std::vector<std::string> all;
  for (int i = 0; i < count; ++i) {
    const std::string name = entries[i]->d_name;
    std::free(entries[i]);
    const bool is_foreign = std::ranges::any_of(
        kForeign, [&](const auto& word) { return name.starts_with(word); });
    if (!is_foreign && !is_directory_at(base, path + "/" + name)) {
      all.push_back(name);
    }
  }
  std::free(entries);
  std::vector<std::string> names = all;
  std::erase_if(names, [&](const std::string& name) {
    return std::ranges::any_of(
        all, [&](const auto& other) { return is_copy(name, other); });
  });
  std::ranges::sort(names);
  return names;
}

// Makes the names of a directory and its parents durable. Otherwise a crash can
// remove the directory, with all that was synced in it.
void sync_parents(const std::string& path) {
  std::error_code error;
  std::filesystem::path at = std::filesystem::canonical(path, error);
  while (at.has_relative_path()) {
    at = at.parent_path();
    const int parent = ::open(at.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (parent < 0) continue;  // Not readable, so not created by this process.
    const Closer closer(parent);
    const int failure = timed_fsync(parent, at);
    const bool is_synced =
        failure == 0 || failure == EINVAL || failure == EROFS;
    if (!is_synced) disk_failed("sync", at, failure);
  }
}

[[noreturn]] void refuse_as_in_use(const std::string& path) {
  fatal("the data directory " + path + " is in use by another process" +
        for_operator("; nothing was changed. Stop that process: its lock ends "
                     "with it, so the file `lock` is never stale. Another node "
                     "needs another --data-dir"));
}

// The lock's file is older than all others, so no crash leaves them without it.
bool has_lost_note(const std::string& path) {
  const std::string lock = path + "/" + kLockName;
  if (access(lock.c_str(), F_OK) == 0) return false;
  std::error_code error;  // then there are no files
  return !files_in(path, error).empty();
}

// Whether another descriptor has locked the file or directory at `path`.
bool is_locked(const std::string& path) {
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return false;
  const Closer closer(descriptor);
  return flock(descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

}  // namespace

PosixDirectory::PosixDirectory(const std::string& path) : path_(path) {
  const auto refuse = [&](int error) {
    fatal("cannot use the data directory " + path + ": " +
          file_error(path, error) +
          for_operator(std::string("; nothing was changed") +
                       (error == EACCES
                            ? ""
                            : ". Only a node that never had data may have "
                              "another --data-dir")));
  };
  std::error_code error;
  std::filesystem::create_directories(path, error);
  directory_ = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (directory_ < 0) refuse(error ? error.value() : errno);
  Closer directory_closer(directory_);
  // A lock on the file `lock` keeps nobody out once that file is deleted. So
  // the directory is locked too, if its file system can do that.
  if (flock(directory_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
    refuse_as_in_use(path);
  }
  // A new, empty `lock` would tell the next process that nothing is lost.
  if (!has_lost_note(path)) {
    // Only the lock of a file reaches other machines over NFS.
    lock_ = openat(directory_, kLockName, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock_ < 0) refuse(errno);
  }
  Closer lock_closer(lock_);
  if (lock_ >= 0 && flock(lock_, LOCK_EX | LOCK_NB) != 0) {
    if (errno == EWOULDBLOCK) refuse_as_in_use(path);
    disk_failed("lock", path + "/" + kLockName, errno);
  }
  sync_files(path, PosixDirectory::list());
  PosixDirectory::sync();
  sync_parents(path);
  directory_closer.release();
  lock_closer.release();
}

PosixDirectory::~PosixDirectory() {
  if (lock_ >= 0) close(lock_);
  close(directory_);
}

std::vector<std::string> PosixDirectory::list() {
  const DiskWait wait("a listing", path_);
  std::error_code error;
  // The path may mean another directory by now, as after chdir() or a rename.
  std::vector<std::string> names = files_at(directory_, ".", error);
  if (error) disk_failed("list", path_, error.value());
  if (is_deleted(directory_)) disk_failed("list", path_, ENOENT);
  return names;
}

std::unique_ptr<File> PosixDirectory::open(const std::string& name) {
  const std::string path = path_ + "/" + name;
  const DiskWait wait("the opening", path);
  const int descriptor =
      openat(directory_, name.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (descriptor < 0 && errno == ENOSPC) return std::make_unique<NoFile>(path);
  if (descriptor < 0) disk_failed("open", path, errno);
  const int direct =
      openat(directory_, name.c_str(), O_WRONLY | O_DIRECT | O_CLOEXEC);
  return std::make_unique<PosixFile>(descriptor, direct, path);
}

std::unique_ptr<File> PosixDirectory::create(const std::string& name) {
  const std::string path = path_ + "/" + name;
  const int error = timed_unlink(directory_, name, path);
  if (error != 0 && error != ENOENT) disk_failed("replace", path, error);
  return open(name);
}

void PosixDirectory::rename(const std::string& from, const std::string& to) {
  const std::string path = path_ + "/" + from;
  const DiskWait wait("the renaming", path);
  if (renameat(directory_, from.c_str(), directory_, to.c_str()) != 0) {
    disk_failed("rename", path, errno);
  }
}

void PosixDirectory::remove(const std::string& name) {
  const std::string path = path_ + "/" + name;
  const int error = timed_unlink(directory_, name, path);
  if (error == 0) return;
  if (error == ENOENT && has_no_inode(path_)) return;  // see NoFile
  disk_failed("remove", path, error);
}

void PosixDirectory::sync() {
  const int error = timed_fsync(directory_, path_);
  if (error != 0) disk_failed("sync", path_, error);
}

std::string PosixDirectory::note() {
  if (has_lost_note(path_)) return note_in(path_);
  return open(kLockName)->read(0, kBlockBytes);
}

void PosixDirectory::set_note(std::string_view note) {
  const auto file = open(kLockName);
  if (!file->try_allocate(note.size())) return;
  file->write(0, note);
  file->sync();
}

std::vector<std::string> files_in(const std::string& path,
                                  std::error_code& error) {
  return files_at(AT_FDCWD, path, error);
}

bool is_in_use(const std::string& path) {
  return is_locked(path) || is_locked(path + "/" + kLockName);
}

std::string note_in(const std::string& path) {
  if (has_lost_note(path)) return std::string(kLostNoteBytes, '\0');
  return readable_part_of(path + "/" + kLockName);
}

std::string readable_part_of(const std::string& path) {
  return readable_part_of(path, 0, SIZE_MAX);
}

std::string readable_part_of(const std::string& path,
                             std::uint64_t offset,
                             std::size_t size) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const Closer closer(file);
  struct stat status = {};
  if (file < 0 || fstat(file, &status) != 0) return "";
  const auto file_bytes = static_cast<std::uint64_t>(status.st_size);
  if (offset >= file_bytes) return "";
  std::string data(std::min<std::uint64_t>(size, file_bytes - offset), '\0');
  for (std::size_t at = 0; at < data.size();) {
    const std::size_t piece = std::min(kBlockBytes, data.size() - at);
    const ssize_t got =
        pread(file, data.data() + at, piece, static_cast<off_t>(offset + at));
    at += got > 0 ? static_cast<std::size_t>(got) : piece;
  }
  return data;
}

std::uint32_t crc32(std::string_view data) {
  Poco::Checksum checksum(Poco::Checksum::TYPE_CRC32);
  checksum.update(data.data(), static_cast<unsigned>(data.size()));
  return checksum.checksum();
}

}  // namespace raft
