// Deadlines, and the ways in which a connection begins and ends
// (docs/detour_silence.md). The test plays the peer.
#include <cerrno>
#include <poll.h>

#include <Poco/Net/StreamSocket.h>

#include "common/net/socket/socket.h"
#include "common/net/socket/tcp.h"
#include "tests/net/socket_pair.h"
#include "tests/net/watched_call.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::silence_test {

using namespace std::string_literals;

struct Fixture : Test, SocketPair {
  std::string input;
};

TEST(a_wait_sleeps_until_the_socket_is_ready) {
  WatchedCall call([&] { return wait_for(ours, POLLIN, Deadline::max()); });
  CPPUNIT_ASSERT_EQUAL(kSleeps, call.next());

  they_send("a");

  CPPUNIT_ASSERT_EQUAL("it returns true"s, call.end());
}

TEST(a_socket_with_room_is_ready_for_sending) {
  WatchedCall call([&] { return wait_for(ours, POLLOUT, patience()); });

  CPPUNIT_ASSERT_EQUAL("it returns true"s, call.end());
}

// Nothing arrives, not even the end of the stream, as when the peer's machine
// has lost power.
TEST(a_silent_peer_is_given_up_at_the_deadline) {
  const Deadline deadline = deadline_in_ms(50);
  WatchedCall call([&] { return receive_some(ours, input, deadline); });

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, is_failure_with(ETIMEDOUT, does));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      "bytes in input, though none has arrived", std::size_t{0}, input.size());
}

// poll() fails with EINTR when a signal's handler has run.
TEST(a_signal_does_not_end_a_wait) {
  WatchedCall call([&] { return wait_for(ours, POLLIN, patience()); });

  call.interrupt();

  CPPUNIT_ASSERT_EQUAL(kSleeps, call.next());
}

// A signal comes every 20 ms, for ten times as long as the timeout.
TEST(signals_do_not_move_a_deadline) {
  const Deadline deadline = deadline_in_ms(200);
  WatchedCall call([&] { return wait_for(ours, POLLIN, deadline); });

  std::string does = kSleeps;
  for (int signals = 0; signals < 100 && does == kSleeps; ++signals) {
    does = call.interrupt();
    ::usleep(20'000);
  }

  CPPUNIT_ASSERT_EQUAL("it returns false"s, does);
}

TEST(a_receiver_sleeps_until_bytes_arrive) {
  WatchedCall call([&] { return receive_some(ours, input, patience()); });
  CPPUNIT_ASSERT_EQUAL(kSleeps, call.next());

  they_send("abc");

  CPPUNIT_ASSERT_EQUAL("it returns [3]"s, call.end());
}

// A zero byte is data like any other.
TEST(bytes_are_appended_and_the_end_of_the_stream_is_zero) {
  const auto receive = [&] { return receive_some(ours, input, patience()); };
  input = "a";
  they_send("b\0c"s);

  CPPUNIT_ASSERT_EQUAL("it returns [3]"s, WatchedCall(receive).end());
  ::close(theirs);
  CPPUNIT_ASSERT_EQUAL("it returns [0]"s, WatchedCall(receive).end());
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, input.size());
  CPPUNIT_ASSERT_EQUAL("ab\0c"s, input);
}

// A socket that is closed with unread bytes resets its connection.
TEST(a_reset_is_not_the_end_of_the_stream) {
  CHECK(::write(ours, "a", 1) == 1);
  ::close(theirs);

  WatchedCall call([&] { return receive_some(ours, input, patience()); });

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, is_failure_with(ECONNRESET, does));
}

// The result of connect_to(), with a new socket for IPv4.
std::string connecting(const Poco::Net::SocketAddress& to, Deadline deadline) {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  const auto connect = [&] {
    return connect_to(socket, to.addr(), to.length(), deadline);
  };
  return WatchedCall(connect).end();
}

TEST(a_server_that_listens_is_reached) {
  auto listening = *listen_on("127.0.0.1:0");

  CPPUNIT_ASSERT_EQUAL("it returns"s,
                       connecting(listening.address(), patience()));
  CPPUNIT_ASSERT(listening.poll({5, 0}, Poco::Net::Socket::SELECT_READ));
}

// The kernel answers the SYN with a reset, and the socket becomes ready.
TEST(a_refused_connection_is_a_failure) {
  const ReservedPort port;
  const Poco::Net::SocketAddress nobody(port.address());

  const std::string does = connecting(nobody, patience());
  CPPUNIT_ASSERT_MESSAGE(does, is_failure_with(ECONNREFUSED, does));
}

// Linux drops a SYN when the queue of the listening socket is full.
TEST(a_handshake_without_a_response_is_given_up_at_the_deadline) {
  auto listening = *listen_on("127.0.0.1:0");
  listening.listen(0);
  const Poco::Net::StreamSocket fills_the_queue(listening.address());

  const std::string does = connecting(listening.address(), deadline_in_ms(50));
  CPPUNIT_ASSERT_MESSAGE(does, is_failure_with(ETIMEDOUT, does));
}

// The address is too short, so connect() fails before any handshake begins.
TEST(an_immediate_error_of_connect_is_a_failure) {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  const sockaddr half = {.sa_family = AF_INET, .sa_data = {}};

  WatchedCall call([&] { return connect_to(socket, &half, 2, patience()); });

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, is_failure_with(EINVAL, does));
}

// A new socket for IPv4, and the result of bind_to() for it.
struct Bound {
  explicit Bound(const std::string& address) {
    socket.init(AF_INET);
    const Poco::Net::SocketAddress own(address);
    error = bind_to(socket.impl()->sockfd(), own.addr(), own.length());
  }

  Poco::Net::ServerSocket socket;
  int error = -1;
};

TEST(a_bound_socket_has_its_address) {
  const Bound server("127.0.0.1:0");

  CPPUNIT_ASSERT_EQUAL(0, server.error);
  CPPUNIT_ASSERT(server.socket.address().host().isLoopback());
}

// The old server has closed its connection first, so that connection still
// holds the port, in TIME-WAIT.
TEST(a_server_that_restarts_gets_its_port_back) {
  const ReservedPort port;  // keeps other tests away from it
  Bound first(port.address());
  CPPUNIT_ASSERT_EQUAL(0, first.error);
  first.socket.listen();
  Poco::Net::StreamSocket client(first.socket.address());
  first.socket.acceptConnection().close();
  first.socket.close();
  client.close();

  CPPUNIT_ASSERT_EQUAL(0, Bound(port.address()).error);
}

// If two servers shared a port, each would get some of the clients.
TEST(two_servers_do_not_share_a_port) {
  Bound first("127.0.0.1:0");
  first.socket.listen();

  const Bound second(first.socket.address().toString());

  CPPUNIT_ASSERT_EQUAL(EADDRINUSE, second.error);
}

}  // namespace raft::silence_test
