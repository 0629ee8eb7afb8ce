// The accept loop, the write buffer and HTTP's framing
// (docs/detour_reactor.md). The test plays both the client and the event loop.
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/un.h>
#include <vector>

#include "common/net/http/http_server_connection.h"
#include "common/net/loop/accept.h"
#include "tests/net/drawn_requests.h"
#include "tests/net/socket_pair.h"
#include "tests/net/watched_call.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::many_clients_test {

using namespace std::string_literals;

// A listening Unix socket: a connection is in its queue when connect() returns.
struct Listening {
  Listening() {
    // bind() gets no name for the socket, so the kernel picks one.
    CHECK(::bind(socket, generic(), sizeof address.sun_family) == 0);
    CHECK(::getsockname(socket, generic(), &size) == 0);
    CHECK(::listen(socket, 16) == 0);
  }

  void a_client_connects() {
    const int client = ::socket(AF_UNIX, SOCK_STREAM, 0);
    CHECK(::connect(client, generic(), size) == 0);
    ::close(client);
  }

  Result<void> accept() {
    return accept_all(socket, [this](int one) { accepted.push_back(one); });
  }

  sockaddr* generic() { return reinterpret_cast<sockaddr*>(&address); }

  int socket = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = {}};
  socklen_t size = sizeof address;
  std::vector<int> accepted;
};

// Another process may have taken the connection that epoll has reported.
TEST(an_empty_queue_is_not_an_error) {
  Listening server;

  WatchedCall call([&] { return server.accept(); });

  CPPUNIT_ASSERT_EQUAL("it returns"s, call.end());
  CPPUNIT_ASSERT(server.accepted.empty());
}

TEST(all_waiting_connections_are_accepted) {
  Listening server;
  for (int i = 0; i < 3; ++i) server.a_client_connects();

  WatchedCall call([&] { return server.accept(); });

  CPPUNIT_ASSERT_EQUAL("it returns"s, call.end());
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, server.accepted.size());
}

// An accepted socket does not inherit O_NONBLOCK from the listening one.
TEST(an_accepted_socket_is_non_blocking) {
  Listening server;
  server.a_client_connects();

  CPPUNIT_ASSERT(server.accept());

  CPPUNIT_ASSERT((::fcntl(server.accepted.at(0), F_GETFL) & O_NONBLOCK) != 0);
}

// For each connection that is accepted, another client connects.
TEST(new_connections_do_not_starve_the_open_ones) {
  Listening server;
  server.a_client_connects();
  int accepted = 0;

  CPPUNIT_ASSERT(accept_all(server.socket, [&](int one) {
    ::close(one);
    if (++accepted < 2000) server.a_client_connects();
  }));

  CPPUNIT_ASSERT_MESSAGE("One call accepts " + std::to_string(accepted) +
                             " connections, which is more than 1024.",
                         accepted <= 1024);
}

// accept() fails with EMFILE, and would do so again and again.
TEST(a_process_without_a_free_descriptor_gets_a_failure) {
  Listening server;
  server.a_client_connects();
  rlimit usual = {};
  CHECK(::getrlimit(RLIMIT_NOFILE, &usual) == 0);
  const rlimit none = {.rlim_cur = 0, .rlim_max = usual.rlim_max};

  CHECK(::setrlimit(RLIMIT_NOFILE, &none) == 0);
  const auto result = server.accept();
  CHECK(::setrlimit(RLIMIT_NOFILE, &usual) == 0);

  CPPUNIT_ASSERT(!result);
}

// The server's end of a connection. The test is the client.
struct Served : SocketPair {
  // Sends `bytes` as the client. Returns the body of the request that they
  // complete, in brackets, or the status of an error, or "nothing".
  std::string after(std::string_view bytes) {
    they_send(bytes);
    CHECK(connection.receive());
    return next();
  }

  std::string next() {
    if (const auto request = connection.next())
      return "[" + request->body + "]";
    const std::string response = they_read();
    return response.empty() ? "nothing" : "status " + response.substr(9, 3);
  }

  // Responds to a new request with `body`. Returns what send_responses() does,
  // in the words of WatchedCall.
  std::string respond(const std::string& body) {
    CHECK(after("GET / HTTP/1.1\r\nHost: a\r\n\r\n") == "[]");
    connection.respond(connection.requests(), {.body = body});
    return WatchedCall([this] { return connection.send_responses(); }).end();
  }

  // The body of the response. Each time the client has emptied the socket's
  // buffer, the event loop calls flush().
  std::string read_body() {
    std::string all;
    for (auto part = they_read(); !part.empty(); part = they_read()) {
      all += part;
      CPPUNIT_ASSERT_MESSAGE("it sends without end", all.size() < 1'000'000);
      CPPUNIT_ASSERT(connection.flush());
    }
    CPPUNIT_ASSERT_EQUAL("HTTP/1.1 200"s, all.substr(0, 12));
    return all.substr(all.find("\r\n\r\n") + 4);
  }

  std::string waits_for() const {
    const std::uint32_t events = connection.wanted_events();
    return "["s + ((events & EPOLLIN) != 0 ? "IN" : "") +
           ((events & EPOLLOUT) != 0 ? "OUT" : "") + "]";
  }

  const HttpServerOptions options = {
      .error_response =
          [](int status, auto, auto) { return HttpResponse{.status = status}; },
      .head_bytes_max = 1'000'000,
      .body_bytes_max = 20};
  HttpServerConnection connection{ours, options};
};

TEST(a_full_send_buffer_is_not_an_error_and_nobody_waits) {
  Served served;

  CPPUNIT_ASSERT_EQUAL("it returns true"s, served.respond(large_text()));
}

TEST(large_responses_arrive_whole_and_once) {
  Served served;

  for (const std::string& body : {large_text(), "small"s, large_text()}) {
    served.respond(body);
    ASSERT_EQUAL(body, served.read_body());
  }
}

// A socket is writable nearly always, so epoll would report it without a pause.
TEST(only_a_connection_with_output_waits_for_room) {
  Served served;
  CPPUNIT_ASSERT_EQUAL("[IN]"s, served.waits_for());

  served.respond(large_text());
  CPPUNIT_ASSERT_EQUAL("[INOUT]"s, served.waits_for());

  served.read_body();
  CPPUNIT_ASSERT_EQUAL("[IN]"s, served.waits_for());
}

// The server stops reading from a client that leaves too much output unread.
// The client's requests stay in the kernel's buffers, and when those are full,
// it can send no more. This is called backpressure.
TEST(a_client_that_does_not_read_is_not_read_from) {
  Served served;

  served.respond(std::string(2 * served.options.head_bytes_max, 'x'));

  CPPUNIT_ASSERT_EQUAL("[OUT]"s, served.waits_for());
}

// A socket at the end of its stream is readable forever.
TEST(a_client_that_has_half_closed_is_not_read_from) {
  Served served;
  served.respond(large_text());

  ::shutdown(served.theirs, SHUT_WR);
  CHECK(served.connection.receive());

  CPPUNIT_ASSERT_EQUAL("[OUT]"s, served.waits_for());
}

// A send() to a peer that has closed its socket raises SIGPIPE, unless the
// kernel is told not to.
TEST(a_client_that_has_gone_ends_its_connection_and_no_process) {
  Served served;
  served.respond(large_text());
  ::close(served.theirs);

  WatchedCall call([&] { return served.connection.flush(); });

  CPPUNIT_ASSERT_EQUAL("it returns false"s, call.end());
}

const std::string kPut = "PUT / HTTP/1.1\r\nHost: a\r\n";
const std::string kChunked = kPut + "Transfer-Encoding: chunked\r\n\r\n";

TEST(a_body_that_arrives_in_pieces_is_one_body) {
  Served served;

  CPPUNIT_ASSERT_EQUAL("nothing"s,
                       served.after(kPut + "Content-Length: 6\r\n\r\nab"));
  CPPUNIT_ASSERT_EQUAL("nothing"s, served.after("c\r\n"));
  CPPUNIT_ASSERT_EQUAL("[abc\r\nd]"s, served.after("d"));
}

TEST(an_empty_body_needs_no_further_byte) {
  Served served;

  CPPUNIT_ASSERT_EQUAL("[]"s, served.after(kPut + "Content-Length: 0\r\n\r\n"));
}

TEST(the_bytes_behind_a_body_begin_the_next_request) {
  Served served;
  const std::string head = kPut + "Content-Length: 3\r\n\r\n";

  CPPUNIT_ASSERT_EQUAL("[one]"s, served.after(head + "one" + head + "two"));
  served.connection.respond(1, {});
  CHECK(served.connection.send_responses());
  CPPUNIT_ASSERT_EQUAL("[two]"s, served.next());
}

// A size is hexadecimal, and an extension behind it means nothing. Each byte
// arrives alone.
TEST(chunks_are_joined_into_one_body) {
  Served served;
  served.after(kChunked);

  for (const char byte : "2\r\nab\r\nA;x=1\r\n0123456789\r\n0\r\n\r"s) {
    CPPUNIT_ASSERT_EQUAL("nothing"s, served.after({&byte, 1}));
  }

  CPPUNIT_ASSERT_EQUAL("[ab0123456789]"s, served.after("\n"));
}

// The server refuses a malformed chunk size. A proxy may read it differently,
// and then disagree with the server about where the body ends.
TEST(a_chunk_size_that_is_not_a_number_is_refused) {
  for (const std::string size : {"", "g", "-1", " 1", "1 2"}) {
    CPPUNIT_ASSERT_EQUAL_MESSAGE(
        size, "status 400"s, Served().after(kChunked + size + "\r\n"));
  }
}

// The limit here is 20 bytes, 0x14, and the first chunk has one.
TEST(all_chunks_together_have_a_limit) {
  const std::string first = kChunked + "1\r\na\r\n";

  CPPUNIT_ASSERT_EQUAL_MESSAGE("A body of exactly the limit is allowed.",
                               "nothing"s,
                               Served().after(first + "13\r\n"));
  CPPUNIT_ASSERT_EQUAL_MESSAGE("Both chunks together have one byte too many.",
                               "status 413"s,
                               Served().after(first + "14\r\n"));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      "After a chunk of 1 byte, a client announces 2^64 - 1 more.",
      "status 413"s,
      Served().after(first + "ffffffffffffffff\r\n"));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      "After a chunk of 3 bytes, a client announces 2^64 - 2 more.",
      "status 413"s,
      Served().after(kChunked + "3\r\nabc\r\nfffffffffffffffe\r\n"));
}

// Without a limit, the extensions around a small body could go on forever.
TEST(chunk_extensions_have_a_limit) {
  HttpRequestReader reader(kChunked.size(), 20);
  const std::string chunk = "1;" + std::string(40, 'x') + "\r\na\r\n";

  reader.append(kChunked + chunk + chunk + "0\r\n\r\n");

  CPPUNIT_ASSERT(!reader.next());
  CPPUNIT_ASSERT_EQUAL(431, reader.error().value_or(HttpError{}).status);
}

// The result has each body in brackets. The input arrives in random pieces.
TEST(a_thousand_valid_requests_yield_their_bodies) {
  check_drawn_requests(LastRequest::kValid);
}

// The limits are 40 bytes for a body, and 100 for its extensions.
TEST(a_thousand_faulty_requests_get_the_status_of_their_fault) {
  check_drawn_requests(LastRequest::kFaulty);
}

}  // namespace raft::many_clients_test
