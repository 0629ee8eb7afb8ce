// Tests the messages with which a server exits when it runs out of memory, or
// has an uncaught exception, and the mode of the files that it creates.
#include "common/server/set_up.h"

#include <cstdint>
#include <new>
#include <sys/stat.h>
#include <system_error>
#include <thread>

#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::set_up_test {

struct Fixture : Test {
  void setUp() override { set_up_process({.stage = "stage0_kv"}); }
};

// A sanitizer reports a failed allocation itself, with another message.
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)
TEST(a_lack_of_memory_is_named) {
  const std::string said = death_message([] {
    void* volatile const memory = ::operator new(PTRDIFF_MAX);
    ::operator delete(memory);
  });

  expect_part("error: this process is out of memory, and exits", said);
}
#endif

// An uncaught exception with another cause than a lack of threads is a bug, and
// must not be reported as such a lack.
TEST(an_uncaught_exception_keeps_its_own_message) {
  const std::string said = death_message([] {
    std::thread([] {
      throw std::system_error(std::make_error_code(std::errc::io_error));
    }).join();
  });

  expect_part("Input/output error", said);
}

// A replicated program inherits the mask, and writes its whole state to a file.
TEST(a_node_creates_only_private_files) {
  ::umask(0);

  set_up_process({.stage = "stage8_membership", .id = 1});

  CPPUNIT_ASSERT_EQUAL(mode_t{077}, ::umask(0));
}

}  // namespace raft::set_up_test
