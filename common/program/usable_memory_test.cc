#include "common/program/usable_memory.h"

#include <filesystem>
#include <sys/resource.h>

#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"

namespace raft::usable_memory_test {

constexpr std::uint64_t kMiB = 1024 * 1024;

struct Fixture : Test {
  void write(const std::string& path, const std::string& text) const {
    const std::string file = directory_.file(path);
    std::filesystem::create_directories(
        std::filesystem::path(file).parent_path());
    directory_.write(path, text);
  }

  std::uint64_t usable() const {
    return usable_memory_bytes(directory_.path());
  }

  const TemporaryDirectory directory_;
};

TEST(without_limits_it_is_the_memory_of_the_machine) {
  const std::uint64_t machine = usable();
  CPPUNIT_ASSERT(machine > 64 * kMiB);
  write("proc/self/cgroup", "0::/\n");
  write("sys/fs/cgroup/memory.max", "max\n");
  write("proc/meminfo", "MemTotal: 99999999999 kB\nCommitLimit: 1 kB\n");
  write("proc/sys/vm/overcommit_memory", "0\n");
  CPPUNIT_ASSERT_EQUAL(machine, usable());
}

// lxcfs provides such a /proc/meminfo, for example in a Proxmox container.
TEST(a_container_that_has_its_own_meminfo_has_that_memory) {
  write("proc/self/cgroup", "0::/\n");
  write("proc/meminfo", "MemTotal:          65536 kB\nMemFree:       1 kB\n");
  CPPUNIT_ASSERT_EQUAL(64 * kMiB, usable());
}

TEST(the_commit_limit_applies_if_overcommit_is_disabled) {
  write("proc/sys/vm/overcommit_memory", "2\n");
  write("proc/meminfo", "MemTotal:  4194304 kB\nCommitLimit:   1048576 kB\n");
  CPPUNIT_ASSERT_EQUAL(896 * kMiB, usable());
}

// systemd's MemoryMax sets these limits, for one service or for all services.
TEST(the_limit_of_a_cgroup_applies_to_its_descendants) {
  write("proc/self/cgroup", "0::/system.slice/raft-kv.service\n");
  write("sys/fs/cgroup/system.slice/raft-kv.service/memory.max", "max\n");
  write("sys/fs/cgroup/system.slice/memory.max", "33554432\n");
  CPPUNIT_ASSERT_EQUAL(32 * kMiB, usable());
  write("sys/fs/cgroup/system.slice/raft-kv.service/memory.max", "16777216\n");
  CPPUNIT_ASSERT_EQUAL(16 * kMiB, usable());
}

// Beyond systemd's MemoryHigh, the process is not killed, but throttled to a
// standstill.
TEST(a_limit_that_only_slows_down_counts) {
  write("proc/self/cgroup", "0::/system.slice/raft-kv.service\n");
  write("sys/fs/cgroup/system.slice/raft-kv.service/memory.max", "33554432\n");
  write("sys/fs/cgroup/system.slice/raft-kv.service/memory.high", "16777216\n");
  CPPUNIT_ASSERT_EQUAL(16 * kMiB, usable());
  write("sys/fs/cgroup/system.slice/memory.high", "8388608\n");
  CPPUNIT_ASSERT_EQUAL(8 * kMiB, usable());
}

// /proc names the cgroup by its path on the host, but the container sees that
// cgroup's files at the root.
TEST(a_container_with_groups_of_version_1_has_its_limit) {
  write("proc/self/cgroup", "12:cpu,cpuacct:/docker/a1\n5:memory:/docker/a1\n");
  write("sys/fs/cgroup/memory/memory.limit_in_bytes", "33554432\n");
  CPPUNIT_ASSERT_EQUAL(32 * kMiB, usable());
}

TEST(a_hierarchy_that_controllers_share_has_its_limit) {
  write("proc/self/cgroup", "5:cpu,memory:/a\n4:name=memoryless:/a\n");
  write("sys/fs/cgroup/cpu,memory/a/memory.limit_in_bytes", "33554432\n");
  write("sys/fs/cgroup/name=memoryless/a/memory.limit_in_bytes", "1\n");
  CPPUNIT_ASSERT_EQUAL(32 * kMiB, usable());
}

TEST(data_fits_into_memory_and_on_the_disk) {
  const std::uint64_t memory = 6256 * kMiB;
  CPPUNIT_ASSERT_EQUAL(1000 * kMiB, usual_data_bytes(memory, 8000 * kMiB));
  CPPUNIT_ASSERT_EQUAL(500 * kMiB, usual_data_bytes(memory, 2000 * kMiB));
  CPPUNIT_ASSERT_EQUAL(1000 * kMiB, usual_data_bytes(memory, 0));
}

// The file is sparse, and takes no room on the disk.
TEST(a_large_backup_has_a_warning_and_one_beyond_the_memory_is_refused) {
  CPPUNIT_ASSERT(init_logging("warning"));
  const std::string backup = directory_.write("backup", "");
  const CapturedStderr log;

  std::filesystem::resize_file(backup, usable_memory_bytes() / 2);
  CPPUNIT_ASSERT(fits_into_memory(backup));
  expect_part("raise the limit (MemoryMax)", log.lines().at(0));

  std::filesystem::resize_file(backup, usable_memory_bytes() * 2);
  expect_part("cannot restore: this process gets too little memory for " +
                  backup + "; nothing was changed",
              death_message([&] { refuse_beyond_memory(backup); }));
}

// A sanitizer needs more memory than the limit that this test sets.
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)
TEST(a_limit_of_the_process_counts) {
  const rlimit limit = {.rlim_cur = 1024 * kMiB, .rlim_max = RLIM_INFINITY};
  CPPUNIT_ASSERT_EQUAL(0, setrlimit(RLIMIT_DATA, &limit));
  CPPUNIT_ASSERT_EQUAL(896 * kMiB, usable());
}
#endif

}  // namespace raft::usable_memory_test
