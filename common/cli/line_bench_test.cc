// A bench against a server of JSON lines, and what it prints.
#include "common/cli/line_bench.h"

#include <atomic>
#include <cstdio>

#include "common/backoff.h"
#include "common/json.h"
#include "common/net/lines/line_server.h"
#include "tests/support/expect_part.h"
#include "tests/support/program.h"
#include "tests/support/reserved_port.h"
#include "tests/support/scripted_server.h"
#include "tests/support/test.h"

namespace raft::line_bench_test {

using namespace std::string_literals;

// One second, three connections.
Finished bench(const std::string& address,
               const std::string& op,
               const std::string& keys) {
  return run_to_end({kTestProgram, "bench", address, op, keys});
}

std::string address_of(const LineServer& server) {
  return "127.0.0.1:" + std::to_string(server.port());
}

bool is_delete(std::string_view line) {
  return JsonObject::parse(line)->string("op") == "delete";
}

// As many requests, and no latency below what each took at least.
TEST(the_report_agrees_with_what_the_server_has_seen) {
  std::atomic<unsigned long> puts = 0;
  std::atomic<unsigned long> gets = 0;
  const LineServer server(
      {.address = "127.0.0.1:0", .handler = [&](std::string_view line) {
         const auto request = JsonObject::parse(line);
         if (is_delete(line)) return "{\"ok\":true}"s;
         const bool is_put = *request->string("op") == "put";
         ++(is_put ? puts : gets);
         Backoff(10, 10).wait(deadline_in_ms(60'000));  // 5 to 10 ms
         return "{\"ok\":true}"s;
       }});

  const Finished finished = bench(address_of(server), "get", "5");

  unsigned long rate = 0, done = 0, p50 = 0, p99 = 0, p999 = 0, max = 0;
  const int fields =
      std::sscanf(finished.output.c_str(),
                  "get: %lu requests/s over 3 connections, %lu done, 0 failed\n"
                  "latency in µs: p50 %lu, p99 %lu, p99.9 %lu, max %lu\n",
                  &rate,
                  &done,
                  &p50,
                  &p99,
                  &p999,
                  &max);
  CPPUNIT_ASSERT_EQUAL("exited with status 0"s, describe(finished.status));
  CPPUNIT_ASSERT_EQUAL_MESSAGE(finished.output, 6, fields);
  CPPUNIT_ASSERT_EQUAL(5ul, puts.load());
  CPPUNIT_ASSERT_EQUAL(gets.load(), done);
  CPPUNIT_ASSERT(rate <= done);
  CPPUNIT_ASSERT(5000 <= p50);
  CPPUNIT_ASSERT(p50 <= p99);
  CPPUNIT_ASSERT(p99 <= p999);
  CPPUNIT_ASSERT(p999 <= max);
  CPPUNIT_ASSERT(finished.error.starts_with("storing 5 keys first\n"));
  CPPUNIT_ASSERT(finished.error.contains("  1 of 1 s: "));
}

// With the first of them, and its outcome as the status.
TEST(responses_that_are_not_ok_are_counted_as_failed) {
  std::atomic<int> requests = 0;
  const LineServer server(
      {.address = "127.0.0.1:0", .handler = [&](std::string_view line) {
         if (is_delete(line)) return "{\"ok\":true}"s;
         Backoff(10, 10).wait(deadline_in_ms(60'000));
         return ++requests <= 3 ? "{\"ok\":true}"s : "{\"ok\":false}"s;
       }});

  const Finished finished = bench(address_of(server), "put", "5");

  CPPUNIT_ASSERT_EQUAL("exited with status 4"s, describe(finished.status));
  CPPUNIT_ASSERT_EQUAL(""s, finished.output);
  expect_part(
      std::to_string(requests - 3) +
          " requests failed, the first: the server responded {\"ok\":false}\n",
      finished.error);
}

TEST(without_a_server_nothing_is_executed) {
  const ReservedPort dead;

  const Finished finished = bench(dead.address(), "put", "1");

  CPPUNIT_ASSERT_EQUAL("exited with status 3"s, describe(finished.status));
  expect_part("cannot connect to " + dead.address(), finished.error);
}

TEST(a_put_without_a_valid_response_has_an_unknown_outcome) {
  for (const std::string response : {"", "no JSON\n"}) {
    const ScriptedServer server({[&](ScriptedServer::Connection& connection) {
      auto line = connection.receive();
      for (; line && is_delete(*line); line = connection.receive()) {
        connection.send("{\"ok\":true}\n");
      }
      connection.send(response);
    }});

    const Finished finished = bench(server.address(), "put", "1");

    CPPUNIT_ASSERT_EQUAL("exited with status 4"s, describe(finished.status));
    CPPUNIT_ASSERT_EQUAL(""s, finished.output);
  }
}

}  // namespace raft::line_bench_test
