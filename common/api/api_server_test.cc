// The parts of the HTTP API that are the same in every stage.
#include "common/api/api_server.h"

#include <random>
#include <string>
#include <utility>
#include <vector>

#include "common/api/api_json.h"
#include "common/api/late_reads.h"
#include "tests/support/equal.h"
#include "tests/support/expect_part.h"
#include "tests/support/raw_connection.h"
#include "tests/support/response_summary.h"
#include "tests/support/seeds.h"
#include "tests/support/test.h"

namespace raft::api_server_test {

TEST(faults_stay_until_a_valid_request_changes_them) {
  Faults faults;
  const std::string none = faults.document();
  const std::string some =
      answer_faults({.method = "PUT", .body = R"({"drop_to":[2]})"}, faults)
          .body;
  CPPUNIT_ASSERT(faults.drops_to(2));

  for (const auto& [request, status] :
       {std::pair{HttpRequest{.method = "GET"}, 200},
        {{.method = "PUT", .body = "{"}, 400},
        {{.method = "PUT", .body = R"({"delay_ms":"5"})"}, 400},
        {{.method = "PUT",
        .headers = {{"Content-Type", "text/plain"}},
        .body = "{}"},
         415}}) {
    CPPUNIT_ASSERT_EQUAL(status, answer_faults(request, faults).status);
    CPPUNIT_ASSERT_EQUAL(some, faults.document());
  }

  CPPUNIT_ASSERT_EQUAL(none, answer_faults({.method = "DELETE"}, faults).body);
}

TEST(a_body_is_refused_unless_its_encoding_is_identity) {
  const HttpServerOptions server = api_server(
      "127.0.0.1:0",
      [](const HttpRequest&, const auto& respond) { respond(executed(1, 1)); },
      [](const std::string&, int, double) {});
  const auto status_with = [&](const std::string& encoding) {
    int status = 0;
    server.handler({.method = "PUT",
                    .target = "/v1/kv/k",
                    .headers = {{"Content-Encoding", encoding}},
                    .body = "{}"},
                   [&](const HttpResponse& sent) { status = sent.status; });
    return status;
  };

  CPPUNIT_ASSERT_EQUAL(415, status_with("gzip"));
  CPPUNIT_ASSERT_EQUAL(200, status_with("Identity"));
}

TEST(a_request_that_may_return_a_value_gets_room_for_it) {
  const auto room_for = [](const std::string& target, const std::string& body) {
    return api_server("", {}, {}).room_for({"PUT", target, {}, body}).bytes;
  };
  CPPUNIT_ASSERT_EQUAL(std::size_t{0},
                       room_for("/v1/kv/k", R"({"value":"expected\u00e4"})"));
  CPPUNIT_ASSERT_EQUAL(kValueBytesMax,
                       room_for("/v1/kv/k", R"({"expected":null})"));
  CPPUNIT_ASSERT_EQUAL(kValueBytesMax,
                       room_for("/v1/kv/k", R"({"e\u0078pected":null})"));
  CPPUNIT_ASSERT_EQUAL(kValueBytesMax,
                       room_for("/v1/kv/k", R"({"expected\u0000":null})"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, room_for("/v1/run", "x"));
  CPPUNIT_ASSERT_EQUAL(std::size_t{0}, response_bytes_of(R"({"op":"put"})"));
  CPPUNIT_ASSERT_EQUAL(kValueBytesMax,
                       response_bytes_of(R"({"op" : "g\u0065t"})"));
}

// Escapes and `expected` make a body large, but not the value that it writes.
TEST(only_a_large_value_makes_other_swaps_of_its_key_need_room) {
  HttpServerOptions server;
  std::size_t room = 0;
  server = api_server(
      "",
      [&](const HttpRequest& write, const auto&) {
        room = server.room_for({"PUT", write.target, {}, R"({"expected":""})"})
                   .bytes;
      },
      {},
      [](const std::string&) { return std::size_t{0}; });
  const auto room_while_writing = [&](const std::string& value) {
    JsonWriter body;
    body.add("expected", value).add("value", value);
    server.handler({"PUT", "/v1/kv/k", {}, body.text()}, {});
    return room;
  };

  CPPUNIT_ASSERT_EQUAL(std::size_t{0},
                       room_while_writing(std::string(1000, '\1')));
  CPPUNIT_ASSERT_EQUAL(kValueBytesMax,
                       room_while_writing(std::string(9000, 'x')));
}

TEST(a_string_is_measured_as_the_parser_decodes_it) {
  const std::vector<std::string> pieces = {"u",
                                           "\u03b1",
                                           R"(\")",
                                           R"(\\)",
                                           R"(\n)",
                                           R"(\u007f)",
                                           R"(\u0080)",
                                           R"(\u07FF)",
                                           R"(\u0800)",
                                           R"(\uffff)",
                                           R"(\ud83d\ude00)"};
  for_each_seed(500, [&](std::uint64_t seed) {
    std::mt19937_64 random(seed);
    std::string text = "xx";  // longer than the field's name
    while (random() % 8 != 0) text += pieces[random() % pieces.size()];
    const std::string request = R"({"v":")" + text + R"("})";
    const std::size_t bytes =
        JsonObject::parse(request).value().string("v")->size();

    CPPUNIT_ASSERT_MESSAGE(request, has_longer_string(request, bytes - 1));
    CPPUNIT_ASSERT_MESSAGE(request, !has_longer_string(request, bytes));
    // A part of a request must not crash the server.
    has_longer_string(request.substr(0, random() % request.size()), bytes);
  });
}

// The command has been executed, so its client must not hear otherwise.
TEST(an_overdrawn_budget_takes_only_small_responses) {
  const HttpServerOptions server = api_server(
      "127.0.0.1:0",
      [](const HttpRequest& request, const auto& respond) {
        respond({.body = request.body});
      },
      [](const std::string&, int, double) {});
  const auto response_to = [&](const std::string& target, std::size_t bytes) {
    std::string body;
    server.handler({"POST", target, {}, std::string(bytes, 'x')},
                   [&](const HttpResponse& sent) { body = sent.body; });
    return body;
  };
  MemoryBudget::Claim all(server.budget, MemoryBudget::kResponses);

  all.set(MemoryLimits().bytes[MemoryBudget::kResponses] + 1);
  CPPUNIT_ASSERT(response_to("/v1/run", 20'000) == std::string(20'000, 'x'));
  all.set(SIZE_MAX / 2);

  CPPUNIT_ASSERT_EQUAL(std::string("x"), response_to("/v1/run", 1));
  expect_part(R"("outcome":"unknown")", response_to("/v1/run", 20'000));
  expect_part(R"("outcome":"unknown")", response_to("/v1/ask", 20'000));
  expect_part(R"("outcome":"not_executed")", response_to("/v1/kv", 20'000));
}

// With a timeout of 0, each task is already late when it starts.
TEST(a_late_read_is_blamed_on_memory_only_if_there_is_no_room) {
  usual_memory_limits.wait_ms = 0;
  const auto response = [] {
    std::string body;
    when_there_is_room([&](const HttpResponse& sent) { body = sent.body; },
                       [] { CPPUNIT_FAIL("it is too late for that"); })();
    return body;
  };
  const auto counts = [] {
    return std::to_string(late_reads) + " late, " +
           std::to_string(memory_shortages.refusals) + " without room";
  };

  expect_part("busy with other large reads", response());
  ASSERT_EQUAL("1 late, 0 without room", counts());

  MemoryBudget::Claim all(api_server("", {}, {}).budget,
                          MemoryBudget::kResponses);
  all.set(MemoryLimits().bytes[MemoryBudget::kResponses]);
  expect_part("no room", response());
  ASSERT_EQUAL("1 late, 1 without room", counts());
}

// The session could say that an earlier attempt was applied, but none of these
// refusals looks it up.
TEST(an_early_refusal_of_a_possible_retry_leaves_the_outcome_unknown_8) {
  HttpServerOptions options = api_server("127.0.0.1:0", {}, {});
  options.request_timeout_ms = 20;
  const HttpServer server(options);
  options.connections_max = 0;
  const HttpServer hasty(options);
  options.request_timeout_ms = 50'000;
  const HttpServer full(options);
  const auto summary = [](const HttpServer& to, const std::string& headers) {
    RawConnection client(to.port());
    client.send("PUT /v1/kv/k HTTP/1.1\r\nHost: localhost\r\n" + headers);
    const HttpResponse response = client.whole_answer();
    return std::to_string(response.status) + " " + summary_of(response.body);
  };
  const std::string serial = "Raft-Serial: 1\r\n";
  const std::string forbidden = "Origin: null\r\n\r\n";
  const std::string unfinished = "Content-Length: 1\r\n\r\n";

  ASSERT_EQUAL("403 forbidden not_executed", summary(server, forbidden));
  ASSERT_EQUAL("403 forbidden unknown", summary(server, serial + forbidden));
  ASSERT_EQUAL("408 bad_request not_executed", summary(server, unfinished));
  ASSERT_EQUAL("408 bad_request unknown", summary(server, serial + unfinished));
  ASSERT_EQUAL("503 unavailable not_executed", summary(full, unfinished));
  ASSERT_EQUAL("503 unavailable not_executed", summary(full, "\r\n"));
  ASSERT_EQUAL("503 unavailable unknown", summary(full, serial + "\r\n"));
  // The headers of these two never end.
  ASSERT_EQUAL("408 bad_request unknown", summary(server, ""));
  ASSERT_EQUAL("503 unavailable unknown", summary(hasty, ""));
  // No attempt of an invalid request is applied.
  ASSERT_EQUAL("400 bad_request not_executed",
               summary(server, serial + "nonsense\r\n\r\n"));
}

TEST(a_list_keeps_no_more_of_its_prefix_than_a_key_can_have) {
  const std::string text(60'000, 'k');
  const auto range =
      list_range_in({.target = "/v1/kv?prefix=" + text + "&after=" + text});
  CPPUNIT_ASSERT_EQUAL(2 * (kKeyBytesMax + 1),
                       range->prefix.size() + range->after.size());
}

}  // namespace raft::api_server_test
