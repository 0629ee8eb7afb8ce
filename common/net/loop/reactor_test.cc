// Tests the reactor and the accept loop, on real sockets.
#include "common/net/loop/reactor.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <string>
#include <sys/resource.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include "common/net/loop/accept.h"
#include "tests/support/test.h"

namespace raft::reactor_test {

// Two connected sockets. The near one is ready to be read.
struct Readable {
  Readable() {
    int ends[2] = {};
    CPPUNIT_ASSERT_EQUAL(0, ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
    near = ends[0];
    far = ends[1];
    CPPUNIT_ASSERT(::send(far, "x", 1, 0) == 1);
  }
  ~Readable() {
    ::close(near);
    ::close(far);
  }

  int near = -1;
  int far = -1;
};

// Runs the reactor's loop `iterations` times, without sleeping.
void iterate(Reactor& reactor, int iterations) {
  reactor.run({.before_wait = [&] {
    if (iterations-- == 0) reactor.stop();
    reactor.wake();
  }});
}

TEST(a_handler_is_called_as_long_as_its_socket_is_ready) {
  Reactor reactor;
  const Readable socket;
  int calls = 0;
  reactor.watch(socket.near, EPOLLIN, [&](WatchId, std::uint32_t events) {
    CPPUNIT_ASSERT(events == EPOLLIN);
    char byte = 0;
    if (++calls == 3) CPPUNIT_ASSERT(::recv(socket.near, &byte, 1, 0) == 1);
  });

  iterate(reactor, 10);

  CPPUNIT_ASSERT_EQUAL(3, calls);
}

TEST(a_changed_watch_reports_only_its_new_events) {
  Reactor reactor;
  const Readable socket;
  std::vector<std::uint32_t> seen;
  reactor.watch(socket.near, EPOLLIN, [&](WatchId id, std::uint32_t events) {
    seen.push_back(events);
    reactor.change(id, seen.size() == 1 ? std::uint32_t{EPOLLOUT} : 0);
  });

  iterate(reactor, 10);

  CPPUNIT_ASSERT((seen == std::vector<std::uint32_t>{EPOLLIN, EPOLLOUT}));
}

// Both sockets are ready in the same iteration. The first handler forgets both
// watches, and watches the same descriptors again, as after close and accept.
TEST(an_event_of_a_forgotten_watch_reaches_no_handler) {
  Reactor reactor;
  const Readable sockets[2];
  std::vector<WatchId> ids;
  int calls = 0;
  const auto count = [&](WatchId, std::uint32_t) { ++calls; };
  for (const Readable& socket : sockets) {
    ids.push_back(reactor.watch(socket.near, EPOLLIN, [&](auto, auto) {
      for (const WatchId id : ids) reactor.forget(id);
      for (const Readable& one : sockets) reactor.watch(one.near, 0, count);
      ++calls;
    }));
  }

  iterate(reactor, 3);

  CPPUNIT_ASSERT_EQUAL(1, calls);
}

TEST(tasks_run_in_the_order_of_their_times_and_never_early) {
  Reactor reactor;
  const TimePoint last = deadline_in_ms(20);
  std::string order;
  reactor.call_at(Deadline::max(), [&] { order += "never"; });
  reactor.call_at(last, [&] {
    order += "b";
    reactor.stop();
  });
  reactor.call_at(last - std::chrono::milliseconds(10), [&] { order += "a"; });

  reactor.run();

  CPPUNIT_ASSERT_EQUAL(std::string("ab"), order);
  CPPUNIT_ASSERT(Clock::now() >= last);
}

TEST(another_thread_wakes_a_reactor_that_has_nothing_to_do) {
  Reactor reactor;
  std::string order;
  std::thread other([&] { reactor.wake(); });

  reactor.run({.before_wait = [&] { order += "before "; },
               .after_wait =
                   [&] {
                     order += "after ";
                     reactor.stop();
                   }});
  other.join();

  CPPUNIT_ASSERT_EQUAL(std::string("before after before "), order);
}

// Returns a listening socket with `clients` connections in its queue. The
// descriptors are never closed, because the test's process ends soon.
int listening_with(int clients) {
  const int listening = ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  sockaddr_in address = {};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* const generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  CPPUNIT_ASSERT_EQUAL(0, ::bind(listening, generic, size));
  CPPUNIT_ASSERT_EQUAL(0, ::listen(listening, clients));
  CPPUNIT_ASSERT_EQUAL(0, ::getsockname(listening, generic, &size));
  for (int i = 0; i < clients; ++i) {
    const int client = ::socket(AF_INET, SOCK_STREAM, 0);
    CPPUNIT_ASSERT_EQUAL(0, ::connect(client, generic, size));
  }
  return listening;
}

TEST(accept_all_takes_each_waiting_connection_as_a_non_blocking_socket) {
  const int listening = listening_with(3);
  Reactor reactor;
  int taken = 0;
  reactor.watch(listening, EPOLLIN, [&](WatchId, std::uint32_t) {
    CPPUNIT_ASSERT(accept_all(listening, [&](int descriptor) {
      CPPUNIT_ASSERT((::fcntl(descriptor, F_GETFL) & O_NONBLOCK) != 0);
      if (++taken == 3) reactor.stop();
    }));
  });

  reactor.run();

  CPPUNIT_ASSERT(accept_all(listening, [&](int) { ++taken; }));
  CPPUNIT_ASSERT_EQUAL(3, taken);
}

TEST(accept_all_fails_when_no_descriptor_is_left) {
  const int listening = listening_with(1);
  rlimit usual = {};
  ::getrlimit(RLIMIT_NOFILE, &usual);
  const rlimit none = {.rlim_cur = 0, .rlim_max = usual.rlim_max};

  ::setrlimit(RLIMIT_NOFILE, &none);
  const auto accepted = accept_all(listening, [](int) {});
  ::setrlimit(RLIMIT_NOFILE, &usual);

  CPPUNIT_ASSERT(!accepted);
  CPPUNIT_ASSERT_EQUAL(std::string("Too many open files"),
                       accepted.error().message);
}

}  // namespace raft::reactor_test
