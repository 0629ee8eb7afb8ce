// Errors of accept() that no test can make the kernel report.
#include "common/net/loop/accept.h"

#include <cerrno>
#include <deque>
#include <sys/socket.h>
#include <vector>

#include "tests/support/test.h"

namespace {

// What the next calls return: a descriptor, or the negative of an error.
std::deque<int> results;

}  // namespace

extern "C" int accept4(int /*socket*/,
                       sockaddr* /*address*/,
                       socklen_t* /*size*/,
                       int /*flags*/) {
  const int result = results.front();
  results.pop_front();
  errno = -result;
  return result < 0 ? -1 : result;
}

namespace raft {
namespace {

// accept(2) lists them.
TEST(a_network_error_of_one_connection_does_not_stop_the_next) {
  results = {-EPROTO, 5, -ENETDOWN, -EHOSTUNREACH, -ECONNABORTED, 6, -EAGAIN};
  std::vector<int> taken;

  CPPUNIT_ASSERT(accept_all(3, [&](int one) { taken.push_back(one); }));

  CPPUNIT_ASSERT((taken == std::vector{5, 6}));
}

}  // namespace
}  // namespace raft
