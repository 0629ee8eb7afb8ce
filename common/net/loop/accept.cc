#include "common/net/loop/accept.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <sys/socket.h>

namespace raft {
namespace {

// Linux reports the pending error of a new connection as that of accept().
bool concerns_one_connection(int error) {
  constexpr std::array kErrors = {ECONNABORTED,
                                  EHOSTDOWN,
                                  EHOSTUNREACH,
                                  ENETDOWN,
                                  ENETUNREACH,
                                  ENONET,
                                  ENOPROTOOPT,
                                  EOPNOTSUPP,
                                  EPROTO};
  return std::ranges::count(kErrors, error) > 0;
}

}  // namespace

Result<void> accept_all(int listening, const std::function<void(int)>& take) {
  constexpr int kAcceptedAtOnce = 1024;
  for (int i = 0; i < kAcceptedAtOnce; ++i) {
    const int descriptor =
        ::accept4(listening, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (descriptor >= 0) {
      take(descriptor);
    } else if (errno == EAGAIN) {
      break;  // the queue is empty
    } else if (errno != EINTR && !concerns_one_connection(errno)) {
      return failure(std::strerror(errno));
    }
  }
  return {};
}

}  // namespace raft
