// Requests and their answers. Late answers are in http_server_late_test.cc,
// what clients do to harm it in http_server_hostile_test.cc, its end in
// http_server_stop_test.cc, what a request is in http_request_reader_test.cc.
#include "common/net/http/http_server.h"

#include <vector>

#include "tests/support/http_test_server.h"
#include "tests/support/raw_connection.h"
#include "tests/support/test.h"

namespace raft::http_server_test {

using namespace std::string_literals;

using Client = RawConnection;
using Respond = HttpServerOptions::Respond;

// The framing is the server's. No cache may keep what can change.
TEST(a_response_has_its_headers_and_ours) {
  HttpServer server(
      http_on_any_port([](const HttpRequest&, const Respond& respond) {
        respond({.status = 404, .headers = {{"A", "b"}}, .body = "text"});
      }));
  Client client(server.port());

  client.send(http_get("/"));
  const HttpResponse answer = client.whole_answer();

  CPPUNIT_ASSERT_EQUAL(404, answer.status);
  CPPUNIT_ASSERT_EQUAL("text"s, answer.body);
  CPPUNIT_ASSERT_EQUAL(std::size_t{4}, answer.headers.size());
  CPPUNIT_ASSERT_EQUAL("b"s, *header_in(answer.headers, "A"));
  CPPUNIT_ASSERT_EQUAL("4"s, *header_in(answer.headers, "Content-Length"));
  CPPUNIT_ASSERT(header_in(answer.headers, "Date")->ends_with(" GMT"));
  CPPUNIT_ASSERT_EQUAL("no-store"s,
                       *header_in(answer.headers, "Cache-Control"));
}

TEST(a_request_of_this_machine_names_no_site) {
  HttpServer server(http_on_any_port());
  Client client(server.port());
  CPPUNIT_ASSERT_EQUAL(
      "403 forbidden"s,
      client.ask("GET / HTTP/1.1\r\nHost: page.example\r\n\r\n"));
  CPPUNIT_ASSERT_EQUAL("200 GET / "s, client.ask(http_get("/")));
}

TEST(a_refused_request_never_reaches_the_handler) {
  HttpServerOptions options = http_on_any_port();
  options.refusal_of = [](const HttpRequest& request,
                          const HttpClient& client) {
    return request.target == "/secret" ? std::optional(client.name())
                                       : std::nullopt;
  };
  options.error_response = [](int status, const auto&, const auto& message) {
    return HttpResponse{.status = status, .body = message};
  };
  HttpServer server(options);
  Client client(server.port());

  CPPUNIT_ASSERT_EQUAL("403 127.0.0.1"s, client.ask(http_get("/secret")));
  CPPUNIT_ASSERT_EQUAL("200 GET / "s, client.ask(http_get("/")));
}

// But its length (RFC 9110 §9.3.2), and the next answer follows.
TEST(a_response_to_head_has_no_body) {
  HttpServer server(http_on_any_port());
  Client client(server.port());

  client.send("HEAD /a HTTP/1.1\r\nHost: h\r\n\r\n" + http_get("/b"));
  client.half_close();

  const std::string answers = client.rest();
  const std::size_t end = answers.find("\r\n\r\n") + 4;
  CPPUNIT_ASSERT(answers.find("Content-Length: 8\r\n") < end);
  CPPUNIT_ASSERT_EQUAL("HTTP/1.1 200 OK\r\n"s, answers.substr(end, 17));
  CPPUNIT_ASSERT(answers.ends_with("\r\n\r\nGET /b "));
}

// As large as may be, with a next request behind it.
TEST(a_body_may_be_large_in_both_directions) {
  const auto options = http_on_any_port();
  HttpServer server(options);
  Client client(server.port());
  std::string body(options.body_bytes_max, 'x');
  for (std::size_t i = 0; i < body.size(); i += 99) body[i] = '\n';

  client.send(http_put("/a", body) + http_get("/b"));

  CPPUNIT_ASSERT(client.answer() == "200 PUT /a " + body);
  CPPUNIT_ASSERT_EQUAL("200 GET /b "s, client.answer());
}

// As curl does before a large body (RFC 9110 §10.1.1).
TEST(a_client_that_waits_for_100_continue_gets_it) {
  HttpServer server(http_on_any_port());
  Client client(server.port());
  client.send(
      "PUT /a HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\n"
      "Content-Length: 2\r\nConnection: close\r\n\r\n");
  while (!client.has_something()) {
  }

  client.send("hi");

  const std::string answers = client.rest();
  CPPUNIT_ASSERT_EQUAL("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\n"s,
                       answers.substr(0, 42));
  CPPUNIT_ASSERT(answers.ends_with("\r\n\r\nPUT /a hi"));
}

// So it need not send the body.
TEST(a_client_that_waits_for_100_continue_may_get_an_error) {
  HttpServer server(http_on_any_port());
  Client client(server.port());
  client.send(
      "PUT /a HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\n"
      "Content-Length: 99999999\r\n\r\n");

  CPPUNIT_ASSERT(client.rest().starts_with("HTTP/1.1 413 "));
}

// And what it has sent behind its last request does not destroy the answer.
TEST(connection_close_ends_the_connection_after_the_response) {
  HttpServer server(http_on_any_port());
  Client client(server.port());
  client.send(http_get("/a") +
              "GET /b HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n" +
              http_get("/c") + std::string(1024 * 1024, 'x'));

  CPPUNIT_ASSERT(!header_in(client.whole_answer().headers, "Connection"));
  const HttpResponse last = client.whole_answer();
  CPPUNIT_ASSERT_EQUAL("GET /b "s, last.body);
  CPPUNIT_ASSERT_EQUAL("close"s, *header_in(last.headers, "Connection"));
  CPPUNIT_ASSERT_EQUAL("closed"s, client.answer());
}

TEST(http_1_0_gets_its_response_and_the_end) {
  HttpServer server(http_on_any_port());
  Client client(server.port());

  CPPUNIT_ASSERT_EQUAL("200 GET / "s, client.ask("GET / HTTP/1.0\r\n\r\n"));
  CPPUNIT_ASSERT_EQUAL("closed"s, client.answer());
}

// While the client is still sending, and whatever it sends.
TEST(an_error_response_is_readable) {
  HttpServer server(http_on_any_port());
  const std::string rest(4 * 1024 * 1024, 'x');
  const std::string head = "PUT / HTTP/1.1\r\nHost: h\r\n";

  for (const auto& [bytes, expected] :
       std::vector<std::pair<std::string, std::string>>{
           {"nonsense\r\n\r\n", "400 bad_request"},
           {head + "Content-Length: x\r\n\r\n", "400 bad_request"},
           {head + "Content-Length: 2097153\r\n\r\n", "413 too_large"},
           {head + "Transfer-Encoding: chunked\r\n\r\n200001\r\n",
            "413 too_large"},
           {head + "X: ", "431 bad_request"},
           {"GET / HTTP/2.0\r\n\r\n", "505 bad_request"}}) {
    Client client(server.port());
    CPPUNIT_ASSERT_EQUAL(expected, client.ask(bytes + rest));
    CPPUNIT_ASSERT_EQUAL("closed"s, client.answer());
  }
}

// A client would take the body for the next response (RFC 9110 §9.3.2).
TEST(an_error_response_to_head_has_no_body) {
  HttpServer server(http_on_any_port());
  for (const std::string& bytes : {"HEAD / HTTP/1.1\r\nno header\r\n\r\n"s,
                                   "HEAD / HTTP/1.1\r\n\r\n"s,
                                   "HEAD / HTTP/2.0\r\n\r\n"s,
                                   "HEAD /" + std::string(70'000, 'x')}) {
    Client client(server.port());

    client.send(http_get("/a") + bytes);

    CPPUNIT_ASSERT_EQUAL("200 GET /a "s, client.answer());
    const std::string error = client.rest();
    CPPUNIT_ASSERT_EQUAL("HTTP/1.1 "s, error.substr(0, 9));
    CPPUNIT_ASSERT(error.contains("Content-Length: "));
    CPPUNIT_ASSERT_EQUAL(error.size() - 4, error.find("\r\n\r\n"));
  }
}

// One part at a time is in memory. The next request waits, and HEAD gets the
// length only.
TEST(a_long_body_is_read_as_the_client_takes_it) {
  const std::string part(1'000'000, 'x');
  std::vector<std::uint64_t> left;
  HttpServer server(
      http_on_any_port([&](const HttpRequest& request, const Respond& respond) {
        if (request.target == "/short") return respond({.body = "short"});
        respond({.body = "begin",
                 .rest_bytes = 2'500'000,
                 .read_rest = [&](std::uint64_t bytes, const auto& take) {
                   left.push_back(bytes);
                   take(part);
                 }});
      }));
  Client client(server.port());

  client.send(http_get("/") + http_get("/short"));

  CPPUNIT_ASSERT("begin" + std::string(2'500'000, 'x') ==
                 client.whole_answer().body);
  CPPUNIT_ASSERT_EQUAL("200 short"s, client.answer());
  CPPUNIT_ASSERT((std::vector<std::uint64_t>{2'500'000, 1'500'000, 500'000}) ==
                 left);
  client.send("HEAD / HTTP/1.1\r\nHost: h\r\n\r\n" + http_get("/short"));
  client.half_close();
  const std::string answers = client.rest();
  CPPUNIT_ASSERT(answers.contains("Content-Length: 2500005\r\n"));
  CPPUNIT_ASSERT(answers.ends_with("\r\n\r\nshort"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{3}, left.size());
}

// The client must not take it for complete.
TEST(a_long_body_that_breaks_off_is_too_short) {
  HttpServer server(http_on_any_port([](const HttpRequest&,
                                        const Respond& respond) {
    respond({.body = "begin",
             .rest_bytes = 5,
             .read_rest = [](std::uint64_t, const auto& take) { take(""); }});
  }));
  Client client(server.port());

  client.send(http_get("/"));

  const std::string answer = client.rest();
  CPPUNIT_ASSERT(answer.contains("Content-Length: 10\r\n"));
  CPPUNIT_ASSERT(answer.ends_with("\r\n\r\nbegin"));
}

}  // namespace raft::http_server_test
