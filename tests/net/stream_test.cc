// Short writes and framing (docs/detour_stream.md). The test plays the peer.
#include <Poco/Net/StreamSocket.h>

#include "common/net/lines/line_connection.h"
#include "common/net/socket/socket.h"
#include "common/net/socket/tcp.h"
#include "tests/net/socket_pair.h"
#include "tests/net/watched_call.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::stream_test {

using namespace std::string_literals;

struct Fixture : Test, SocketPair {
  std::string input;
};

TEST(a_small_message_is_sent_at_once) {
  WatchedCall call([&] { return send_all(ours, "a\0b"s, patience()); });

  CPPUNIT_ASSERT_EQUAL("it returns"s, call.end());
  CPPUNIT_ASSERT_EQUAL("a\0b"s, they_read());
}

// The first send() takes only a part, and the next one nothing: EAGAIN. Each
// time that the sender sleeps, the other end empties the buffer.
TEST(a_large_message_arrives_whole_and_once) {
  const std::string message = large_text();
  WatchedCall call([&] { return send_all(ours, message, patience()); });

  std::string does = kSleeps;
  while (does == kSleeps && input.size() <= message.size()) {
    does = call.next();
    input += they_read();
  }

  CPPUNIT_ASSERT_EQUAL_MESSAGE(does, message.size(), input.size());
  ASSERT_EQUAL(input, message);
  CPPUNIT_ASSERT_EQUAL("it returns"s, does);
}

TEST(a_peer_that_never_reads_is_given_up_at_the_deadline) {
  const Deadline deadline = deadline_in_ms(50);
  WatchedCall call([&] { return send_all(ours, large_text(), deadline); });

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, is_failure_with(ETIMEDOUT, does));
  CPPUNIT_ASSERT(microseconds_until(deadline) <= 1000);  // poll() rounds
}

// A send() to a peer that has closed its socket raises SIGPIPE, unless the
// kernel is told not to.
TEST(a_peer_that_has_gone_is_a_failure_and_ends_no_process) {
  ::close(theirs);

  WatchedCall call([&] { return send_all(ours, "abc", patience()); });

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, is_failure_with(EPIPE, does));
}

// A LineConnection, and the server's end of it.
struct Lines {
  void they_send(const std::string& bytes) {
    theirs.setSendTimeout(Poco::Timespan(5, 0));
    theirs.sendBytes(bytes.data(), static_cast<int>(bytes.size()));
  }
  WatchedCall receive(Deadline deadline = patience()) {
    return WatchedCall([=, this] { return connection.receive(deadline); });
  }

  Poco::Net::ServerSocket listening = *listen_on("127.0.0.1:0");
  LineConnection connection =
      *LineConnection::connect(listening.address().toString(), patience());
  Poco::Net::StreamSocket theirs = listening.acceptConnection();
};

// The next piece leaves when the receiver has taken the one before.
TEST(a_line_that_arrives_in_pieces_is_one_line) {
  Lines lines;
  WatchedCall call = lines.receive();

  for (const std::string piece : {"h", "ell", "o", "\n"}) {
    CPPUNIT_ASSERT_EQUAL(kSleeps, call.next());
    lines.they_send(piece);
  }

  CPPUNIT_ASSERT_EQUAL("it returns [hello]"s, call.end());
}

// Nothing more arrives while the second and the third line are asked for.
TEST(lines_that_arrive_together_are_returned_one_by_one) {
  Lines lines;
  lines.they_send("one\n\nthree\nfo");

  CPPUNIT_ASSERT_EQUAL("it returns [one]"s, lines.receive().end());
  CPPUNIT_ASSERT_EQUAL("it returns []"s, lines.receive().end());
  CPPUNIT_ASSERT_EQUAL("it returns [three]"s, lines.receive().end());
  lines.they_send("ur\n");
  CPPUNIT_ASSERT_EQUAL("it returns [four]"s, lines.receive().end());
}

// The server dies while it sends "balance 1000".
TEST(half_a_line_is_no_line) {
  Lines lines;
  lines.they_send("balance 10");
  lines.theirs.close();

  const std::string does = lines.receive().end();

  CPPUNIT_ASSERT_MESSAGE(does, does.starts_with("it fails"));
}

TEST(a_line_that_is_late_is_given_up_at_the_deadline) {
  Lines lines;

  const std::string does = lines.receive(deadline_in_ms(50)).end();

  CPPUNIT_ASSERT_MESSAGE(does, does.contains("timed out"));
}

// Without a limit, the peer decides how much memory we need. Most of the line
// is there already: a function may search all of it after each recv().
TEST(a_line_has_a_limit) {
  Lines lines;
  lines.connection.input_.assign(LineConnection::kLongestLineBytes - 1, 'x');
  WatchedCall call = lines.receive();

  lines.they_send("xx");

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, does.starts_with("it fails"));
}

}  // namespace raft::stream_test
