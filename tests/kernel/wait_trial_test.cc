// Tests wait_for() and receive_some() with a peer that trickles, closes, resets
// or is silent.
#include <cerrno>
#include <poll.h>

#include "common/net/socket/tcp.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::wait_trial_test {

using namespace simulated;

void try_wait_for(Socket& socket, Deadline deadline) {
  const auto events = one_of<short>({POLLIN, POLLOUT, POLLIN | POLLOUT});
  kernel.needed = events;
  kernel.is_hangup_bare = one_in(4);
  if (kernel.is_hangup_bare) {
    at(kernel.now + draw_pause(), [&] { socket.fail(ECONNRESET); });
  }
  draw_reader(socket);
  draw_second_thread(
      [](int other) { wait_for(other, POLLIN, deadline_in_ms(1000)); });

  enter(events == POLLIN    ? "wait_for(POLLIN)"
        : events == POLLOUT ? "wait_for(POLLOUT)"
                            : "wait_for(POLLIN | POLLOUT)");
  const bool says_ready = wait_for(kernel.descriptor, events, deadline);
  leave(says_ready ? "true" : "false");

  const bool is_ready = socket.ready() & (events | POLLHUP);
  if (socket.received > 0 || kernel.cause != 0) {
    broken(Rule::kBytes,
           "A wait must leave bytes and errors to the next call.");
  }
  if (says_ready && !is_ready) {
    broken(Rule::kTruth,
           kernel.last_error == EINTR
               ? "The socket is not ready: a signal has ended the sleep."
               : "The socket is not ready.");
  }
  if (says_ready || is_late()) return;
  if (is_ready) {
    broken(Rule::kTruth,
           "The socket is ready, or its connection has ended: that is no "
           "timeout." +
               likely_mistake());
  }
  broken(Rule::kDeadline,
         "Your function gives up before the deadline." + likely_mistake());
}

// Checks one call of receive_some(). Returns false after a failure, or at the
// end of the stream.
bool try_receive_some(Socket& socket, std::string& input, Deadline deadline) {
  const std::string before = input;
  const std::size_t from = socket.received;

  enter("receive_some(input = " + shown(input) + ")");
  const auto result = receive_some(kernel.descriptor, input, deadline);

  const std::size_t bytes = socket.received - from;
  if (result && bytes > 0 && kernel.cause != 0) {
    broken(Rule::kTruth,
           "The error " + name_of(kernel.cause) +
               " is lost: the kernel reports it only once.");
  }
  if (!result && kernel.has_seen_fin && kernel.cause == 0 && !is_late()) {
    leave("the failure \"" + result.error().message + '"');
    broken(Rule::kTruth,
           "recv() has returned 0. The end of the stream is no failure.");
  }
  leave(error_in(result),
        bytes > 0 || kernel.has_seen_fin,
        "no byte has left the receive buffer, and the stream has not ended");
  const std::string due = before + socket.arrived.substr(from, bytes);
  if (input != due) {
    broken(Rule::kBytes,
           "input is " + shown(input) + ", but must be " + shown(due) + ".");
  }
  if (!result && bytes > 0 && kernel.cause == 0) {
    broken(Rule::kTruth, "Bytes have been received: that is no failure.");
  }
  if (result && *result != bytes) {
    broken(Rule::kTruth,
           "The result is " + std::to_string(*result) + ", but " +
               std::to_string(bytes) + " bytes were received.");
  }
  return result && *result > 0;
}

Socket& boot_with_a_sender() {
  Socket& socket = boot();
  draw_end_of_receiving(socket, draw_arrivals(socket, draw_bytes(draw_size())));
  draw_signals();
  return socket;
}

TEST(waiting_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials([] {
    Socket& socket = boot_with_a_sender();
    try_wait_for(socket, draw_deadline());
  });
}

TEST(receiving_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials([] {
    Socket& socket = boot_with_a_sender();
    const Deadline deadline = draw_deadline();
    kernel.needed = POLLIN;
    socket.room = 1000;
    draw_second_thread([](int other) {
      std::string input;
      (void)receive_some(other, input, deadline_in_ms(1000));
    });
    std::string input =
        one_in(2) ? "old" + draw_bytes(one_of<std::size_t>({0, 4, 70'001}))
                  : "";
    for (int calls = 0; calls < 8; ++calls) {
      if (!try_receive_some(socket, input, deadline)) return;
    }
  });
}

}  // namespace raft::wait_trial_test
