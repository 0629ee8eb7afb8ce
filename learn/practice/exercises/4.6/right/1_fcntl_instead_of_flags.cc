// fcntl() instead of flags
Result<void> accept_all(int listening, const std::function<void(int)>& take) {
#include <fcntl.h>
  for (int count = 0; count < 64; ++count) {
    const int socket = ::accept(listening, nullptr, nullptr);
    if (socket < 0 && errno == EAGAIN) return {};
    if (socket < 0 && (errno == EINTR || concerns_one_connection(errno)))
      continue;
    if (socket < 0) return failure("cannot accept");
    ::fcntl(socket, F_SETFL, O_NONBLOCK);
    ::fcntl(socket, F_SETFD, FD_CLOEXEC);
    take(socket);
  }
  return {};
}
