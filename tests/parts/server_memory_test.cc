// A server whose memory budget is used up still serves each small request. A
// large one waits, and gets "overloaded" in the end. The test holds the budget
// itself, in place of slow clients.
#include <deque>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "common/api/reply.h"
#include "common/server/server_options.h"
#include "server/api.h"
#include "server/server.h"
#include "tests/support/expect_part.h"
#include "tests/support/raw_connection.h"
#include "tests/support/reserved_port.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::server_memory_test {

constexpr std::int64_t kHourMs = 3'600'000;

std::string large() {
  return std::string(10'000, 'x');
}

std::string put(const std::string& key, const std::string& value) {
  return http_put("/v1/kv/" + key, JsonWriter().add("value", value).text());
}

std::string cas(const std::string& key,
                const std::string& expected,
                const std::string& value) {
  return http_put(
      "/v1/kv/" + key,
      JsonWriter().add("expected", expected).add("value", value).text());
}

std::string conflict_on(const std::string& key) {
  return cas(key, "other", "new");
}

// Adds the headers that make `request` the first write of this client's
// session.
std::string in_session(const std::string& client_id, std::string request) {
  return request.insert(
      request.find("\r\n"),
      "\r\nRaft-Client-Id: " + client_id + "\r\nRaft-Serial: 1");
}

struct Fixture : Test {
  ~Fixture() override {
    if (api) api->stop();
    if (server) server->stop();
  }

  // A cluster of one, with the keys "small" and "large".
  void start(std::int64_t wait_ms) {
    usual_memory_limits.wait_ms = wait_ms;
    budget = api_server("", {}, {}).budget;
    server.emplace(
        ServerOptions{.stage = RAFT_STAGE,
                      .id = 1,
                      .cluster = {.cluster_id = "test",
                                  .leader = 1,
                                  .nodes = {{.id = 1,
                                             .client = port.address(),
                                             .peer = peer_port.address()}}},
                      .client_address = port.address(),
                      .data_dir = directory.path(),
                      .request_timeout_ms = kHourMs});
    api.emplace(*server, port.address());
    wait_until("it leads",
               [&] { return ask(put("small", "v")).starts_with("200"); });
    expect_part("200", ask(put("large", large())));
  }

  void use_up_the_budget() {
    for (std::size_t use = 0; use < MemoryLimits().bytes.size(); ++use) {
      held.emplace_back(budget, static_cast<MemoryBudget::Use>(use))
          .set(MemoryLimits().bytes[use]);
    }
  }

  std::string ask(const std::string& request) const {
    return RawConnection(port.address()).ask(request);
  }

  // Sends the request, and returns once it waits for the memory budget.
  RawConnection& begin_to_wait(const std::string& request) {
    const std::uint64_t before = memory_shortages.waits;
    clients.emplace_back(port.address()).send(request);
    wait_until("it waits", [&] { return memory_shortages.waits > before; });
    return clients.back();
  }

  const TemporaryDirectory directory;
  const ReservedPort port;
  const ReservedPort peer_port;
  std::shared_ptr<MemoryBudget> budget;
  std::deque<MemoryBudget::Claim> held;
  std::deque<RawConnection> clients;
  std::optional<Server> server;
  std::optional<Api> api;
};

TEST(small_requests_do_not_wait_behind_large_ones) {
  start(kHourMs);
  use_up_the_budget();
  RawConnection& list = begin_to_wait(http_get("/v1/kv"));
  RawConnection& conflict = begin_to_wait(conflict_on("large"));
  RawConnection client(port.address());

  client.send(conflict_on("small") + conflict_on("absent") + put("small", "w") +
              http_get("/v1/kv/small") + http_get("/v1/kv?prefix=s") +
              http_get("/v1/kv?after=large&limit=1"));

  expect_part(R"("value":"v")", client.answer());
  expect_part(R"("value":null)", client.answer());
  expect_part(R"("ok":true)", client.answer());
  for (int i = 0; i < 3; ++i) expect_part(R"("value":"w")", client.answer());
#if RAFT_HAS_MEMBERS
  expect_part(R"("w")", ask(http_get("/v1/kv/small?changed_after=1")));
  expect_part(R"("w")", ask(http_get("/v1/kv?prefix=s&changed_after=1")));
#endif
  held.clear();
  expect_part(large(), list.answer());
  expect_part(large(), conflict.answer());
}

// As JSON, a quote has two bytes, and a control character six. The first page
// has one entry, which is larger than the limit.
TEST(a_page_ends_by_its_size_as_json_and_has_one_entry_at_least) {
  constexpr std::size_t kPageBytes = 100'000;
  usual_memory_limits.bytes[MemoryBudget::kResponses] = 8 * kPageBytes;
  start(kHourMs);
  std::vector<ListEntry> written = {{"p0", std::string(kValueBytesMax, 'x')}};
  for (char name = 'a'; name <= 'z'; ++name) {
    const char content = name % 2 == 0 ? '"' : '\1';
    written.push_back({std::string{'p', name} + std::string(1000, content),
                       std::string(2000, content)});
  }
  for (const auto& [key, value] : written) {
    expect_part("200", ask(put(percent_encode(key), value)));
  }

  std::vector<ListEntry> listed;
  for (bool has_more = true; has_more;) {
    const std::string after = listed.empty() ? "" : listed.back().key;
    RawConnection client(port.address());
    client.send(http_get("/v1/kv?prefix=p&after=" + percent_encode(after)));
    const std::string page = client.whole_answer().body;
    has_more = take_page(page, listed).value();
    CPPUNIT_ASSERT(page.size() <= kPageBytes || listed.size() == 1);
  }

  CPPUNIT_ASSERT(written == listed);
}

// A list request that waits for the server's memory budget blocks its thread.
// So a get can begin to wait for that budget only if it runs on another thread.
TEST(a_large_get_does_not_wait_for_the_thread_of_lists) {
  start(kHourMs);
  use_up_the_budget();
  begin_to_wait(http_get("/v1/kv"));

  RawConnection& get = begin_to_wait(http_get("/v1/kv/large"));

  held.clear();
  expect_part(large(), get.answer());
}

// The store does not have the large value yet when the second request arrives.
TEST(a_conflict_waits_for_room_for_a_value_that_is_being_written) {
  start(kHourMs);
  held.emplace_back(budget, MemoryBudget::kResults).set(SIZE_MAX / 2);

  RawConnection& client =
      begin_to_wait(put("small", large()) + conflict_on("small"));

  held.clear();
  expect_part(R"("ok":true)", client.answer());
  expect_part(large(), client.answer());
}

TEST(a_request_that_has_waited_too_long_is_never_executed) {
  start(1);
  use_up_the_budget();

  for (const std::string& request : {cas("large", large(), ""),
                                     put("large", large() + large()),
                                     http_get("/v1/kv/large"),
                                     http_get("/v1/kv")}) {
    RawConnection client(port.address());
    const std::string response = client.ask(request + put("small", "late"));
    expect_part(R"(503 {"ok":false,"error":"overloaded")", response);
    expect_part(R"("outcome":"not_executed")", response);
    CPPUNIT_ASSERT_EQUAL(std::string("closed"), client.answer());
  }

  held.clear();
  expect_part("200", ask(put("other", "v")));
  CPPUNIT_ASSERT(server->store().get("large") == large());
  CPPUNIT_ASSERT(server->store().get("small") == "v");
  expect_part("\nraft_memory_refusals_total{", ask(http_get("/metrics")));
  expect_part("\nraft_late_reads_total{", ask(http_get("/metrics")));
}

// The first retry is refused while it arrives, and the second when it is whole.
TEST(the_retry_of_an_applied_write_does_not_hear_not_executed_8) {
  start(1);
  const std::vector<std::string> writes = {
      in_session("a", put("k", large() + large())),
      in_session("b", cas("large", large(), large()))};
  for (const std::string& write : writes) expect_part("200", ask(write));
  use_up_the_budget();

  for (const std::string& retry : writes) {
    const std::string response = ask(retry);
    expect_part(R"(503 {"ok":false,"error":"overloaded")", response);
    expect_part(R"("outcome":"unknown","attempt":"refused")", response);
  }
}

TEST(a_server_that_stops_ends_each_wait) {
  start(kHourMs);
  use_up_the_budget();
  begin_to_wait(conflict_on("large"));
  begin_to_wait(put("k", large() + large()));
  begin_to_wait(http_get("/v1/kv"));

  const std::jthread stopping([this] { api->stop(); });

  for (; !clients.empty(); clients.pop_front()) {
    expect_part(R"("error":"overloaded")", clients.front().answer());
  }
}

}  // namespace raft::server_memory_test
