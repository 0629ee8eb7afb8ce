// Tests accept_all() with a fake accept4(), for errors that no test can make
// the kernel report.
#include "common/net/loop/accept.h"

#include <cerrno>
#include <deque>
#include <sys/socket.h>
#include <vector>

#include "tests/support/test.h"

namespace {

// The results of the next calls of accept4(): a descriptor, or a negated errno.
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

// accept(2) lists these errors, which concern only one new connection.
TEST(a_network_error_of_one_connection_does_not_stop_the_next) {
  results = {-EPROTO, 5, -ENETDOWN, -EHOSTUNREACH, -ECONNABORTED, 6, -EAGAIN};
  std::vector<int> taken;

  CPPUNIT_ASSERT(accept_all(3, [&](int one) { taken.push_back(one); }));

  CPPUNIT_ASSERT((taken == std::vector{5, 6}));
}

}  // namespace
}  // namespace raft
