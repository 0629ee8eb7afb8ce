// Simulates send(), recv() and their relatives.
#include <algorithm>
#include <cerrno>
#include <span>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>
#include <utility>

#include "tests/kernel/calls.h"
#include "tests/kernel/sandbox.h"

namespace raft::simulated {
namespace {

using Parts = std::span<const iovec>;

std::size_t size_of(Parts parts) {
  std::size_t size = 0;
  for (const iovec& part : parts) size += part.iov_len;
  return size;
}

void check_sent(const std::string& got, const std::string& due) {
  if (got == due) return;
  const auto same = static_cast<std::size_t>(
      std::ranges::mismatch(got, due).in1 - got.begin());
  broken(Rule::kBytes,
         "The peer gets " + shown(got.substr(same)) + ", but should get " +
             (same < due.size() ? shown(due.substr(same)) : "nothing more") +
             ".");
}

int send_parts(const char* name, int descriptor, Parts parts, int flags) {
  const std::size_t size = size_of(parts);
  std::string got, due;
  const auto act = [&](Socket& socket) {
    if (socket.state == Socket::kBroken || socket.state == Socket::kIdle) {
      return report(socket.error != 0 ? std::exchange(socket.error, 0) : EPIPE);
    }
    if (socket.state == Socket::kConnecting || (size > 0 && socket.room == 0)) {
      return would_block(socket);
    }
    for (const iovec& part : parts) {
      got.append(static_cast<const char*>(part.iov_base),
                 std::min(part.iov_len, socket.room - got.size()));
    }
    due = socket.to_send.substr(socket.sent, got.size());
    socket.room -= got.size();
    socket.sent += due.size();
    if (flags & MSG_OOB ||
        (flags & MSG_MORE && socket.sent == socket.to_send.size())) {
      broken(Rule::kBytes,
             "With MSG_OOB or MSG_MORE, the last bytes do not reach the peer's "
             "recv() now.");
    }
    return static_cast<int>(got.size());
  };
  const int sent = call(name, descriptor, std::to_string(size) + " bytes", act);
  if (sent > 0) {
    kernel.fruitless_calls = 0;
    kernel.sent_at = kernel.now;
  }
  if (sent < 0 && errno == EPIPE && !(flags & MSG_NOSIGNAL) &&
      !survives_sigpipe()) {
    broken(Rule::kSurvival, "The signal SIGPIPE ends the process.");
  }
  check_sent(got, due);
  return sent;
}

int receive_parts(const char* name, int descriptor, Parts parts, int flags) {
  std::string got;
  const auto act = [&](Socket& socket) {
    if (socket.received == socket.arrived.size()) {
      if (socket.error != 0) return report(std::exchange(socket.error, 0));
      if (socket.state == Socket::kIdle) return -ENOTCONN;
      if (!socket.has_fin && socket.state != Socket::kBroken) {
        return would_block(socket);
      }
      kernel.has_seen_fin = true;
      return 0;
    }
    std::size_t taken = 0;
    for (const iovec& part : parts) {
      taken += socket.arrived.copy(static_cast<char*>(part.iov_base),
                                   part.iov_len,
                                   socket.received + taken);
    }
    got =
        ": " +
        shown(std::string_view(socket.arrived).substr(socket.received, taken));
    if (taken > 0 && !(flags & MSG_PEEK)) {
      socket.received += taken;
      kernel.fruitless_calls = 0;
    }
    return static_cast<int>(taken);
  };
  const std::string arguments = std::to_string(size_of(parts)) + " bytes" +
                                (flags & MSG_PEEK ? ", MSG_PEEK" : "");
  return call(name, descriptor, arguments, act, got);
}

}  // namespace

extern "C" {

ssize_t __real_writev(int descriptor, const iovec* parts, int count);

ssize_t __wrap_writev(int descriptor, const iovec* parts, int count) {
  if (descriptor == STDOUT_FILENO || descriptor == STDERR_FILENO) {
    return __real_writev(descriptor, parts, count);
  }
  return send_parts("write", descriptor, {parts, parts + count}, 0);
}

ssize_t __wrap_write(int descriptor, void* bytes, size_t size) {
  const iovec part = {bytes, size};
  return __wrap_writev(descriptor, &part, 1);
}

ssize_t __wrap_send(int descriptor, void* bytes, size_t size, int flags) {
  const iovec part = {bytes, size};
  return send_parts("send", descriptor, {&part, 1}, flags);
}

ssize_t __wrap_sendmsg(int descriptor, const msghdr* message, int flags) {
  return send_parts(
      "sendmsg", descriptor, {message->msg_iov, message->msg_iovlen}, flags);
}

ssize_t __wrap_readv(int descriptor, const iovec* parts, int count) {
  return receive_parts("read", descriptor, {parts, parts + count}, 0);
}

ssize_t __wrap_read(int descriptor, void* bytes, size_t size) {
  const iovec part = {bytes, size};
  return __wrap_readv(descriptor, &part, 1);
}

ssize_t __wrap_recv(int descriptor, void* bytes, size_t size, int flags) {
  const iovec part = {bytes, size};
  return receive_parts("recv", descriptor, {&part, 1}, flags);
}

ssize_t __wrap_recvmsg(int descriptor, msghdr* message, int flags) {
  return receive_parts(
      "recvmsg", descriptor, {message->msg_iov, message->msg_iovlen}, flags);
}

// sendto() and recvfrom() ignore the address, because the socket is connected.
ssize_t __wrap_sendto(
    int descriptor, void* bytes, size_t size, int flags, sockaddr*, socklen_t) {
  return __wrap_send(descriptor, bytes, size, flags);
}

ssize_t __wrap_recvfrom(int descriptor,
                        void* bytes,
                        size_t size,
                        int flags,
                        sockaddr*,
                        socklen_t*) {
  return __wrap_recv(descriptor, bytes, size, flags);
}

}  // extern "C"
}  // namespace raft::simulated
