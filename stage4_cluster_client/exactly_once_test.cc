// A client may send a write again, to any node, because the store remembers
// each client's latest serial number and its result (§8).
#include <optional>
#include <string>

#include <Poco/Net/ServerSocket.h>

#include "peers/transport.h"
#include "store/kv_store.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::exactly_once_test {

// Sets the key "color", as a client's write with this serial number.
Command put(const std::string& client,
            std::uint64_t serial,
            const std::string& color) {
  return {
      .key = "color", .value = color, .client_id = client, .serial = serial};
}

// Alice misses her response. Bob writes, and then her retry arrives.
TEST(a_retry_does_not_undo_a_later_write_8) {
  KvStore store;
  store.apply(put("alice", 1, "blue"));
  store.apply(put("bob", 1, "green"));

  store.apply(put("alice", 1, "blue"));

  ASSERT_EQUAL("green", store.get("color"));
}

// Without her session, Alice's second attempt would lose against her first.
TEST(a_retry_gets_the_result_of_the_first_attempt_8) {
  KvStore store;
  const Command take_lock{.operation = Operation::kCas,
                          .key = "lock",
                          .value = "alice",
                          .expected = std::nullopt,
                          .client_id = "alice",
                          .serial = 1};
  store.apply(take_lock, /*index=*/7);

  const ApplyResult result = store.apply(take_lock, /*index=*/8);

  ASSERT_EQUAL(ApplyStatus::kDone, result.status);
  ASSERT_EQUAL(7U, result.index);
}

// The network has delayed a copy of Alice's first write.
TEST(an_older_serial_number_is_refused_8) {
  KvStore store;
  store.apply(put("alice", 1, "blue"));
  store.apply(put("alice", 2, "green"));

  const ApplyResult result = store.apply(put("alice", 1, "blue"));

  ASSERT_EQUAL(ApplyStatus::kStaleSerial, result.status);
  ASSERT_EQUAL("green", store.get("color"));
}

// The store can no longer tell whether it has applied that write. Only a retry
// of serial number 1 would run again, because it looks like a new client.
TEST(an_evicted_client_that_retries_its_second_write_is_refused) {
  KvStore store({.sessions_max = 1});
  store.apply(put("alice", 1, "blue"));
  store.apply(put("alice", 2, "red"));
  store.apply(put("bob", 1, "green"));

  const ApplyResult result = store.apply(put("alice", 2, "red"));

  ASSERT_EQUAL(ApplyStatus::kSessionExpired, result.status);
}

// A plain `curl` sends no client id.
TEST(a_retry_without_a_session_is_applied_again) {
  KvStore store;
  const Command anonymous{.key = "color", .value = "blue"};
  store.apply(anonymous);
  store.apply(put("bob", 1, "green"));

  store.apply(anonymous);

  ASSERT_EQUAL("blue", store.get("color"));
}

// Still wrong: the leader's event loop makes this call, so all writes wait for
// it. The kernel accepts connections also for a process that is frozen.
TEST(a_call_to_a_frozen_follower_blocks_until_it_times_out) {
  const Poco::Net::ServerSocket frozen{Poco::Net::SocketAddress("127.0.0.1:0")};
  const Members members({{.id = 1, .peer = "127.0.0.1:0"},
                         {.id = 2, .peer = frozen.address().toString()}});
  Trace no_trace("", 1);
  Faults no_faults;
  Transport leader(
      1, "test", members, [](const Envelope&) {}, no_trace, no_faults);
  const Deadline timeout = deadline_in_ms(500);  // as in transport.cc

  leader.call({.from = 1, .to = 2, .message = AppendEntries{.term = 1}});

  CPPUNIT_ASSERT(Clock::now() >= timeout);
}

}  // namespace raft::exactly_once_test
