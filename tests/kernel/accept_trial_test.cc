// Tests accept_all() with a queue of connections that is empty, short, or
// longer than the limit.
#include <cerrno>

#include "common/net/loop/accept.h"
#include "tests/kernel/world.h"
#include "tests/support/test.h"

namespace raft::accept_trial_test {

using namespace simulated;

constexpr int kTakenMax = 1024;
// Unless it reports an error, accept_all() may leave connections in the queue
// only after this many tries.
constexpr std::size_t kTriesMin = 8;

void take(int descriptor) {
  const std::string name = "Socket " + std::to_string(descriptor);
  note("  take(" + std::to_string(descriptor) + ")");
  const auto found = kernel.open.find(descriptor);
  if (found == kernel.open.end() || found->second.is_callers) {
    broken(Rule::kOwnership, name + " is not a new connection.");
  }
  if (found->second.is_blocking) {
    broken(Rule::kReactor,
           name + " is blocking: one client could stall all others.");
  }
  if (!found->second.closes_on_exec) {
    broken(Rule::kOwnership,
           name + " lacks SOCK_CLOEXEC, so it leaks into each child process.");
  }
  found->second.is_callers = true;
}

void trial() {
  Socket& socket = boot();
  socket.state = Socket::kListening;
  kernel.is_reactor = true;
  for (std::size_t count = draw(6); count > 0; --count) {
    socket.queue.push_back(one_of({0, 0, ECONNABORTED, EINTR}));
  }
  if (one_in(30)) socket.queue.resize(one_of<std::size_t>({1100, 1024, 3000}));
  if (one_in(3))
    socket.queue.push_back(one_of({EMFILE, ENFILE, ENOBUFS, ENOMEM}));
  const std::size_t queued = socket.queue.size();
  const int errno_of_take = one_of({0, EAGAIN, EINVAL});
  const bool take_closes = one_in(4);  // then the descriptor is reused
  int taken = 0;

  enter("accept_all(a queue of " + std::to_string(queued) + ")");
  const auto result = accept_all(kernel.descriptor, [&](int descriptor) {
    take(descriptor);
    if (++taken > kTakenMax) {
      broken(Rule::kReactor,
             "That is connection 1,025: the open ones do not get their turn.");
    }
    if (take_closes) {
      note("  (take() closes it)");
      kernel.open.erase(descriptor);
    }
    if (errno_of_take != 0) errno = errno_of_take;
  });

  if (!result && kernel.cause == 0) {
    leave("the failure \"" + result.error().message + '"');
    broken(Rule::kTruth,
           "EAGAIN, EINTR and ECONNABORTED are no reasons to fail, and there "
           "was no other error.");
  }
  leave(error_in(result),
        socket.queue.empty() || queued - socket.queue.size() >= kTriesMin,
        "connections still wait in the queue");
}

TEST(accepting_keeps_the_rules_in_a_thousand_simulated_worlds) {
  run_trials(trial);
}

}  // namespace raft::accept_trial_test
