// Files in a directory, as a durable log needs them: reads and writes at an
// offset, and sync() to make them durable. Tests replace the two interfaces by
// a disk that fails; PosixDirectory is the real one, which calls fdatasync and
// fsync.
//
// A file belongs to one thread at a time. Several threads may use a directory
// for different names.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace raft {

class File {
 public:
  virtual ~File() = default;

  // In bytes, with the parts that were allocated but not written.
  virtual std::uint64_t size() const = 0;

  // The bytes [offset, offset + size), fewer at the end of the file.
  virtual std::string read(std::uint64_t offset, std::size_t size) = 0;

  // Replaces or extends; durable after the next sync(). May wait for the disk.
  virtual void write(std::uint64_t offset, std::string_view data) = 0;

  // Grows the file to `size` bytes and reserves their space on the disk. New
  // bytes are 0. Durable after the next sync().
  virtual void allocate(std::uint64_t size) = 0;

  // The same, but returns false when the disk has no room for it. The file is
  // as it was then.
  virtual bool try_allocate(std::uint64_t size) = 0;

  // The same, but when the disk has no room for `size` bytes, fewer will do,
  // and at least `size_min`.
  void allocate_some(std::uint64_t size, std::uint64_t size_min) {
    for (; size > size_min; size /= 2) {
      if (try_allocate(size)) return;
    }
    allocate(size_min);
  }

  // Makes everything written durable before it returns.
  virtual void sync() = 0;
};

class Directory {
 public:
  virtual ~Directory() = default;

  // For messages to the user.
  virtual std::string path() const = 0;

  // The names of its files, sorted.
  virtual std::vector<std::string> list() = 0;

  // Opens `name` for reading and writing, and creates it if it is absent. A new
  // name is durable after the next sync(). REQUIRES: no file of that name is
  // open, since each File caches the last block that it wrote.
  virtual std::unique_ptr<File> open(const std::string& name) = 0;

  // The same for a new, empty file. It takes the place of an older one.
  virtual std::unique_ptr<File> create(const std::string& name) = 0;

  // Gives the file `from` another name, in place of a file that has it. Durable
  // after the next sync(). REQUIRES: there is a file `from`.
  virtual void rename(const std::string& from, const std::string& to) = 0;

  // Durable after the next sync().
  virtual void remove(const std::string& name) = 0;

  // Makes the new and removed names durable before it returns.
  virtual void sync() = 0;

  // A few bytes that the directory keeps beside its files; empty at first. A
  // note is durable when set_note() returns, but one for which the disk has no
  // room is dropped. REQUIRES: all notes have the same size.
  virtual std::string note() { return ""; }
  virtual void set_note(std::string_view) {}
};

// A directory of the file system, created with its parents if it is absent.
// What is in it is made durable, for a user may have copied it. A lock keeps it
// for this process. If another process has the lock, this one ends with a clear
// line and changes nothing. So does the first error of any call end the
// process: after a failed sync the contents of the disk are unknown. The note
// is the content of the file `lock`. If the directory has other files but not
// that one, its note is lost: it reads as one zero byte, and `lock` stays
// absent until the next note.
class PosixDirectory : public Directory {
 public:
  explicit PosixDirectory(const std::string& path);
  ~PosixDirectory() override;

  PosixDirectory(const PosixDirectory&) = delete;
  PosixDirectory& operator=(const PosixDirectory&) = delete;

  std::string path() const override { return path_; }
  std::vector<std::string> list() override;
  std::unique_ptr<File> open(const std::string& name) override;
  std::unique_ptr<File> create(const std::string& name) override;
  void rename(const std::string& from, const std::string& to) override;
  void remove(const std::string& name) override;
  void sync() override;
  std::string note() override;
  void set_note(std::string_view note) override;

 private:
  const std::string path_;
  int directory_ = -1;
  int lock_ = -1;
};

// The names of the files in the directory `path`, sorted, without the lock. Nor
// are there those that a system, an editor or a program that synchronizes
// folders leaves in any directory: hidden ones, directories, and copies. But
// the copy of a file that would be the latest one is listed: it may be that
// file, under another name.
std::vector<std::string> files_in(const std::string& path,
                                  std::error_code& error);

// Whether a PosixDirectory has the lock of the directory `path`. The disk may
// be read-only.
bool is_in_use(const std::string& path);

// The note of the PosixDirectory at `path`, without the lock. The disk may be
// read-only.
std::string note_in(const std::string& path);

// All of a file on a disk that may fail: where it can't be read, there are
// zeros. Empty if it can't be opened.
std::string readable_part_of(const std::string& path);

// The same for the bytes [offset, offset + size), fewer at the end of the file.
std::string readable_part_of(const std::string& path,
                             std::uint64_t offset,
                             std::size_t size);

// From here on, `observe` gets the seconds that each sync on the disk takes,
// with the writes since the last one, and those of each other call that is slow
// (see disk_wait.h): for metrics, from any thread.
void observe_syncs(void (*observe)(double seconds));

// The CRC-32 of `data` (ISO-HDLC, as in zip).
std::uint32_t crc32(std::string_view data);

}  // namespace raft
