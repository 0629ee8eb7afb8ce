// Tests an HTTP server with a small MemoryBudget, and with requests and
// responses that exceed a connection's own allowance.
// tests/greedy_clients_test.py measures real nodes.
#include <memory>
#include <optional>
#include <poll.h>
#include <string>
#include <utility>

#include "common/net/http/http_server.h"
#include "tests/support/http_test_server.h"
#include "tests/support/raw_connection.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::http_server_memory_test {

using namespace std::string_literals;

constexpr std::size_t kMiB = std::size_t{1} << 20;

// Each pool of the budget has room for two claims of 1 MiB. A request for
// "/wait/large" needs one such claim.
struct Fixture : Test {
  HttpServerOptions options(std::int64_t patience_ms) {
    HttpServerOptions made = http_on_any_port(held.handler());
    made.may_overlap = [](const auto&) { return true; };
    made.room_for = [](const HttpRequest& request) {
      return ResponseRoom{.bytes = request.target == "/wait/large" ? kMiB : 0};
    };
    made.budget = budget = std::make_shared<MemoryBudget>(
        MemoryLimits{{2 * kMiB, 2 * kMiB, 2 * kMiB, 2 * kMiB, 2 * kMiB},
                     patience_ms,
                     3'600'000});
    return made;
  }

  void wait_for_use(MemoryBudget::Use use, std::size_t bytes_min) const {
    wait_until("memory is in use",
               [&] { return budget->used_bytes(use) >= bytes_min; });
  }

  HeldRequests held;
  std::shared_ptr<MemoryBudget> budget;
};

TEST(pipelined_requests_begin_only_with_room_for_their_responses) {
  HttpServer server(options(50'000));
  RawConnection client(server.port());
  RawConnection other(server.port());
  std::string requests;
  for (int i = 0; i < 20; ++i) requests += http_put("/wait/large", "x");

  client.send(requests);

  for (int i = 0; i < 20; ++i) {
    CPPUNIT_ASSERT_EQUAL("200 GET /a "s, other.ask(http_get("/a")));
    CPPUNIT_ASSERT(budget->used_bytes(MemoryBudget::kResults) <= 2 * kMiB);
    held.answer();
    CPPUNIT_ASSERT_EQUAL("200 PUT /wait/large x"s, client.answer());
  }
}

// Small pipelined requests also need the budget, because a thousand small
// responses take as much memory as a large one.
TEST(small_requests_overlap_only_while_responses_have_room) {
  HttpServer server(options(50'000));
  MemoryBudget::Claim all(budget, MemoryBudget::kResponses);
  all.set(2 * kMiB);
  RawConnection client(server.port());

  client.send(http_put("/wait", "1") + http_put("/wait", "2"));
  const auto first = held.take();
  RawConnection(server.port()).ask(http_get("/a"));

  CPPUNIT_ASSERT_EQUAL(std::size_t{0},
                       budget->used_bytes(MemoryBudget::kRequests));
  first.second({.body = "1"});
  held.answer();
  CPPUNIT_ASSERT_EQUAL("200 1"s, client.answer());
  CPPUNIT_ASSERT_EQUAL("200 PUT /wait 2"s, client.answer());
}

// If a disconnect freed the memory, a client could start unlimited requests by
// reconnecting.
TEST(a_request_keeps_its_room_when_its_client_has_gone) {
  HttpServer server(options(50'000));
  RawConnection client(server.port());
  client.send(http_put("/wait/large", "x"));
  auto request = held.take();

  client.vanish();
  RawConnection(server.port()).ask(http_get("/a"));

  CPPUNIT_ASSERT_EQUAL(kMiB, budget->used_bytes(MemoryBudget::kResults));
  std::exchange(request.second, {})({});
  wait_until("its room is free",
             [&] { return budget->used_bytes(MemoryBudget::kResults) == 0; });
}

// The handler responds to pipelined requests at once, and the budget has room
// for three of them. Another client's request arrives while the first is
// handled.
TEST(a_request_waits_for_no_more_pipelined_ones_than_the_budget_holds) {
  HttpServerOptions counting = options(50'000);
  std::optional<RawConnection> other;
  counting.handler = [&, before = 0](const HttpRequest& request,
                                     const auto& respond) mutable {
    if (request.target == "/pipelined" && ++before == 1) {
      other->send(http_get("/a"));
      other->await_arrival();
    }
    respond({.body = before < 20 ? "soon" : "late"});
  };
  HttpServer server(counting);
  MemoryBudget::Claim most(budget, MemoryBudget::kRequests);
  most.set(2 * kMiB - 16'000);
  other.emplace(server.port()).ask(http_get("/a"));
  RawConnection client(server.port());
  std::string requests;
  for (int i = 0; i < 50; ++i) requests += http_put("/pipelined", "x");

  client.send(requests);
  client.answer();

  CPPUNIT_ASSERT_EQUAL("200 soon"s, other->answer());
}

TEST(a_large_request_waits_for_room_and_a_small_one_does_not) {
  HttpServer server(options(50'000));
  MemoryBudget::Claim all(budget, MemoryBudget::kInput);
  all.set(2 * kMiB);
  RawConnection large(server.port());
  const std::string body(30'000, 'x');

  large.send(http_put("/b", body));
  large.await_arrival();

  CPPUNIT_ASSERT_EQUAL("200 PUT /a x"s,
                       RawConnection(server.port()).ask(http_put("/a", "x")));
  CPPUNIT_ASSERT(!large.has_something());
  all.set(0);
  CPPUNIT_ASSERT_EQUAL("200 PUT /b " + body, large.answer());
}

// A second client sends an incomplete request. Its 408 shows that the request
// timeout has passed.
TEST(a_wait_for_memory_does_not_count_towards_the_request_timeout) {
  HttpServerOptions impatient = options(50'000);
  impatient.request_timeout_ms = 500;
  HttpServer server(impatient);
  MemoryBudget::Claim all(budget, MemoryBudget::kInput);
  all.set(2 * kMiB);
  RawConnection large(server.port());
  const std::string body(30'000, 'x');
  large.send(http_put("/b", body));
  wait_until("it waits", [] { return memory_shortages.waits > 0; });

  CPPUNIT_ASSERT_EQUAL("408 bad_request"s,
                       RawConnection(server.port()).ask("G"));
  all.set(0);

  CPPUNIT_ASSERT_EQUAL("200 PUT /b " + body, large.answer());
}

// The handler blocks the server's thread for longer than the request timeout.
// The server then finds only a part of another client's request, as after a
// pause of its process.
TEST(a_pause_of_the_server_does_not_time_out_a_client) {
  HttpServerOptions impatient =
      http_on_any_port([](const HttpRequest& request, const auto& respond) {
        if (request.target == "/block") ::poll(nullptr, 0, 1200);
        answer_in_short(request, respond);
      });
  impatient.request_timeout_ms = 1000;
  HttpServer server(impatient);
  RawConnection slow(server.port());
  RawConnection other(server.port());
  const std::string request = http_put("/b", "xy");
  slow.ask(http_get("/a") + request.substr(0, request.size() - 1));

  other.ask(http_get("/block"));
  other.ask(http_get("/a"));

  CPPUNIT_ASSERT_EQUAL("200 PUT /b xy"s, slow.ask("y"));
}

TEST(a_client_that_stops_sending_makes_room_for_another) {
  HttpServer server(options(10));
  RawConnection stalled(server.port());
  stalled.send(http_put("/a", std::string(2 * kMiB, 'x')).substr(0, 100'000));
  wait_for_use(MemoryBudget::kInput, 2 * kMiB);

  MemoryBudget::Claim(budget, MemoryBudget::kInput).wait(1);

  CPPUNIT_ASSERT_EQUAL("closed"s, stalled.answer());
}

// The response is large, because the kernel's buffers take a few megabytes of
// it.
TEST(a_client_that_does_not_read_makes_room_for_another) {
  HttpServer server(options(10));
  RawConnection stalled(server.port());
  stalled.send(http_get("/wait"));
  held.take().second({.body = std::string(32 * kMiB, 'x')});
  RawConnection other(server.port());

  other.send(http_put("/wait/large", "x"));

  held.answer();
  CPPUNIT_ASSERT_EQUAL("200 PUT /wait/large x"s, other.answer());
}

TEST(an_idle_or_refused_connection_holds_nothing) {
  HttpServer server(options(50'000));
  RawConnection idle(server.port());
  RawConnection refused(server.port());
  const std::string body(kMiB, 'x');

  CPPUNIT_ASSERT("200 PUT /a " + body == idle.ask(http_put("/a", body)));
  CPPUNIT_ASSERT_EQUAL(
      "400 bad_request"s,
      refused.ask("PUT / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: "
                  "chunked\r\n\r\nffff\r\n" +
                  body));

  wait_until("all is given back", [&] {
    return budget->used_bytes(MemoryBudget::kInput) +
               budget->used_bytes(MemoryBudget::kRequests) +
               budget->used_bytes(MemoryBudget::kResponses) ==
           0;
  });
}

}  // namespace raft::http_server_memory_test
