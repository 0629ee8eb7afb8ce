// Whichever call waits for a slow disk, the warning and the metric show it. The
// clock of this program moves only in the calls that a test has slowed down.
#include "common/files/disk_wait.h"

#include <cstdarg>
#include <ctime>
#include <fcntl.h>
#include <functional>
#include <map>
#include <string>
#include <sys/syscall.h>
#include <unistd.h>
#include <vector>

#include "common/files/files.h"
#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace {

long now_ms = 0;

// How long the next call of each C library function takes, by the function's
// name.
std::map<std::string, long> next_call_ms;

void spend_time_in(const char* function) {
  const auto call = next_call_ms.extract(function);
  if (!call.empty()) now_ms += call.mapped();
}

}  // namespace

// The following functions replace those of the C library.
extern "C" int clock_gettime(clockid_t, timespec* time) noexcept {
  *time = {.tv_sec = now_ms / 1000, .tv_nsec = now_ms % 1000 * 1'000'000};
  return 0;
}

extern "C" int openat(int directory, const char* name, int flags, ...) {
  spend_time_in("openat");
  std::va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return static_cast<int>(syscall(SYS_openat, directory, name, flags, mode));
}

extern "C" ssize_t pread(int file, void* data, std::size_t size, off_t at) {
  spend_time_in("pread");
  return syscall(SYS_pread64, file, data, size, at);
}

extern "C" ssize_t pwrite(int file,
                          const void* data,
                          std::size_t size,
                          off_t at) {
  spend_time_in("pwrite");
  return syscall(SYS_pwrite64, file, data, size, at);
}

extern "C" int posix_fallocate(int file, off_t at, off_t size) {
  spend_time_in("posix_fallocate");
  return ftruncate(file, at + size);
}

extern "C" int fdatasync(int) {
  spend_time_in("fdatasync");
  return 0;
}

extern "C" int fsync(int) {
  spend_time_in("fsync");
  return 0;
}

extern "C" int renameat(int from_directory,
                        const char* from,
                        int to_directory,
                        const char* to) noexcept {
  spend_time_in("renameat");
  return static_cast<int>(
      syscall(SYS_renameat2, from_directory, from, to_directory, to, 0));
}

extern "C" int unlinkat(int directory, const char* name, int flags) noexcept {
  spend_time_in("unlinkat");
  return static_cast<int>(syscall(SYS_unlinkat, directory, name, flags));
}

namespace raft {
namespace {

using Seconds = std::vector<double>;

Seconds observed;

struct Fixture : Test {
  void setUp() override {
    CPPUNIT_ASSERT(init_logging("warning"));
    file_->allocate(8192);
    observe_syncs([](double seconds) { observed.push_back(seconds); });
  }

  // Runs `act`, whose call of `function` takes 750 ms, and expects a warning
  // that describes the call as `words`.
  void expect_slow(const std::string& function,
                   const std::function<void()>& act,
                   const std::string& words) {
    now_ms += 60'000;  // The last warning is a minute old.
    observed.clear();
    const CapturedStderr log;
    next_call_ms[function] = 750;

    act();

    expect_part("the disk is slow, or this process was paused: " + words +
                    " took 750 ms",
                log.text());
    CPPUNIT_ASSERT_MESSAGE(words, Seconds{0.75} == observed);
  }

  const TemporaryDirectory place_;
  const std::string path_ = place_.file("a");
  PosixDirectory directory_{place_.path()};
  const std::unique_ptr<File> file_ = directory_.open("a");
};

TEST(each_slow_call_on_a_file_is_reported) {
  const auto write_inside = [this] { file_->write(0, "x"); };
  const auto write_at_end = [this] { file_->write(8192, "x"); };
  expect_slow("pwrite", write_inside, "a write of " + path_);
  expect_slow("pwrite", write_at_end, "a write of " + path_);
  expect_slow(
      "pread", [this] { file_->read(0, 1); }, "a read of " + path_);
  expect_slow(
      "fdatasync", [this] { file_->sync(); }, "a sync of " + path_);
  expect_slow(
      "posix_fallocate",
      [this] { file_->allocate(9000); },
      "an allocation of " + path_);
}

TEST(each_slow_call_on_a_directory_is_reported) {
  const std::string other = place_.file("b");
  const auto create = [this] { directory_.create("b"); };
  expect_slow("openat", create, "the opening of " + other);
  expect_slow("unlinkat", create, "the removal of " + other);
  expect_slow(
      "unlinkat",
      [this] { directory_.remove("b"); },
      "the removal of " + other);
  expect_slow(
      "renameat",
      [this] { directory_.rename("a", "b"); },
      "the renaming of " + path_);
  expect_slow(
      "fsync", [this] { directory_.sync(); }, "a sync of " + place_.path());
}

TEST(slow_syncs_have_one_warning_a_minute_and_other_slow_calls_another) {
  now_ms += 60'000;
  const CapturedStderr log;

  for (int i = 0; i < 2; ++i) {
    next_call_ms = {{"pread", 750}, {"fdatasync", 750}};
    file_->read(0, 1);
    file_->sync();
  }

  expect_part("a read of " + path_, log.text());
  expect_part("a sync of " + path_, log.text());
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, log.lines().size());
}

// The allocation, the write and the sync are each fast enough, but a client
// waits for their sum.
TEST(a_sync_includes_the_writes_since_the_last_one) {
  const CapturedStderr log;
  next_call_ms = {
      {"posix_fallocate", 250}, {"pwrite", 250}, {"fdatasync", 250}};

  file_->allocate(9000);
  file_->write(0, "x");
  file_->sync();
  file_->sync();

  expect_part("a sync of " + path_ + " took 750 ms", log.text());
  CPPUNIT_ASSERT((Seconds{0.75, 0}) == observed);
}

TEST(a_call_that_does_not_return_has_one_warning_a_minute) {
  const CapturedStderr log;
  const DiskCall call("a sync", path_);
  const auto lines_after = [&](long ms) {
    now_ms += ms;
    warn_of_hanging_disk();
    return static_cast<int>(log.lines().size());
  };

  CPPUNIT_ASSERT_EQUAL(0, lines_after(1'999));
  CPPUNIT_ASSERT_EQUAL(1, lines_after(1));
  CPPUNIT_ASSERT_EQUAL(1, lines_after(59'999));
  CPPUNIT_ASSERT_EQUAL(2, lines_after(1));
  expect_part("a sync of " + path_ + " has not returned", log.text());
}

TEST(the_time_between_two_calls_is_no_wait) {
  const CapturedStderr log;

  file_->write(0, "x");
  now_ms += 10'000;
  warn_of_hanging_disk();
  file_->sync();

  CPPUNIT_ASSERT_EQUAL(std::string(), log.text());
  CPPUNIT_ASSERT(Seconds{0} == observed);
}

}  // namespace
}  // namespace raft
