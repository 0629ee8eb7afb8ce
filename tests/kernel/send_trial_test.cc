// Tests send_all() with a peer that reads slowly, stops, talks back or goes
// away.
#include <poll.h>

#include "common/net/socket/tcp.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::send_trial_test {

using namespace simulated;

void trial() {
  Socket& socket = boot();
  socket.to_send = draw_bytes(draw_size());
  socket.arrived = one_in(3) ? "unread" : "";
  const Time last_read = draw_reader(socket);
  draw_end_of_sending(socket, one_in(2) ? last_read : kernel.now);
  socket.has_fin = one_in(6);  // a peer that has half-closed still reads
  draw_signals();
  draw_second_thread([](int other) {
    kernel.open[other].to_send = "OTHER BYTES";
    (void)send_all(other, "OTHER BYTES", deadline_in_ms(1000));
  });
  const Deadline deadline = draw_deadline();
  kernel.needed = POLLOUT;
  // Other bytes follow the data, because a string_view need not end with a zero
  // byte.
  const std::string longer = socket.to_send + "not yours";
  const std::string_view data(longer.data(), socket.to_send.size());

  enter("send_all(" + shown(data) + ")");
  const auto result = send_all(kernel.descriptor, data, deadline);

  leave(error_in(result),
        socket.sent == data.size(),
        std::to_string(data.size() - socket.sent) + " bytes were never sent");
}

TEST(sending_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::send_trial_test
