// The signals that a helper thread, and the thread that starts it, can get.
#include "common/threads/helper_thread.h"

#include "tests/support/test.h"

namespace raft::helper_thread_test {

bool is_blocked(int signal) {
  sigset_t blocked;
  ::pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  return sigismember(&blocked, signal) == 1;
}

TEST(only_the_helper_blocks_signals) {
  const bool was_blocked = is_blocked(SIGCHLD);
  bool helper_blocks = false;

  start_helper_thread([&] {
    helper_blocks = is_blocked(SIGCHLD) && is_blocked(SIGINT);
  })->join();

  CPPUNIT_ASSERT(helper_blocks);
  CPPUNIT_ASSERT_EQUAL(was_blocked, is_blocked(SIGCHLD));
}

// No address space has room for such a stack.
TEST(a_thread_that_cannot_start_is_no_failure_of_the_program) {
  pthread_attr_t usual;
  pthread_attr_t huge;
  ::pthread_getattr_default_np(&usual);
  ::pthread_attr_init(&huge);
  ::pthread_attr_setstacksize(&huge, std::size_t{1} << 62);
  ::pthread_setattr_default_np(&huge);

  const bool has_started = start_detached_helper([] {});

  ::pthread_setattr_default_np(&usual);
  ::pthread_attr_destroy(&huge);
  ::pthread_attr_destroy(&usual);
  CPPUNIT_ASSERT(!has_started);
}

}  // namespace raft::helper_thread_test
