// A server's threads under a limit of address space: they leave it to the data,
// and a thread that can't start names that limit.
#include "common/server/scarce_resources.h"

#include <cstdint>
#include <fstream>
#include <latch>
#include <memory>
#include <sys/resource.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::scarce_resources_test {

// A sanitizer needs more address space than the limits that these tests set.
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)
constexpr std::uint64_t kMiB = 1024 * 1024;

std::uint64_t mapped_bytes() {
  std::uint64_t pages = 0;
  std::ifstream("/proc/self/statm") >> pages;
  return pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

void limit_address_space(std::uint64_t bytes) {
  const rlimit limit = {.rlim_cur = bytes, .rlim_max = bytes};
  CHECK(setrlimit(RLIMIT_AS, &limit) == 0);
}

// A node of a large cluster has about so many threads.
TEST(threads_reserve_no_more_than_the_allowance_of_usable_memory) {
  constexpr int kThreads = 30;
  limit_address_space(1024 * kMiB);
  prepare_for_scarce_resources({});

  std::latch have_allocated(kThreads);
  std::vector<std::unique_ptr<int>> allocations(kThreads);
  std::vector<std::jthread> threads;
  for (auto& allocation : allocations) {
    threads.emplace_back([&] {
      allocation = std::make_unique<int>();
      have_allocated.arrive_and_wait();
    });
  }
  have_allocated.wait();

  CPPUNIT_ASSERT_LESS(128 * kMiB, mapped_bytes());
}

TEST(a_thread_without_memory_for_its_stack_names_the_limit_of_memory) {
  const std::string said = death_message([] {
    prepare_for_scarce_resources({});
    limit_address_space(mapped_bytes() + kMiB / 2);
    try {
      std::thread([] {}).join();
    } catch (...) {
      std::terminate();
    }
  });

  expect_part("cannot start a thread", said);
  expect_part("raise the limit (ulimit -v", said);
}
#endif

}  // namespace raft::scarce_resources_test
