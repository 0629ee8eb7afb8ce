// The real directory: what it keeps, whom it lets in, and how a process ends
// whose disk fails.
#include "common/files/files.h"

#include <algorithm>
#include <cerrno>
#include <cstdarg>
#include <cstdlib>
#include <dlfcn.h>
#include <fcntl.h>
#include <filesystem>
#include <functional>
#include <random>
#include <set>
#include <string>
#include <sys/file.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "common/files/atomic_file.h"
#include "common/files/read_only_directory.h"
#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace {

// What becomes of direct writes, allocations or new files; of each, if it is
// not kAsEver.
enum class Fate { kAsEver, kRefused, kShort, kFull, kOverQuota, kNoInode };
Fate fate = Fate::kAsEver;
int direct_writes = 0;

// The paths of what was synced.
std::set<std::string> synced;

// The next call of `function` for a path that ends in `path` fails.
struct Fault {
  std::string function = {};
  std::string path = {};
  int error = EIO;
};
Fault fault;

std::string path_of(int descriptor) {
  return std::filesystem::read_symlink("/proc/self/fd/" +
                                       std::to_string(descriptor));
}

// Sets errno if it returns true.
bool fails(const char* function, int descriptor) {
  if (fault.function != function) return false;
  if (!path_of(descriptor).ends_with(fault.path)) return false;
  fault.function.clear();
  errno = fault.error;
  return true;
}

}  // namespace

// All in place of the C library's. Like ext4, a full disk keeps what it could
// reserve.
extern "C" int posix_fallocate(int descriptor, off_t offset, off_t size) {
  static const auto original = reinterpret_cast<decltype(&posix_fallocate)>(
      ::dlsym(RTLD_NEXT, "posix_fallocate"));
  const bool has_room = fate != Fate::kFull && fate != Fate::kOverQuota;
  if (has_room) return original(descriptor, offset, size);
  original(descriptor, offset, size - 1);
  return fate == Fate::kFull ? ENOSPC : EDQUOT;
}

extern "C" int openat(int directory, const char* name, int flags, ...) {
  if (fate == Fate::kNoInode && (flags & O_CREAT) != 0) {
    errno = ENOSPC;
    return -1;
  }
  std::va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return static_cast<int>(syscall(SYS_openat, directory, name, flags, mode));
}

extern "C" int fsync(int descriptor) {
  if (fails("fsync", descriptor)) return -1;
  synced.insert(path_of(descriptor));
  return static_cast<int>(syscall(SYS_fsync, descriptor));
}

extern "C" int flock(int descriptor, int operation) noexcept {
  if (fails("flock", descriptor)) return -1;
  return static_cast<int>(syscall(SYS_flock, descriptor, operation));
}

extern "C" int statvfs(const char*, struct statvfs* disk) noexcept {
  *disk = {};
  disk->f_files = 100;
  disk->f_favail = fate == Fate::kNoInode ? 0 : 50;
  return 0;
}

extern "C" ssize_t pread(int descriptor,
                         void* data,
                         std::size_t size,
                         off_t offset) {
  if (fails("pread", descriptor)) return -1;
  return syscall(SYS_pread64, descriptor, data, size, offset);
}

extern "C" ssize_t pwrite(int descriptor,
                          const void* data,
                          std::size_t size,
                          off_t offset) {
  if (fails("pwrite", descriptor)) return -1;
  const bool is_direct = (::fcntl(descriptor, F_GETFL) & O_DIRECT) != 0;
  if (is_direct) {
    ++direct_writes;
    if (fate == Fate::kRefused) {
      errno = EINVAL;
      return -1;
    }
    if (fate == Fate::kShort && size > 4096) size = 4096;
  }
  return syscall(SYS_pwrite64, descriptor, data, size, offset);
}

namespace raft {
namespace {

namespace fs = std::filesystem;

void check_fatal(const std::function<void()>& act, const std::string& words) {
  expect_part(words, death_message(act));
}

constexpr std::size_t kAllocated = 1 << 20;

struct Fixture : Test {
  void setUp() override { fate = Fate::kAsEver; }

  std::unique_ptr<File> allocated_file() {
    auto file = PosixDirectory(place_.path()).open("a");
    file->allocate(kAllocated);
    return file;
  }

  // As one sees it who opens the file now.
  void check_begins_with(const std::string& words) {
    const std::string text = text_of_file(place_.file("a"));
    CPPUNIT_ASSERT(text.starts_with(words));
    CPPUNIT_ASSERT(text.find_first_not_of('\0', words.size()) ==
                   std::string::npos);
  }

  void check_is(const std::string& all) {
    CPPUNIT_ASSERT(all == text_of_file(place_.file("a")));
  }

  bool has_direct_writes() {
    const int descriptor =
        ::open(place_.file("a").c_str(), O_WRONLY | O_DIRECT | O_CLOEXEC);
    if (descriptor >= 0) ::close(descriptor);
    return descriptor >= 0;
  }

  std::size_t random_below(std::size_t bound) { return random_() % bound; }

  std::string random_text(std::size_t size) {
    std::string text(size, ' ');
    for (char& c : text) c = static_cast<char>('a' + random_below(26));
    return text;
  }

  TemporaryDirectory place_;
  std::minstd_rand random_{1};
};

TEST(a_directory_is_created_with_its_parents) {
  const std::string path = place_.file("a/b/c");
  PosixDirectory directory(path);
  CPPUNIT_ASSERT(fs::is_directory(path));
  CPPUNIT_ASSERT_EQUAL(path, directory.path());
  CPPUNIT_ASSERT(directory.list().empty());
}

// So a server goes on without a snapshot, and ends if its log can't grow.
TEST(a_disk_without_an_inode_is_full_for_a_new_file) {
  PosixDirectory directory(place_.path());
  fate = Fate::kNoInode;

  const auto file = directory.open("a");

  CPPUNIT_ASSERT(!file->try_allocate(1));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, file->size());
  CPPUNIT_ASSERT_EQUAL(std::string(), file->read(0, 1));
  CPPUNIT_ASSERT(directory.list().empty());
  check_fatal([&] { file->write(0, "x"); },
              place_.file("a") +
                  ": No space left on device: the disk has too many files, and "
                  "no inode left (df -i)");
  // The server gives the snapshot up.
  CPPUNIT_ASSERT_EQUAL(std::string(),
                       death_message([&] { directory.remove("a"); }));
}

TEST(a_relative_path_will_do) {
  const fs::path before = fs::current_path();
  fs::current_path(place_.path());
  PosixDirectory("a/b").open("c");
  fs::current_path(before);
  CPPUNIT_ASSERT(fs::exists(place_.file("a/b/c")));
}

TEST(written_data_is_there_for_the_next_process) {
  {
    PosixDirectory directory(place_.path());
    const auto file = directory.open("a");
    file->write(0, "abcdef");
    file->write(2, "CD");
    file->sync();
    directory.sync();
  }
  PosixDirectory directory(place_.path());
  CPPUNIT_ASSERT_EQUAL(std::string("abCDef"), directory.open("a")->read(0, 6));
}

TEST(the_note_is_there_for_the_next_process_and_is_no_file) {
  CPPUNIT_ASSERT_EQUAL(std::string(), PosixDirectory(place_.path()).note());
  PosixDirectory(place_.path()).set_note("first");
  PosixDirectory(place_.path()).set_note("later");

  PosixDirectory directory(place_.path());
  CPPUNIT_ASSERT_EQUAL(std::string("later"), directory.note());
  CPPUNIT_ASSERT(directory.list().empty());
  CPPUNIT_ASSERT(is_in_use(place_.path()));
}

// The process that finds it missing may end before it has read the note.
TEST(a_note_whose_file_is_missing_stays_lost_until_the_next_one) {
  place_.write("a", "data");
  const std::string lost(1, '\0');
  fate = Fate::kFull;

  CPPUNIT_ASSERT_EQUAL(lost, note_in(place_.path()));
  CPPUNIT_ASSERT_EQUAL(lost, PosixDirectory(place_.path()).note());
  CPPUNIT_ASSERT_EQUAL(lost, PosixDirectory(place_.path()).note());

  fate = Fate::kAsEver;
  PosixDirectory(place_.path()).set_note("next");
  CPPUNIT_ASSERT_EQUAL(std::string("next"), note_in(place_.path()));
}

// So a directory whose `lock` is empty also opens on a full disk.
TEST(a_note_for_which_there_is_no_room_is_dropped) {
  PosixDirectory directory(place_.path());
  fate = Fate::kFull;

  directory.set_note("note");

  CPPUNIT_ASSERT_EQUAL(std::string(), directory.note());
}

TEST(names_are_listed_in_order_without_the_lock) {
  PosixDirectory directory(place_.path());
  for (const char* name : {"b", "c", "a"}) directory.open(name);
  CPPUNIT_ASSERT(std::vector<std::string>({"a", "b", "c"}) == directory.list());
}

// Nobody has asked for them, and they say nothing of the log.
TEST(what_others_leave_in_each_directory_is_not_listed) {
  PosixDirectory directory(place_.path());
  directory.open("01.log");
  for (const char* name : {".DS_Store",
                           "._01.log",
                           ".nfs00000012",
                           "01.log~",
                           "#01.log#",
                           "01.log.bak",
                           "00.log.bak",
                           "01 (conflicted copy).log",
                           "01.sync-conflict-20261223-ABC.log",
                           "Thumbs.db",
                           "core.17",
                           "lock~"}) {
    place_.write(name, "");
  }
  fs::create_directory(place_.file("lost+found"));
  fs::create_symlink("nobody@host.1", place_.file(".#01.log"));
  CPPUNIT_ASSERT(std::vector<std::string>({"01.log"}) == directory.list());

  // This may be the log itself, by mistake.
  place_.write("02.log~", "");
  CPPUNIT_ASSERT(std::vector<std::string>({"01.log", "02.log~"}) ==
                 directory.list());
}

TEST(a_removed_file_is_gone) {
  PosixDirectory directory(place_.path());
  directory.open("a")->write(0, "abc");
  directory.remove("a");
  directory.sync();
  CPPUNIT_ASSERT(directory.list().empty());
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, directory.open("a")->size());
}

// A file that is open keeps what it holds.
TEST(a_created_file_is_empty_whatever_had_its_name) {
  PosixDirectory directory(place_.path());
  const auto old = directory.create("a");
  old->write(0, "old");
  const auto file = directory.create("a");
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, file->size());
  file->write(0, "new");
  CPPUNIT_ASSERT_EQUAL(std::string("old"), old->read(0, 9));
  CPPUNIT_ASSERT_EQUAL(std::string("new"), text_of_file(place_.file("a")));
}

TEST(a_renamed_file_takes_the_place_of_another) {
  PosixDirectory directory(place_.path());
  directory.open("a")->write(0, "a");
  directory.open("b")->write(0, "b");
  directory.rename("a", "b");
  directory.rename("b", "c");
  directory.sync();
  CPPUNIT_ASSERT(std::vector<std::string>({"c"}) == directory.list());
  CPPUNIT_ASSERT_EQUAL(std::string("a"), text_of_file(place_.file("c")));
}

TEST(a_read_ends_with_the_file) {
  const auto file = PosixDirectory(place_.path()).open("a");
  file->write(0, "abcdef");
  CPPUNIT_ASSERT_EQUAL(std::string("ef"), file->read(4, 100));
  CPPUNIT_ASSERT_EQUAL(std::string(), file->read(6, 1));
  CPPUNIT_ASSERT_EQUAL(std::string(), file->read(100, 1));
}

TEST(allocating_adds_zeros_and_changes_nothing_else) {
  const auto file = PosixDirectory(place_.path()).open("a");
  file->write(0, "abc");
  file->allocate(0);
  file->allocate(5);
  CPPUNIT_ASSERT_EQUAL(std::string("abc\0\0", 5), file->read(0, 9));
  file->allocate(2);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{5}, file->size());
}

// A quota is like a disk. What was reserved in part is free again.
TEST(room_that_a_disk_lacks_is_no_reason_to_end) {
  const auto file = PosixDirectory(place_.path()).open("a");
  CPPUNIT_ASSERT(file->try_allocate(5));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{5}, file->size());
  for (const Fate full : {Fate::kFull, Fate::kOverQuota}) {
    fate = full;
    CPPUNIT_ASSERT(!file->try_allocate(9));
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{5}, file->size());
    CPPUNIT_ASSERT_EQUAL(std::string(5, '\0'), file->read(0, 9));
  }
}

// `cp -r` syncs nothing, and copies the lock, too. A node would acknowledge
// what it then loses with the power.
TEST(a_directory_that_was_copied_is_made_durable) {
  for (const char* name : {"data/a", "data/lock"}) {
    fs::create_directories(place_.file("data"));
    place_.write(name, "x");
  }
  synced.clear();

  const PosixDirectory directory(place_.file("data"));

  for (const std::string& path : {place_.file("data/a"),
                                  place_.file("data"),
                                  place_.path(),
                                  std::string("/")}) {
    CPPUNIT_ASSERT_MESSAGE(path, synced.contains(path));
  }
}

TEST(records_that_share_a_block_stay_what_they_are) {
  const auto file = allocated_file();
  std::string all;
  for (int i = 0; i < 200; ++i) {
    const std::string record = "record " + std::to_string(i) + ";";
    file->write(all.size(), record);
    all += record;
  }
  file->sync();
  check_begins_with(all);
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{kAllocated}, file->size());
}

// At odd offsets, longer than what one call takes.
TEST(a_write_of_many_blocks_is_whole) {
  const auto file = allocated_file();
  std::string all = random_text(1'000'003);
  file->write(0, all.substr(0, 4097));
  file->write(4097, all.substr(4097));
  check_begins_with(all);
  const std::string other = random_text(600'001);
  file->write(99'999, other);
  all.replace(99'999, other.size(), other);
  check_begins_with(all);
}

// Within blocks and across them, past the end, and after growth.
TEST(any_writes_leave_what_they_would_in_a_string) {
  auto file = PosixDirectory(place_.path()).open("a");
  std::string all;
  for (int i = 0; i < 400; ++i) {
    const std::uint64_t offset = random_below(all.size() + 1'000);
    const std::string data = random_text(1 + random_below(9'000));
    file->write(offset, data);
    all.resize(std::max(all.size(), offset + data.size()));
    all.replace(offset, data.size(), data);
    if (i % 50 == 0) {
      file->allocate(all.size() + 5'000);
      all.resize(all.size() + 5'000);
    }
    if (i % 70 == 0) {
      file.reset();
      file = PosixDirectory(place_.path()).open("a");
    }
    CPPUNIT_ASSERT_EQUAL(std::uint64_t{all.size()}, file->size());
    check_is(all);
  }
}

TEST(a_device_that_refuses_direct_writes_gets_others) {
  const auto file = allocated_file();
  file->write(0, "abc");
  fate = Fate::kRefused;
  direct_writes = 0;
  file->write(3, "def");
  file->write(6, "ghi");
  CPPUNIT_ASSERT(direct_writes <= 1);
  check_begins_with("abcdefghi");
}

TEST(a_write_that_is_taken_in_parts_is_whole) {
  const auto file = allocated_file();
  fate = Fate::kShort;
  const std::string all = random_text(20'000);
  file->write(0, all);
  check_begins_with(all);
}

// They share a block, and the second one extends the file.
TEST(direct_writes_know_what_others_have_written) {
  const auto file = PosixDirectory(place_.path()).open("a");
  file->allocate(4096);
  file->write(0, "abc");
  file->write(3, std::string(5000, 'x'));
  file->write(1, "B");
  check_is("aBc" + std::string(5000, 'x'));
}

TEST(writes_into_the_allocated_part_are_direct) {
  const auto file = allocated_file();
  if (!has_direct_writes()) return skip_test("the file system lacks O_DIRECT");
  direct_writes = 0;
  file->write(0, "abc");
  CPPUNIT_ASSERT_EQUAL(1, direct_writes);
}

TEST(a_second_process_is_refused_D_16) {
  PosixDirectory directory(place_.path());
  directory.open("a")->write(0, "abc");
  check_fatal([this] { PosixDirectory second(place_.path()); },
              "is in use by another process; nothing was changed");
  CPPUNIT_ASSERT_EQUAL(std::string("abc"), text_of_file(place_.file("a")));
}

// Somebody has taken the file for a stale one.
TEST(a_second_process_is_refused_without_the_file_lock_too_D_16) {
  const PosixDirectory directory(place_.path());
  const auto open = [this] { PosixDirectory second(place_.path()); };

  fs::remove(place_.file("lock"));

  check_fatal(open, "is never stale");
  CPPUNIT_ASSERT(fs::is_empty(place_.path()));
  CPPUNIT_ASSERT(is_in_use(place_.path()));
  place_.write("lock", "");
  check_fatal(open, "is in use by another process");
}

// Over NFS, only the file's lock is seen.
TEST(a_process_that_locks_only_the_file_excludes_and_is_excluded_D_16) {
  const std::string lock = place_.write("lock", "");
  const int earlier = ::open(lock.c_str(), O_RDWR | O_CLOEXEC);
  {
    const PosixDirectory directory(place_.path());
    CPPUNIT_ASSERT_EQUAL(-1, flock(earlier, LOCK_EX | LOCK_NB));
  }

  CPPUNIT_ASSERT_EQUAL(0, flock(earlier, LOCK_EX | LOCK_NB));

  CPPUNIT_ASSERT(is_in_use(place_.path()));
  check_fatal([this] { PosixDirectory second(place_.path()); },
              "is in use by another process");
  ::close(earlier);
}

TEST(a_file_system_that_locks_no_directory_still_locks_the_file) {
  fault = {"flock", "/data", EBADF};

  const PosixDirectory directory(place_.file("data"));

  CPPUNIT_ASSERT(is_in_use(place_.file("data")));
}

TEST(a_lock_ends_with_its_process_D_16) {
  const std::string words = death_message([this] {
    PosixDirectory directory(place_.path());
    std::_Exit(0);
  });
  CPPUNIT_ASSERT_EQUAL(std::string(), words);
  PosixDirectory directory(place_.path());
  CPPUNIT_ASSERT(directory.list().empty());
}

TEST(a_path_that_cannot_be_a_directory_is_refused) {
  const std::string file = place_.write("a", "abc");
  for (const std::string& path : {file, file + "/b"}) {
    check_fatal([&path] { PosixDirectory directory(path); },
                "cannot use the data directory " + path +
                    ": Not a directory; nothing was changed");
  }
}

// /dev/null takes all that is written, and knows no sync.
TEST(the_first_failed_sync_ends_the_process_D_10) {
  fs::create_symlink("/dev/null", place_.file("a"));
  check_fatal(
      [this] {
        PosixDirectory directory(place_.path());
        const auto file = directory.open("a");
        file->write(0, "abc");
        file->sync();
      },
      "cannot sync " + place_.file("a"));
}

TEST(a_full_disk_ends_the_process_D_11) {
  fs::create_symlink("/dev/full", place_.file("a"));
  check_fatal(
      [this] { PosixDirectory(place_.path()).open("a")->write(0, "abc"); },
      "cannot write " + place_.file("a") + ": No space left on device");
}

TEST(any_failed_call_ends_the_process) {
  fs::create_directory(place_.file("d"));
  const auto in_directory =
      [this](const std::function<void(PosixDirectory&)>& act) {
        return [this, act] {
          PosixDirectory directory(place_.path());
          act(directory);
        };
      };
  check_fatal(in_directory([](auto& directory) { directory.open("d"); }),
              "cannot open " + place_.file("d"));
  check_fatal(in_directory([](auto& directory) { directory.create("d"); }),
              "cannot replace " + place_.file("d"));
  check_fatal(in_directory([](auto& directory) { directory.remove("x"); }),
              "cannot remove " + place_.file("x"));
  check_fatal(in_directory([](auto& directory) { directory.rename("x", "y"); }),
              "cannot rename " + place_.file("x"));
  check_fatal(in_directory([](auto& directory) {
                directory.open("a")->allocate(UINT64_MAX / 2);
              }),
              "cannot allocate " + place_.file("a"));
  check_fatal(in_directory([this](auto& directory) {
                fs::remove_all(place_.path());
                directory.list();
              }),
              "cannot list " + place_.path());
}

// Otherwise the node would acknowledge entries that are not durable.
TEST(a_directory_that_cannot_be_locked_or_synced_is_not_used) {
  const std::string data = place_.file("parent/data");
  PosixDirectory(data).open("a");
  for (const Fault& one : {Fault{"flock", "parent/data/lock"},
                           Fault{"fsync", "parent/data/a"},
                           Fault{"fsync", "parent/data"},
                           Fault{"fsync", "parent"}}) {
    fault = one;
    check_fatal([&] { PosixDirectory directory(data); },
                one.path + ": Input/output error; the node stops");
  }
}

// The root of a container may be read-only, or have no fsync.
TEST(a_parent_on_a_file_system_without_fsync_is_no_error) {
  for (const int error : {EINVAL, EROFS}) {
    fault = {"fsync", "/parent", error};
    synced.clear();

    const PosixDirectory directory(place_.file("parent/data"));

    CPPUNIT_ASSERT(!synced.contains(place_.file("parent")));
    CPPUNIT_ASSERT(synced.contains(place_.path()));
  }
}

// A short result would look like the end of the log.
TEST(a_failed_read_or_write_ends_the_process) {
  const auto file = allocated_file();
  const std::string why = place_.file("a") + ": Input/output error";

  fault = {"pread", "/a"};
  check_fatal([&] { file->read(0, 1); }, "cannot read " + why);
  fault = {"pwrite", "/a"};
  check_fatal([&] { file->write(0, "abc"); }, "cannot write " + why);
}

// In the allocated part, and behind it.
TEST(a_read_or_write_that_a_signal_interrupts_is_repeated) {
  const auto file = allocated_file();
  for (const std::uint64_t offset : {std::size_t{0}, kAllocated}) {
    fault = {"pwrite", "/a", EINTR};
    file->write(offset, "abc");

    fault = {"pread", "/a", EINTR};
    CPPUNIT_ASSERT_EQUAL(std::string("abc"), file->read(offset, 3));
  }
}

// A direct write would fill the rest of its block with stale bytes.
TEST(a_file_that_another_program_truncates_ends_the_process) {
  const auto file = allocated_file();
  if (!has_direct_writes()) return skip_test("the file system lacks O_DIRECT");

  fs::resize_file(place_.file("a"), 10);

  check_fatal([&] { file->write(20, "abc"); },
              place_.file("a") + " is shorter than it was");
}

// A restore takes what a failing disk still has, at the same offsets.
TEST(an_unreadable_block_is_zeros_and_the_rest_is_read) {
  const std::string path = place_.write("a", std::string(4096, 'x') + "rest");
  fault = {"pread", "/a"};

  CPPUNIT_ASSERT(std::string(4096, '\0') + "rest" == readable_part_of(path));
  CPPUNIT_ASSERT_EQUAL(std::string(), readable_part_of(place_.file("none")));
}

TEST(a_read_only_directory_creates_nothing_and_outlives_a_failed_read) {
  place_.write("a", "first" + std::string(4096, 'x') + "rest");
  ReadOnlyDirectory directory(place_.path());
  fault = {"pread", "/a"};

  CPPUNIT_ASSERT(std::string(4096, '\0') + "rest" ==
                 directory.open("a")->read(5, 10'000));
  CPPUNIT_ASSERT_EQUAL(std::string(), directory.open("a")->read(10'000, 1));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, directory.open("b")->size());
  CPPUNIT_ASSERT(std::vector<std::string>{"a"} == directory.list());
  CPPUNIT_ASSERT(!fs::exists(place_.file("lock")));
}

// This suite has the disk that fails.
TEST(an_atomic_file_that_is_not_durable_replaces_nothing) {
  const std::string path = place_.write("a", "old");
  const auto file = AtomicFile::create(path);
  CPPUNIT_ASSERT((*file)->append("new"));
  fault = {"fsync", ".part"};

  CPPUNIT_ASSERT_EQUAL("cannot write " + path + ": Input/output error",
                       complaint_of((*file)->publish()));
  check_is("old");
}

// A backup may go to a disk without a file system.
TEST(an_atomic_file_reports_a_failed_copy_to_a_device) {
  for (const Fault& one : {Fault{"pread", ""}, Fault{"fsync", "/dev/null"}}) {
    const auto file = AtomicFile::create("/dev/null");
    CPPUNIT_ASSERT((*file)->append("new"));
    fault = one;

    expect_part("cannot write /dev/null: Input/output error",
                complaint_of((*file)->publish()));
  }
}

TEST(crc32_is_the_one_of_zip) {
  CPPUNIT_ASSERT_EQUAL(std::uint32_t{0xCBF43926}, crc32("123456789"));
  CPPUNIT_ASSERT_EQUAL(std::uint32_t{0}, crc32(""));
}

}  // namespace
}  // namespace raft
