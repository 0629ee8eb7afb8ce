// A bench against servers of HTTP: who is asked what, and what it prints. The
// rest of the report is in line_bench_test.cc.
#include "common/cli/http_bench.h"

#include <atomic>

#include "common/backoff.h"
#include "common/net/http/http_server.h"
#include "tests/support/expect_part.h"
#include "tests/support/http_script.h"
#include "tests/support/http_test_server.h"
#include "tests/support/program.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::http_bench_test {

using namespace std::string_literals;

using Answering = std::function<HttpResponse(const HttpRequest&)>;

// A server that takes 5 to 10 ms for each answer, and counts the requests.
class CountingServer {
 public:
  explicit CountingServer(Answering answer)
      : server_(
            http_on_any_port([this, answer = std::move(answer)](
                                 const HttpRequest& request,
                                 const HttpServerOptions::Respond& respond) {
              if (request.target == "/v1/status") return respond({});
              if (request.method == "DELETE") return respond({});
              last_target = request.target;
              ++(request.method == "PUT" ? puts : gets);
              Backoff(10, 10).wait(deadline_in_ms(60'000));
              respond(answer(request));
            })) {}

  std::string address() const {
    return "127.0.0.1:" + std::to_string(server_.port());
  }

  std::atomic<unsigned long> puts = 0;
  std::atomic<unsigned long> gets = 0;
  std::string last_target = {};  // to be read after puts or gets

 private:
  HttpServer server_;  // last: it uses the rest
};

HttpResponse done(const HttpRequest&) {
  return {.body = "{\"ok\":true}"};
}

HttpResponse redirect(const HttpRequest& request, const std::string& leader) {
  return {.status = 307,
          .headers = {{"Location", "http://" + leader + request.target}},
          .body = R"({"outcome":"not_executed"})"};
}

// One second, three connections.
Finished bench(const std::string& servers,
               const std::string& op,
               const std::string& keys,
               const std::string& pipeline = "1") {
  return run_to_end({kTestProgram, "http_bench", servers, op, keys, pipeline});
}

// How many requests were done, by a report without a failure.
unsigned long done_in(const Finished& finished, const std::string& op) {
  unsigned long rate = 0, done = 0;
  const std::string format =
      op + ": %lu requests/s over 3 connections, %lu done, 0 failed";
  CPPUNIT_ASSERT_EQUAL_MESSAGE(
      finished.output + finished.error,
      2,
      std::sscanf(finished.output.c_str(), format.c_str(), &rate, &done));
  CPPUNIT_ASSERT_EQUAL("exited with status 0"s, describe(finished.status));
  return done;
}

// It is asked once, before the time is taken.
TEST(puts_go_to_the_leader_that_a_follower_names) {
  CountingServer leader(done);
  CountingServer follower([&](const HttpRequest& request) {
    return redirect(request, leader.address());
  });

  const Finished finished =
      bench(follower.address() + "," + leader.address(), "put", "1");

  // The first three came before.
  CPPUNIT_ASSERT_EQUAL(leader.puts - 3, done_in(finished, "put"));
  CPPUNIT_ASSERT(follower.puts <= 3);
  CPPUNIT_ASSERT(leader.last_target.starts_with("/v1/kv/bench-"));
}

TEST(each_of_many_requests_under_way_gets_its_answer) {
  CountingServer server(done);

  const Finished finished = bench(server.address(), "put", "5", "4");

  CPPUNIT_ASSERT_EQUAL(server.puts - 3, done_in(finished, "put"));
}

// With the first of them, and its outcome as the status.
TEST(error_responses_are_counted_as_failed) {
  std::atomic<unsigned long> requests = 0;
  CountingServer server([&](const HttpRequest& request) {
    return ++requests <= 3 ? done(request)
                           : HttpResponse{.status = 503, .body = "busy"};
  });

  const Finished finished = bench(server.address(), "put", "5");

  CPPUNIT_ASSERT_EQUAL("exited with status 4"s, describe(finished.status));
  CPPUNIT_ASSERT_EQUAL(""s, finished.output);
  expect_part(
      std::to_string(requests - 3) +
          " requests failed, the first: the server responded 503 busy\n",
      finished.error);
}

// A follower may not have the key yet, which is no failure.
TEST(gets_are_spread_over_the_servers_that_run) {
  const ReservedPort dead;
  CountingServer leader(done);
  CountingServer follower([&](const HttpRequest& request) {
    return request.method == "GET" ? HttpResponse{.status = 404}
                                   : redirect(request, leader.address());
  });

  const Finished finished =
      bench(leader.address() + "," + dead.address() + "," + follower.address(),
            "get",
            "3");

  CPPUNIT_ASSERT_EQUAL(leader.gets + follower.gets, done_in(finished, "get"));
  CPPUNIT_ASSERT(leader.gets > 0);
  CPPUNIT_ASSERT(follower.gets > 0);
}

TEST(without_a_server_nothing_is_executed) {
  const ReservedPort dead;

  const Finished finished = bench(dead.address(), "put", "1");

  CPPUNIT_ASSERT_EQUAL("exited with status 3"s, describe(finished.status));
  expect_part("cannot connect to " + dead.address(), finished.error);
}

TEST(a_leader_that_cannot_be_reached_is_named) {
  const ReservedPort dead;
  CountingServer follower([&](const HttpRequest& request) {
    return redirect(request, dead.address());
  });

  const Finished finished = bench(follower.address(), "put", "1");

  CPPUNIT_ASSERT(finished.status.code != 0);
  expect_part("cannot connect to " + dead.address(), finished.error);
}

TEST(redirects_in_a_circle_have_an_end) {
  CountingServer server([](const HttpRequest& request) {
    return redirect(request, header_in(request.headers, "Host").value_or(""));
  });

  const Finished finished = bench(server.address(), "put", "1");

  CPPUNIT_ASSERT_EQUAL("exited with status 3"s, describe(finished.status));
  expect_part("error: the server responded 307 ", finished.error);
}

// The server dies with one request unanswered. The next ones are too large for
// a socket's buffer, so the bench learns of it while it sends them.
TEST(a_server_may_die_while_requests_are_under_way) {
  constexpr std::size_t kPipeline = 6;
  const std::string response = bytes_of(done({}));
  const auto die = [&](ScriptedServer::Connection& connection) {
    for (int i = 0; i < 2; ++i) {  // the status, and the first put
      receive_request(connection);
      connection.send(response);
    }
    std::string responses;
    for (std::size_t i = 0; i < kPipeline; ++i) {
      receive_request(connection);
      if (i > 0) responses += response;
    }
    connection.send(responses);
  };
  // On a busy machine, the time may be up before the server dies.
  bool has_reconnected = false;
  for (BenchOptions options{.seconds = 1,
                    .connections = 1,
                    .value_bytes = 1024 * 1024,
                    .pipeline = kPipeline};
       !has_reconnected;
       options.seconds *= 2) {
    CPPUNIT_ASSERT(options.seconds <= 16);
    // The first connection only asks for the status.
    std::atomic<bool> is_put_again = false;
    const auto serve = [&](ScriptedServer::Connection& connection) {
      while (const auto request = receive_request(connection)) {
        if (request->method == "PUT") is_put_again = true;
        connection.send(response);
      }
    };
    const ScriptedServer dying({receive_request, die, serve});
    CountingServer other(done);

    const int status =
        run_http_bench(options, {dying.address(), other.address()});

    CPPUNIT_ASSERT_EQUAL(exit_status(Outcome::kDone), status);
    has_reconnected = is_put_again || other.puts > 0;
  }
}

// The server freezes after two gets. The bench waits for it for one
// more timeout, which is no part of the second that it measures.
TEST(the_wait_for_a_frozen_server_does_not_lower_the_rate) {
  std::atomic<int> gets = 0;
  const ScriptedServer server({[&](ScriptedServer::Connection& connection) {
    while (const auto request = receive_request(connection)) {
      const bool is_get =
          request->method == "GET" && request->target != "/v1/status";
      if (is_get && ++gets > 2) continue;
      connection.send(bytes_of(done(*request)));
    }
  }});

  const Finished finished = bench(server.address(), "get", "1");

  expect_part(" 2 done, ", finished.output);
  CPPUNIT_ASSERT_MESSAGE(finished.output,
                         !finished.output.starts_with("get: 0 "));
}

}  // namespace raft::http_bench_test
