// Tests bind_to() for a first server, and then for a second one on the same
// port.
#include <cerrno>

#include "common/net/socket/socket.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::bind_trial_test {

using namespace simulated;

Socket& add_socket(const std::string& address) {
  kernel.descriptor = open_new(Socket::kIdle);
  kernel.open[kernel.descriptor].address = address;
  return kernel.open[kernel.descriptor];
}

// Calls bind_to(), which must return `due`. `why` gives the reason, for the
// report of a failure.
void try_bind_to(const Socket& socket, int due, const std::string& why) {
  enter("bind_to(" + std::to_string(kernel.descriptor) + ")");
  const int result =
      bind_to(kernel.descriptor,
              reinterpret_cast<const sockaddr*>(socket.address.data()),
              static_cast<socklen_t>(socket.address.size()));
  leave(name_of(result));

  if (result < 0) {
    broken(Rule::kTruth, "The result must be 0, or the value of errno.");
  }
  if (result != due) {
    broken(Rule::kTruth, why + ", so the result must be " + name_of(due) + ".");
  }
  if (result == 0 && !socket.is_bound) {
    broken(Rule::kTruth, "The socket is not bound.");
  }
}

void trial() {
  boot();
  Socket& first = add_socket(draw_address());
  first.refusal =
      one_in(3) ? one_of({EACCES, EADDRNOTAVAIL, EINVAL, EAFNOSUPPORT}) : 0;
  if (first.refusal != 0) {
    return try_bind_to(first, first.refusal, "bind() has failed");
  }
  try_bind_to(first, 0, "The port is free");
  if (one_in(2)) {
    note("(the first server listens)");
    first.state = Socket::kListening;
    try_bind_to(add_socket(first.address),
                EADDRINUSE,
                "Two servers must not share a port");
  } else {
    note("(the first server crashes; TIME-WAIT keeps its port and options)");
    try_bind_to(add_socket(first.address),
                0,
                "The kernel lets two sockets share a port only if both had "
                "allowed that. A server that restarts needs its port back");
  }
}

TEST(binding_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::bind_trial_test
