// Two connected, non-blocking sockets with a small buffer between them. The
// function under test has `ours`, and the test plays the peer.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <sys/socket.h>
#include <unistd.h>

#include "common/check.h"

namespace raft {

struct SocketPair {
  SocketPair() {
    int ends[2];
    CHECK(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends) == 0);
    ours = ends[0];
    theirs = ends[1];
    const int bytes = 16 * 1024;
    ::setsockopt(ours, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
  }

  void they_send(std::string_view bytes) const {
    CHECK(::write(theirs, bytes.data(), bytes.size()) == std::ssize(bytes));
  }

  // Reads all bytes that have arrived at the peer's end.
  std::string they_read() const {
    char bytes[128 * 1024];  // more than the buffer takes
    const ssize_t size = ::read(theirs, bytes, sizeof bytes);
    return {bytes, static_cast<std::size_t>(std::max(size, 0L))};
  }

  int ours = -1;
  int theirs = -1;
};

// Returns a text that is too large for the buffer of a SocketPair. No two parts
// of it are alike.
inline std::string large_text() {
  std::string text;
  for (int i = 0; i < 20'000; ++i) text += std::to_string(i) + ' ';
  return text;
}

}  // namespace raft
