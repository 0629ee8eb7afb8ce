// Requests there, answers back, and never a wait past the deadline. What an
// answer may look like is in http_response_reader_test.cc.
#include "common/net/http/http_connection.h"

#include <poll.h>
#include <thread>
#include <utility>

#include "common/net/socket/socket.h"
#include "tests/support/http_script.h"
#include "tests/support/scripted_server.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::http_connection_test {

using namespace std::string_literals;

using Connection = ScriptedServer::Connection;

HttpConnection connected(const std::string& address) {
  auto connection = HttpConnection::connect(address, patience());
  CPPUNIT_ASSERT(connection);
  return std::move(*connection);
}

void send(HttpConnection& connection, const HttpRequest& request = {}) {
  const auto sent = connection.send(request, patience());
  CPPUNIT_ASSERT_EQUAL("none"s, complaint_of(sent));
}

HttpResponse receive(HttpConnection& connection) {
  const auto answer = connection.receive(patience());
  CPPUNIT_ASSERT_EQUAL("none"s, complaint_of(answer));
  return *answer;
}

void await_readable(const HttpConnection& connection) {
  pollfd wanted{.fd = connection.descriptor(), .events = POLLIN, .revents = 0};
  CPPUNIT_ASSERT_EQUAL(1, poll(&wanted, 1, 50'000));
}

// Answers each request with what it was, as a body.
void echo(Connection& connection) {
  while (const auto request = receive_request(connection)) {
    std::string body = request->method + " " + request->target + "\n";
    for (const auto& [name, value] : request->headers) {
      if (name != "Host") body += name + "=" + value + "\n";
    }
    connection.send(bytes_of({.body = body + request->body}));
  }
}

// A script that answers the first request with `bytes` and waits for a second.
ScriptedServer::Script answer_with(std::string bytes) {
  return [bytes = std::move(bytes)](Connection& connection) {
    receive_request(connection);
    connection.send(bytes);
    receive_request(connection);
  };
}

// Method, target, headers and body.
TEST(a_request_arrives_as_it_was_made) {
  const ScriptedServer server({echo});
  HttpConnection connection = connected(server.address());

  send(connection,
       {.method = "PUT",
        .target = "/v1/kv/a%20b?x=1",
        .headers = {{"Raft-Serial", "7"}, {"Empty", ""}},
        .body = "a\r\n\r\n\0b"s});

  const HttpResponse answer = receive(connection);
  CPPUNIT_ASSERT_EQUAL(200, answer.status);
  CPPUNIT_ASSERT_EQUAL(
      "PUT /v1/kv/a%20b?x=1\nRaft-Serial=7\nEmpty=\nContent-Length=7\n"
      "a\r\n\r\n\0b"s,
      answer.body);
}

// A server must not wait for one (RFC 9110 §8.6).
TEST(a_request_without_a_body_says_so_where_one_is_usual) {
  const ScriptedServer server({echo});
  HttpConnection connection = connected(server.address());

  send(connection, {.method = "GET", .target = "/"});
  send(connection, {.method = "DELETE", .target = "/"});

  CPPUNIT_ASSERT_EQUAL("GET /\n"s, receive(connection).body);
  CPPUNIT_ASSERT_EQUAL("DELETE /\nContent-Length=0\n"s,
                       receive(connection).body);
}

// A server that serves several names would need it (RFC 9112 §3.2).
TEST(a_host_is_named_once) {
  const ScriptedServer server({answer_with(bytes_of({}))});
  HttpConnection connection = connected(server.address());

  send(connection, {.target = "/x"});
  receive(connection);

  const std::vector<std::string> expected = {
      "GET /x HTTP/1.1\r", "Host: " + server.address() + "\r", "\r"};
  CPPUNIT_ASSERT(expected == server.received());
}

// JSON can put a null byte into a member's address.
TEST(an_address_that_does_not_fit_into_a_header_is_an_error) {
  const ScriptedServer server({echo});
  std::string address = server.address();
  address.insert(address.rfind(':'), 1, '\0');

  const auto connection = HttpConnection::connect(address, patience());

  CPPUNIT_ASSERT(!connection);
  CPPUNIT_ASSERT(connection.error().message.starts_with(
      R"(invalid address "127.0.0.1\u0000:)"));
}

// In many pieces, while the other side takes its time.
TEST(a_large_body_goes_there_and_back) {
  const ScriptedServer server({echo});
  HttpConnection connection = connected(server.address());
  std::string body(8 * 1024 * 1024, 'x');
  for (std::size_t i = 0; i < body.size(); i += 1000) {
    body[i] = static_cast<char>('a' + i / 1000 % 26);
  }

  send(connection, {.method = "POST", .body = body});

  CPPUNIT_ASSERT("POST /\nContent-Length=8388608\n" + body ==
                 receive(connection).body);
}

// Whatever has come before of the answer.
TEST(receiving_ends_at_the_deadline) {
  const ScriptedServer server(
      {answer_with("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhalf")});
  HttpConnection connection = connected(server.address());
  send(connection);

  CPPUNIT_ASSERT_EQUAL("no response: timed out"s,
                       complaint_of(connection.receive(deadline_in_ms(20))));
}

TEST(a_silent_server_fails_before_the_deadline) {
  const ScriptedServer server(
      {answer_with("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhalf")});
  HttpConnection connection = connected(server.address());
  connection.set_silence_max(20);
  send(connection);

  CPPUNIT_ASSERT_EQUAL("no response: timed out"s,
                       complaint_of(connection.receive(patience())));
}

// Its answer takes longer than it may be silent.
TEST(a_slow_server_is_not_silent) {
  constexpr std::int64_t kSilenceMs = 3000;
  const std::string body(16, 'x');
  const ScriptedServer server({[&](Connection& connection) {
    receive_request(connection);
    connection.send("HTTP/1.1 200 OK\r\nContent-Length: 16\r\n\r\n");
    for (const char byte : body) {
      std::this_thread::sleep_for(std::chrono::milliseconds(kSilenceMs / 12));
      connection.send(std::string(1, byte));
    }
  }});
  HttpConnection connection = connected(server.address());
  connection.set_silence_max(kSilenceMs);
  send(connection);

  CPPUNIT_ASSERT_EQUAL(body, receive(connection).body);
}

// A server that reads nothing takes what fits into the kernel's buffers.
TEST(sending_ends_at_the_deadline) {
  const auto listening = *listen_on("127.0.0.1:0");
  HttpConnection connection = connected(listening.address().toString());
  const HttpRequest request{.method = "POST",
                            .body = std::string(32 * 1024 * 1024, 'x')};

  CPPUNIT_ASSERT_EQUAL(
      "cannot send: timed out"s,
      complaint_of(connection.send(request, deadline_in_ms(20))));
}

// It came in time.
TEST(a_response_that_has_arrived_is_returned_after_the_deadline) {
  const ScriptedServer server(
      {answer_with(bytes_of({.body = "a"}) + bytes_of({.body = "b"}))});
  HttpConnection connection = connected(server.address());
  send(connection);
  CPPUNIT_ASSERT_EQUAL("a"s, receive(connection).body);

  const auto second = connection.receive(Clock::now());

  CPPUNIT_ASSERT_EQUAL("none"s, complaint_of(second));
  CPPUNIT_ASSERT_EQUAL("b"s, second->body);
}

// It may be used again.
TEST(a_connection_is_quiet_between_response_and_request) {
  const ScriptedServer server({echo});
  HttpConnection connection = connected(server.address());

  for (int i = 0; i < 2; ++i) {
    CPPUNIT_ASSERT(connection.is_quiet());
    send(connection);
    receive(connection);
  }
  CPPUNIT_ASSERT(connection.is_quiet());
}

// In the kernel's buffer or in ours.
TEST(a_connection_is_not_quiet_when_bytes_have_arrived) {
  const ScriptedServer server({answer_with(bytes_of({}) + bytes_of({}))});
  HttpConnection connection = connected(server.address());
  send(connection);
  await_readable(connection);

  CPPUNIT_ASSERT(!connection.is_quiet());
  receive(connection);
  CPPUNIT_ASSERT(!connection.is_quiet());
  receive(connection);
  CPPUNIT_ASSERT(connection.is_quiet());
}

// A request that comes too late for it would have an unknown outcome.
TEST(a_connection_is_not_quiet_when_it_is_going_to_be_closed) {
  const ScriptedServer server(
      {answer_with(bytes_of({.headers = {{"Connection", "close"}}}))});
  HttpConnection connection = connected(server.address());
  send(connection);
  receive(connection);

  CPPUNIT_ASSERT(!connection.is_quiet());
}

// A request would surely not be answered.
TEST(a_connection_is_not_quiet_when_the_server_has_closed_it) {
  const ScriptedServer server({[](Connection&) {}});
  HttpConnection connection = connected(server.address());
  await_readable(connection);

  CPPUNIT_ASSERT(!connection.is_quiet());
}

}  // namespace raft::http_connection_test
