#include "common/net/socket/tcp.h"

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstring>
#include <poll.h>

namespace raft {

bool wait_for(int socket, short events, Deadline deadline) {
  pollfd wanted = {.fd = socket, .events = events, .revents = 0};
  // A signal ends poll() early, with EINTR. Only the rest of the time is left.
  while (const std::int64_t left_us = microseconds_until(deadline)) {
    // Rounded up: with 0, poll() would not sleep.
    const auto ms = std::min<std::int64_t>(left_us / 1000 + 1, INT_MAX);
    if (::poll(&wanted, 1, static_cast<int>(ms)) > 0) return true;
  }
  return false;
}

Result<void> connect_to(int socket,
                        const sockaddr* address,
                        socklen_t size,
                        Deadline deadline) {
  // This only begins the handshake.
  if (::connect(socket, address, size) != 0 && errno != EINPROGRESS) {
    return failure_of(errno);
  }
  if (!wait_for(socket, POLLOUT, deadline)) return failure_of(ETIMEDOUT);
  // The socket is ready when the handshake has ended, in success or failure.
  int error = 0;
  socklen_t bytes = sizeof error;
  ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &bytes);
  if (error != 0) return failure_of(error);
  return {};
}

Result<void> send_all(int socket, std::string_view data, Deadline deadline) {
  while (!data.empty()) {
    // Without this flag, a closed connection ends the process by SIGPIPE.
    const ssize_t sent = ::send(socket, data.data(), data.size(), MSG_NOSIGNAL);
    if (sent >= 0) {
      // The kernel has taken as much as its send buffer had room for.
      data.remove_prefix(static_cast<std::size_t>(sent));
    } else if (errno != EAGAIN) {
      return failure_of(errno);
    } else if (!wait_for(socket, POLLOUT, deadline)) {
      return failure_of(ETIMEDOUT);
    }
  }
  return {};
}

Result<std::size_t> receive_some(int socket,
                                 std::string& input,
                                 Deadline deadline) {
  char chunk[64 * 1024];
  while (true) {
    const ssize_t size = ::recv(socket, chunk, sizeof chunk, 0);
    if (size >= 0) {
      input.append(chunk, static_cast<std::size_t>(size));
      return static_cast<std::size_t>(size);
    }
    if (errno != EAGAIN) return failure_of(errno);
    if (!wait_for(socket, POLLIN, deadline)) return failure_of(ETIMEDOUT);
  }
}

std::unexpected<Error> failure_of(int error) {
  switch (error) {
    case ETIMEDOUT:
      return failure("timed out", ErrorCause::kTimeout);
    case ECONNREFUSED:
      return failure("connection refused (no server there?)");
    case ECONNRESET:
    case EPIPE:
      return failure("the connection was reset");
    default:
      return failure(std::strerror(error));
  }
}

}  // namespace raft
