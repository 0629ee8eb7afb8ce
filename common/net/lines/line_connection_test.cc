// Lines there and back, and never a wait past the deadline.
#include "common/net/lines/line_connection.h"

#include <thread>
#include <utility>

#include <Poco/Net/ServerSocket.h>
#include <Poco/Net/SocketAddress.h>
#include <Poco/Net/StreamSocket.h>

#include "common/net/lines/line_server.h"
#include "common/net/socket/socket.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::line_connection_test {

using namespace std::string_literals;

// Where a server answers each line with the same line.
std::string echo_address() {
  static const LineServer server(
      {.address = "127.0.0.1:0",
       .handler = [](std::string_view line) { return std::string(line); }});
  return "127.0.0.1:" + std::to_string(server.port());
}

LineConnection connected(const std::string& address) {
  auto connection = LineConnection::connect(address, patience());
  CPPUNIT_ASSERT(connection);
  return std::move(*connection);
}

// Both ends of a connection; the other one does what the test says.
struct Pair {
  Poco::Net::ServerSocket listening = *listen_on("127.0.0.1:0");
  LineConnection connection = connected(listening.address().toString());
  Poco::Net::StreamSocket other = listening.acceptConnection();
};

// Blank ones and any bytes, too.
TEST(lines_go_there_and_back) {
  LineConnection connection = connected(echo_address());

  for (const std::string& line : {"a"s, ""s, "b\r"s, "\0\xFF"s}) {
    CPPUNIT_ASSERT(connection.send(line, patience()));
    CPPUNIT_ASSERT_EQUAL(line, *connection.receive(patience()));
  }
}

// Linux drops attempts when the queue of a listening socket is full.
TEST(connecting_ends_at_the_deadline) {
  Poco::Net::ServerSocket listening;
  listening.bind(Poco::Net::SocketAddress("127.0.0.1:0"), true, false);
  listening.listen(0);
  const std::string address = listening.address().toString();
  const LineConnection fills_the_queue = connected(address);

  const auto connection = LineConnection::connect(address, deadline_in_ms(20));

  CPPUNIT_ASSERT_EQUAL("cannot connect to " + address + ": timed out",
                       complaint_of(connection));
}

// Not even when there would be room.
TEST(a_deadline_that_has_passed_sends_and_receives_nothing) {
  Pair pair;

  CPPUNIT_ASSERT_EQUAL("cannot send: timed out"s,
                       complaint_of(pair.connection.send("a", Clock::now())));
  CPPUNIT_ASSERT_EQUAL("no response: timed out"s,
                       complaint_of(pair.connection.receive(Clock::now())));
}

// The exercises allow a millisecond less, but the course's code needs none.
TEST(a_peer_that_never_reads_is_not_given_up_before_the_deadline) {
  Pair pair;
  const std::string too_much(std::size_t{32} << 20, 'x');
  const Deadline deadline = deadline_in_ms(50);

  const auto sent = pair.connection.send(too_much, deadline);

  CPPUNIT_ASSERT_EQUAL("cannot send: timed out"s, complaint_of(sent));
  CPPUNIT_ASSERT(Clock::now() >= deadline);
}

// It came in time.
TEST(a_line_that_has_arrived_is_there_after_the_deadline) {
  Pair pair;
  pair.other.sendBytes("a\nb\n", 4);
  CPPUNIT_ASSERT_EQUAL("a"s, *pair.connection.receive(patience()));

  CPPUNIT_ASSERT_EQUAL("b"s, *pair.connection.receive(Clock::now()));
}

// Half an answer could be another answer.
TEST(half_a_line_is_no_line) {
  Pair pair;
  pair.other.sendBytes("{\"ok\":true", 10);
  pair.other.close();

  CPPUNIT_ASSERT_EQUAL("the server closed the connection"s,
                       complaint_of(pair.connection.receive(patience())));
}

// The client's memory has a limit, whatever listens at that port.
TEST(a_line_without_an_end_is_refused) {
  Pair pair;
  const std::string endless(LineConnection::kLongestLineBytes + 1, 'x');
  const std::jthread server([&] {
    pair.other.sendBytes(endless.data(), static_cast<int>(endless.size()));
  });

  CPPUNIT_ASSERT_EQUAL("the server sent a line of more than 8 MiB"s,
                       complaint_of(pair.connection.receive(patience())));
}

// Otherwise a client would take an old line for its next response, or send a
// request to a server that has restarted.
TEST(a_connection_is_quiet_without_an_unread_line_and_until_it_ends) {
  Pair pair;
  pair.other.sendBytes("a\nb\n", 4);

  CPPUNIT_ASSERT_EQUAL("a"s, *pair.connection.receive(patience()));
  CPPUNIT_ASSERT(!pair.connection.is_quiet());
  CPPUNIT_ASSERT_EQUAL("b"s, *pair.connection.receive(patience()));
  CPPUNIT_ASSERT(pair.connection.is_quiet());
  pair.other.close();
  wait_until("the end", [&] { return !pair.connection.is_quiet(); });
}

// As when the server is killed with our line unread.
TEST(a_reset_is_reported) {
  Pair pair;
  pair.other.setLinger(true, 0);
  pair.other.close();

  CPPUNIT_ASSERT_EQUAL("no response: the connection was reset"s,
                       complaint_of(pair.connection.receive(patience())));
  CPPUNIT_ASSERT_EQUAL("cannot send: the connection was reset"s,
                       complaint_of(pair.connection.send("a", patience())));
}

}  // namespace raft::line_connection_test
