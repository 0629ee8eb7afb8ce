// One send for each request, and connections that are kept
// (docs/detour_latency.md). The test plays the server.
#include <google/protobuf/wrappers.pb.h>
#include <sys/socket.h>

#include <Poco/Net/StreamSocket.h>

#include "common/net/http/http_connection.h"
#include "common/net/rpc/connect_client.h"
#include "common/net/socket/socket.h"
#include "tests/net/watched_call.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::latency_test {

using namespace std::string_literals;

struct Fixture : Test {
  Poco::Net::ServerSocket listening = *listen_on("127.0.0.1:0");
  const std::string address = listening.address().toString();
};

// An HttpConnection whose socket keeps the boundaries between its sends.
struct Sends {
  explicit Sends(const std::string& address)
      : connection(*HttpConnection::connect(address, patience())),
        head("PUT / HTTP/1.1\r\nHost: " + address +
             "\r\nContent-Length: 3\r\n\r\n") {
    CHECK(::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK, 0, ends) == 0);
    CHECK(::dup2(ends[0], connection.descriptor()) >= 0);
  }

  // The bytes of each send, in brackets.
  std::string all() const {
    std::string sends;
    char bytes[1024];
    for (ssize_t size; (size = ::read(ends[1], bytes, sizeof bytes)) > 0;) {
      sends += "[" + std::string(bytes, static_cast<std::size_t>(size)) + "]";
    }
    return sends;
  }

  HttpConnection connection;
  std::string head;
  int ends[2] = {-1, -1};
};

TEST(head_and_body_leave_in_one_send) {
  Sends sends(address);

  CPPUNIT_ASSERT(
      sends.connection.send({.method = "PUT", .body = "one"}, patience()));

  CPPUNIT_ASSERT_EQUAL("[" + sends.head + "one]", sends.all());
}

TEST(pipelined_requests_leave_in_one_send) {
  Sends sends(address);
  const HttpRequest requests[] = {{.method = "PUT", .body = "one"},
                                  {.method = "PUT", .body = "two"}};

  CPPUNIT_ASSERT(sends.connection.send_all(requests, patience()));

  CPPUNIT_ASSERT_EQUAL("[" + sends.head + "one" + sends.head + "two]",
                       sends.all());
}

TEST(a_send_that_fails_is_reported) {
  Sends sends(address);
  ::close(sends.ends[1]);

  CPPUNIT_ASSERT_EQUAL("cannot send: the connection was reset"s,
                       complaint_of(sends.connection.send({}, patience())));
}

// A ConnectClient, and the server's end of its latest connection.
struct Calls {
  explicit Calls(const Poco::Net::ServerSocket& socket)
      : listening(socket),
        client(socket.address().toString(), "test.Service") {}

  // A call whose result is the text in the response.
  WatchedCall call() {
    return WatchedCall([this]() -> Result<std::string> {
      google::protobuf::StringValue request;
      google::protobuf::StringValue response;
      request.set_value("ping");
      const auto done = client.call("Ping", request, response, patience());
      if (!done) return std::unexpected(done.error());
      return response.value();
    });
  }

  void expect_new_connection(WatchedCall& call) {
    CPPUNIT_ASSERT_EQUAL(kSleeps, call.next());
    CPPUNIT_ASSERT_MESSAGE("it does not connect", is_readable(listening));
    theirs = listening.acceptConnection();
    read_request();
  }

  void expect_same_connection(WatchedCall& call) {
    CPPUNIT_ASSERT_EQUAL(kSleeps, call.next());
    read_request();
  }

  void respond(int status = 200) {
    const std::string response = "HTTP/1.1 " + std::to_string(status) +
                                 " X\r\nContent-Type: application/proto\r\n"
                                 "Content-Length: 6\r\n\r\n\x0a\x04pong";
    theirs.sendBytes(response.data(), static_cast<int>(response.size()));
  }

  // Makes one successful call, after which the client keeps its connection.
  void succeed_once() {
    WatchedCall first = call();
    expect_new_connection(first);
    respond();
    CPPUNIT_ASSERT_EQUAL("it returns [pong]"s, first.end());
  }

  void read_request() {
    for (std::string request; !request.ends_with("ping");) {
      char byte = 0;
      CPPUNIT_ASSERT_MESSAGE(
          "no request comes on this connection",
          is_readable(theirs) && theirs.receiveBytes(&byte, 1) == 1);
      request += byte;
    }
  }

  // Waits up to three seconds for input. That is enough, because the client is
  // already asleep, so only the kernel has work left.
  static bool is_readable(const Poco::Net::Socket& socket) {
    return socket.poll({3, 0}, Poco::Net::Socket::SELECT_READ);
  }

  Poco::Net::ServerSocket listening;
  ConnectClient client;
  Poco::Net::StreamSocket theirs;
};

// Keep-alive: a new connection costs a round trip, and a port for a minute.
TEST(calls_share_a_connection) {
  Calls calls(listening);
  calls.succeed_once();

  WatchedCall call = calls.call();
  calls.expect_same_connection(call);
  calls.respond();

  CPPUNIT_ASSERT_EQUAL("it returns [pong]"s, call.end());
}

// The server closes an idle connection just as the request is on its way.
TEST(a_call_on_a_kept_connection_that_breaks_is_sent_again) {
  Calls calls(listening);
  calls.succeed_once();
  WatchedCall call = calls.call();
  calls.expect_same_connection(call);

  calls.theirs.close();

  calls.expect_new_connection(call);
  calls.respond();
  CPPUNIT_ASSERT_EQUAL("it returns [pong]"s, call.end());
}

// If a new connection breaks, the server or the network is in trouble, so the
// client does not retry the call at once.
TEST(a_call_on_a_new_connection_that_breaks_fails) {
  Calls calls(listening);
  WatchedCall call = calls.call();
  calls.expect_new_connection(call);

  calls.theirs.close();

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, does.starts_with("it fails"));
}

TEST(a_call_is_sent_again_only_once) {
  Calls calls(listening);
  calls.succeed_once();
  WatchedCall call = calls.call();
  calls.expect_same_connection(call);

  calls.theirs.close();
  calls.expect_new_connection(call);
  calls.theirs.close();

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, does.starts_with("it fails"));
}

// After an error response, the client connects again. The server's host name
// may now have another address, and a different server may be responding at the
// old one.
TEST(after_an_error_response_the_next_call_connects_again) {
  Calls calls(listening);
  WatchedCall call = calls.call();
  calls.expect_new_connection(call);

  calls.respond(404);

  const std::string does = call.end();
  CPPUNIT_ASSERT_MESSAGE(does, does.starts_with("it fails"));
  calls.succeed_once();
}

}  // namespace raft::latency_test
