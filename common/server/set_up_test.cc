// The last words of a server that can't go on.
#include "common/server/set_up.h"

#include <cstdint>
#include <new>
#include <system_error>
#include <thread>

#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::set_up_test {

struct Fixture : Test {
  void setUp() override { set_up_process({.stage = "stage0_kv"}); }
};

// A sanitizer has its own words.
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)
TEST(a_lack_of_memory_is_named) {
  const std::string said = death_message([] {
    void* volatile const memory = ::operator new(PTRDIFF_MAX);
    ::operator delete(memory);
  });

  expect_part("error: this process is out of memory, and exits", said);
}
#endif

// It is a bug, and no lack of threads.
TEST(an_uncaught_exception_keeps_its_own_message) {
  const std::string said = death_message([] {
    std::thread([] {
      throw std::system_error(std::make_error_code(std::errc::io_error));
    }).join();
  });

  expect_part("Input/output error", said);
}

}  // namespace raft::set_up_test
