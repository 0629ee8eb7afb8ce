// Tests connect_to() with a handshake that succeeds or fails, at once or later,
// or that gets no response.
#include <cerrno>
#include <poll.h>

#include "common/net/socket/tcp.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::connect_trial_test {

using namespace simulated;

void draw_handshake(Socket& socket) {
  constexpr int kSilence = -1;
  const int outcome = one_of(
      {0, ECONNREFUSED, kSilence, 0, EHOSTUNREACH, ENETUNREACH, ETIMEDOUT});
  const bool greets = one_in(4);
  const auto end = [&socket, outcome, greets] {
    if (outcome == kSilence) return;
    if (outcome != 0) return socket.fail(outcome);
    socket.state = Socket::kConnected;
    socket.room = 1000;
    if (greets) socket.arrived = "hello";
  };
  socket.on_connect = end;
  if (one_in(8)) return;
  socket.on_connect = [end, pause = draw_pause()] {
    at(kernel.now + pause, end);
  };
}

void trial() {
  Socket& socket = boot();
  socket.state = Socket::kIdle;
  socket.address = draw_address();
  if (one_in(4)) {
    socket.refusal = one_of({ENETUNREACH,
                             EADDRNOTAVAIL,
                             EAGAIN,
                             ECONNREFUSED,
                             EHOSTUNREACH,
                             EACCES,
                             EPERM,
                             EINVAL,
                             EAFNOSUPPORT});
  }
  draw_handshake(socket);
  draw_signals();
  const Deadline deadline = draw_deadline();
  kernel.needed = POLLOUT;
  const auto* address =
      reinterpret_cast<const sockaddr*>(socket.address.data());
  const auto size = static_cast<socklen_t>(socket.address.size());
  draw_second_thread([&](int other) {
    Socket& second = kernel.open[other];
    second.state = Socket::kIdle;
    second.address = socket.address;
    second.on_connect = [&second] { second.state = Socket::kConnected; };
    (void)connect_to(other, address, size, deadline_in_ms(1000));
  });

  enter(address->sa_family == AF_INET ? "connect_to(an IPv4 address)"
                                      : "connect_to(an IPv6 address)");
  const auto result = connect_to(kernel.descriptor, address, size, deadline);

  leave(error_in(result),
        socket.state == Socket::kConnected,
        socket.state == Socket::kConnecting ? "the handshake has not ended"
        : socket.state == Socket::kBroken
            ? "the handshake has failed, and its error waits in the socket"
            : "the socket is not connected");
}

TEST(connecting_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::connect_trial_test
