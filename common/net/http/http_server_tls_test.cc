// Tests the HTTP server with TLS, and its responses to clients without TLS.
#include <future>
#include <openssl/ssl.h>
#include <optional>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/net/http/http_connection.h"
#include "common/net/http/http_server.h"
#include "common/net/http/http_server_connection.h"
#include "common/net/rpc/connect_client.h"
#include "common/net/tls/tls.h"
#include "tests/support/http_test_server.h"
#include "tests/support/raw_connection.h"
#include "tests/support/scripted_server.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"
#include "tests/support/wait_until.h"

namespace raft::http_server_tls_test {

using namespace std::string_literals;

// The first bytes of a TLS ClientHello.
const std::string kHalfHello = "\x16\x03\x01\x02";

std::string address_of(const HttpServer& server) {
  return "127.0.0.1:" + std::to_string(server.port());
}

// Sends the request, and returns the response's status and body, or the error
// message.
std::string ask(HttpConnection& connection, const HttpRequest& request) {
  const auto sent = connection.send(request, patience());
  if (!sent) return sent.error().message;
  const auto response = connection.receive(patience());
  if (!response) return response.error().message;
  return std::to_string(response->status) + " " + response->body;
}

struct Fixture : Test {
  void use_tls(TlsOptions options = {}) {
    options.certificate_file =
        directory_.write("node", authority_.certify("IP:127.0.0.1"));
    options.authority_file = directory_.write("ca", authority_.pem());
    CPPUNIT_ASSERT(init_tls(options));
  }

  const TestAuthority authority_;
  const TemporaryDirectory directory_;
};

// One TLS connection carries several requests, both small and large.
TEST(requests_are_answered) {
  use_tls();
  HttpServer server(http_on_any_port());
  auto connection = HttpConnection::connect(address_of(server), patience());
  CPPUNIT_ASSERT(connection);

  for (const std::size_t size : {0U, 1U, 16'384U, 100'000U, 2'000'000U}) {
    const std::string body(size, 'x');
    CPPUNIT_ASSERT(
        "200 PUT /k " + body ==
        ask(*connection, {.method = "PUT", .target = "/k", .body = body}));
    CPPUNIT_ASSERT(connection->is_quiet());
  }
}

// The server streams the response, and never holds all of it in memory.
TEST(a_long_response_arrives_part_by_part) {
  use_tls();
  HttpServer server(http_on_any_port(
      [](const HttpRequest&, const HttpServerOptions::Respond& respond) {
        respond({.body = "begin",
                 .rest_bytes = 300'000,
                 .read_rest = [](std::uint64_t left, const auto& take) {
                   take(std::string(std::min<std::size_t>(left, 70'000), 'x'));
                 }});
      }));
  auto connection = HttpConnection::connect(address_of(server), patience());

  CPPUNIT_ASSERT("200 begin" + std::string(300'000, 'x') ==
                 ask(*connection, {}));
  CPPUNIT_ASSERT("200 begin" + std::string(300'000, 'x') ==
                 ask(*connection, {}));
}

// With "Connection: close", the client gets the response, and then the end of
// the connection.
TEST(the_last_response_of_a_connection_arrives) {
  use_tls();
  HttpServer server(http_on_any_port());
  auto connection = HttpConnection::connect(address_of(server), patience());

  CPPUNIT_ASSERT_EQUAL(
      "200 GET / "s, ask(*connection, {.headers = {{"Connection", "close"}}}));
  CPPUNIT_ASSERT(!connection->is_quiet());
}

// A response without a length is complete only after TLS's close_notify.
// Otherwise an attacker between the two ends could truncate it (RFC 9112 §9.8).
TEST(a_response_without_a_length_needs_close_notify) {
  use_tls();
  std::promise<bool> client_has_ended;
  const auto respond = [](ScriptedServer::Connection& connection, bool ends) {
    auto session = TlsSession::to_client(false);
    std::string request;
    while (!request.ends_with("\r\n\r\n")) {
      std::string output;
      CPPUNIT_ASSERT(
          session->receive(connection.receive(1).value(), request, output));
      connection.send(output);
    }
    std::string output;
    session->send("HTTP/1.1 200 OK\r\n\r\nall", output);
    if (ends) session->end(output);
    connection.send(output);
    return session;
  };
  ScriptedServer server(
      {[&](auto& connection) {
         const auto session = respond(connection, true);
         std::string rest;
         while (const auto byte = connection.receive(1)) {
           CPPUNIT_ASSERT(session->receive(*byte, rest, rest));
         }
         client_has_ended.set_value(session->has_ended());
       },
       [&](auto& connection) { respond(connection, false); }});
  const auto response = [&] {
    auto connection = HttpConnection::connect(server.address(), patience());
    return ask(*connection, {});
  };

  CPPUNIT_ASSERT_EQUAL("200 all"s, response());
  CPPUNIT_ASSERT(client_has_ended.get_future().get());
  CPPUNIT_ASSERT_EQUAL("the connection was cut off"s, response());
}

// A stopping server sends close_notify even on an idle connection.
TEST(a_stopping_server_sends_close_notify) {
  use_tls();
  HttpServer server(http_on_any_port());
  auto connection = HttpConnection::connect(address_of(server), patience());

  server.stop();

  CPPUNIT_ASSERT_EQUAL("the server closed the connection"s,
                       connection->receive(patience()).error().message);
}

// The redirect names https, so a client that follows it keeps using TLS.
TEST(a_redirection_leads_to_a_server_with_tls) {
  use_tls();
  HttpServer server(http_on_any_port(
      [](const HttpRequest&, const HttpServerOptions::Respond& respond) {
        respond({.status = 307, .redirect = "other:1/k"});
      }));
  auto connection = HttpConnection::connect(address_of(server), patience());

  CPPUNIT_ASSERT(connection->send({}, patience()));
  const auto response = connection->receive(patience());

  CPPUNIT_ASSERT_EQUAL("https://other:1/k"s,
                       header_in(response->headers, "Location").value());
  CPPUNIT_ASSERT_EQUAL("other:1"s, redirected_to(*response));
}

// The refusal is sent as plain HTTP, so that the client can read it.
TEST(a_plain_request_is_refused_with_the_reason) {
  use_tls();
  HttpServer server(http_on_any_port());
  RawConnection client(server.port());

  client.send(http_get("/a"));
  const HttpResponse response = client.whole_answer();

  CPPUNIT_ASSERT_EQUAL(426, response.status);
  CPPUNIT_ASSERT_EQUAL("upgrade"s,
                       header_in(response.headers, "Connection").value());
  CPPUNIT_ASSERT_EQUAL("bad_request"s, response.body);
  CPPUNIT_ASSERT_EQUAL("closed"s, client.answer());
}

// A server without TLS rejects the first bytes of a ClientHello, so the client
// need not wait for a timeout.
TEST(a_server_without_tls_says_so_at_once) {
  HttpServer server(http_on_any_port());
  RawConnection client(server.port());

  CPPUNIT_ASSERT_EQUAL("400 bad_request"s, client.ask(kHalfHello));
  CPPUNIT_ASSERT_EQUAL("closed"s, client.answer());
}

// No request of such a client reaches the handler, with or without TLS.
TEST(a_server_for_nodes_refuses_all_other_clients) {
  use_tls();
  int heard = 0;
  auto options = http_on_any_port();
  options.only_nodes = true;
  options.handler = [&heard](const HttpRequest&,
                             const HttpServerOptions::Respond& respond) {
    ++heard;
    respond({});
  };
  HttpServer server(options);

  const auto refused = HttpConnection::connect(address_of(server), patience());
  CPPUNIT_ASSERT(!refused);
  CPPUNIT_ASSERT_EQUAL("cannot connect to " + address_of(server) +
                           ": the other end refuses this certificate, for "
                           "its name or its use",
                       refused.error().message);
  RawConnection plain(server.port());
  CPPUNIT_ASSERT_EQUAL("426 bad_request"s, plain.ask(http_get("/a")));

  // A host counts as a node while this process has an RPC client for it.
  std::optional<ConnectClient> call(std::in_place, address_of(server), "it");
  auto node = HttpConnection::connect(address_of(server), patience());
  CPPUNIT_ASSERT_EQUAL(0, heard);
  CPPUNIT_ASSERT_EQUAL("200 "s, ask(*node, {}));
  CPPUNIT_ASSERT_EQUAL(1, heard);

  // A host that has left the cluster no longer counts as a node.
  call.reset();
  CPPUNIT_ASSERT(ask(*node, {}) != "200 ");
  CPPUNIT_ASSERT(!HttpConnection::connect(address_of(server), patience()));
  CPPUNIT_ASSERT_EQUAL(1, heard);
}

// A client can't occupy the server's connections with an incomplete handshake,
// or by sending nothing.
TEST(an_incomplete_handshake_times_out) {
  use_tls();
  auto options = http_on_any_port();
  options.request_timeout_ms = 50;
  HttpServer server(options);
  RawConnection half(server.port());
  RawConnection silent(server.port());

  half.send(kHalfHello);

  CPPUNIT_ASSERT_EQUAL("closed"s, half.answer());
  CPPUNIT_ASSERT_EQUAL("closed"s, silent.answer());
}

// Each TLS KeyUpdate makes the server respond (RFC 8446 §4.6.3), so the server
// must stop reading when these responses pile up.
TEST(key_updates_whose_responses_are_not_read_wait_in_the_kernel) {
  use_tls();
  int ends[2];
  CPPUNIT_ASSERT_EQUAL(
      0, ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends));
  auto options = http_on_any_port();
  HttpServerConnection server(ends[0], options);
  const auto context = tls_context();
  SSL* const client = SSL_new(context.get());
  SSL_set_fd(client, ends[1]);
  SSL_set_connect_state(client);
  while (SSL_do_handshake(client) != 1) CPPUNIT_ASSERT(server.receive());
  CPPUNIT_ASSERT(server.receive());

  int updates = 0;
  for (; server.wanted_events() & EPOLLIN && updates < 20'000; ++updates) {
    SSL_key_update(client, SSL_KEY_UPDATE_REQUESTED);
    CPPUNIT_ASSERT_EQUAL(1, SSL_do_handshake(client));
    CPPUNIT_ASSERT(server.receive());
  }

  CPPUNIT_ASSERT_LESS(20'000, updates);
  SSL_free(client);
  ::close(ends[1]);
}

// After its handshake, a TLS connection may stay idle as long as a plain one.
TEST(an_idle_client_keeps_its_connection) {
  use_tls();
  auto options = http_on_any_port();
  options.request_timeout_ms = 2'000;
  HttpServer server(options);
  auto connection = HttpConnection::connect(address_of(server), patience());
  RawConnection silent(server.port());

  CPPUNIT_ASSERT_EQUAL("closed"s, silent.answer());

  CPPUNIT_ASSERT(connection->is_quiet());
  CPPUNIT_ASSERT_EQUAL("200 GET / "s, ask(*connection, {}));
}

// The server tells TLS from plain HTTP by the connection's first byte.
TEST(where_tls_is_optional_both_kinds_are_served) {
  use_tls({.is_optional = true});
  HttpServer server(http_on_any_port());
  RawConnection plain(server.port());
  auto connection = HttpConnection::connect(
      address_of(server), patience(), {.is_needed = true});

  CPPUNIT_ASSERT_EQUAL("200 GET /a "s, plain.ask(http_get("/a")));
  CPPUNIT_ASSERT_EQUAL("200 GET / "s, ask(*connection, {}));
}

}  // namespace raft::http_server_tls_test
