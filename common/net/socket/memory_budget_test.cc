// Tests which claims a MemoryBudget grants, which must wait, and which clients
// it disconnects.
#include "common/net/socket/memory_budget.h"

#include <array>
#include <poll.h>
#include <string>
#include <sys/socket.h>
#include <unistd.h>

#include "common/check.h"
#include "common/logging.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::memory_budget_test {

using Claim = MemoryBudget::Claim;

constexpr auto kUse = MemoryBudget::kResponses;

// A connection whose client does nothing.
struct Connection {
  Connection() {
    CHECK(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) == 0);
  }
  ~Connection() {
    for (const int end : ends) ::close(end);
  }

  int socket() const { return ends[0]; }

  bool is_broken(int timeout_ms = 0) const {
    pollfd wanted = {.fd = ends[1], .events = POLLIN, .revents = 0};
    return ::poll(&wanted, 1, timeout_ms) == 1;
  }

  std::array<int, 2> ends = {};
};

struct Fixture : Test {
  std::function<void()> note(char name) {
    return [this, name] { woken += name; };
  }

  const std::shared_ptr<MemoryBudget> budget = std::make_shared<MemoryBudget>(
      MemoryLimits{.bytes = {10, 10, 10, 10, 10}, .patience_ms = 10});
  std::string woken;
};

// Without FIFO order, small claims could starve a large one.
TEST(claims_get_their_bytes_in_the_order_of_asking) {
  Claim first(budget, kUse);
  Claim large(budget, kUse);
  Claim small(budget, kUse);
  CPPUNIT_ASSERT(first.take(6));
  CPPUNIT_ASSERT(!large.take(10, note('l')));
  CPPUNIT_ASSERT(!small.take(1, note('s')));

  first.set(0);
  CPPUNIT_ASSERT_EQUAL(std::string("l"), woken);
  large.set(9);

  CPPUNIT_ASSERT_EQUAL(std::string("ls"), woken);
  CPPUNIT_ASSERT_EQUAL(std::size_t{10}, budget->used_bytes(kUse));
}

TEST(a_claim_that_ends_leaves_the_queue) {
  Claim first(budget, kUse);
  Claim last(budget, kUse);
  first.set(6);
  {
    Claim gone(budget, kUse);
    gone.take(10, note('g'));
    last.take(4, note('l'));
  }
  CPPUNIT_ASSERT_EQUAL(std::string("l"), woken);
}

TEST(a_claim_above_the_limit_is_alone_and_leaves_other_uses_their_room) {
  Claim huge(budget, kUse);
  CPPUNIT_ASSERT(huge.take(99));
  CPPUNIT_ASSERT(!Claim(budget, kUse).take(1));
  CPPUNIT_ASSERT(Claim(budget, MemoryBudget::kInput).take(10));
}

TEST(a_client_with_unread_responses_waits_behind_the_others) {
  const Connection unread;
  const std::string response(50'000, 'x');
  CHECK(::send(unread.socket(), response.data(), response.size(), 0) > 0);
  Claim first(budget, kUse);
  Claim behind(budget, kUse, unread.socket());
  Claim later(budget, kUse);
  first.set(10);
  behind.take(5, note('b'));
  later.take(5, note('l'));

  first.set(0);

  CPPUNIT_ASSERT_EQUAL(std::string("lb"), woken);
}

// When the stalled client is dropped, the other three have held their memory
// just as long.
TEST(only_a_client_that_holds_up_others_loses_its_connection) {
  const std::array<Connection, 4> clients;
  Claim for_server(budget, kUse, clients[1].socket());
  Claim is_ready(budget, kUse, clients[2].socket());
  Claim is_alone(budget, MemoryBudget::kInput, clients[3].socket());
  Claim stalled(budget, kUse, clients[0].socket());
  for (Claim* claim : {&for_server, &is_ready, &is_alone, &stalled}) {
    claim->set(3);
    claim->await_client(claim == &is_ready ? POLLOUT : POLLIN, 0);
  }
  for_server.await_client(0, 0);
  Claim waiting(budget, kUse);

  waiting.take(5, [] {});

  CPPUNIT_ASSERT(clients[0].is_broken(50'000));
  budget->used_bytes(kUse);  // blocks until the budget has checked all clients
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{1}, memory_shortages.cuts.load());
  for (std::size_t i = 1; i < clients.size(); ++i) {
    CPPUNIT_ASSERT(!clients[i].is_broken());
  }
}

// A reading client seems idle between two updates of its TCP receive window.
// Transferring 8 × 32 KiB at once earns it eight periods of patience_ms.
TEST(a_client_is_judged_by_its_average_rate) {
  const auto slow = std::make_shared<MemoryBudget>(
      MemoryLimits{.bytes = {10, 10, 10, 10, 10}, .patience_ms = 50});
  const Connection client;
  Claim reader(slow, kUse, client.socket());
  Claim waiting(slow, kUse);
  reader.set(10);
  TimePoint start = Clock::now();
  reader.await_client(POLLIN, 0);
  waiting.take(1, [] {});

  client.is_broken(200);
  const TimePoint step = Clock::now();
  reader.await_client(POLLIN, std::uint64_t{8} * 32 * 1024);
  slow->used_bytes(kUse);  // returns when the budget has judged the old bytes
  if (!client.is_broken()) start = step;  // else this test was held up

  CPPUNIT_ASSERT(client.is_broken(50'000));
  CPPUNIT_ASSERT(Clock::now() - start >= std::chrono::milliseconds(400));
}

TEST(a_wait_ends_at_its_deadline_or_when_the_server_stops) {
  Claim all(budget, kUse);
  Claim late(budget, kUse);
  Claim stopped(budget, kUse);
  Claim endless(budget, kUse);
  all.set(10);
  stopped.take(1, note('s'), deadline_in_ms(3'600'000));
  endless.take(1, note('e'));

  CPPUNIT_ASSERT(!late.wait(1, deadline_in_ms(1)));
  budget->set_stopping(true);
  all.set(0);

  CPPUNIT_ASSERT_EQUAL(std::string("se"), woken);
  CPPUNIT_ASSERT(stopped.is_refused());
  CPPUNIT_ASSERT(!stopped.take(1));
  CPPUNIT_ASSERT_EQUAL(std::size_t{1}, budget->used_bytes(kUse));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{3}, memory_shortages.waits.load());
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{2}, memory_shortages.refusals.load());
}

TEST(many_waits_leave_one_log_line) {
  CPPUNIT_ASSERT(init_logging("warning"));
  const CapturedStderr log;
  {
    const auto own = std::make_shared<MemoryBudget>(
        MemoryLimits{.bytes = {10, 10, 10, 10, 10}, .patience_ms = 10});
    Claim all(own, kUse);
    all.set(10);
    for (int i = 0; i < 20; ++i) Claim(own, kUse).wait(1, deadline_in_ms(2));
  }

  const std::vector<std::string> lines = log.lines();
  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, lines.size());
  expect_part("new waits: ", lines[0]);
  expect_part("requests refused as overloaded: ", lines[1]);
}

TEST(the_limits_shrink_with_the_memory_of_the_process) {
  constexpr std::uint64_t kMiB = 1 << 20;
  CPPUNIT_ASSERT(memory_limits_for(UINT64_MAX).bytes == MemoryLimits().bytes);
  CPPUNIT_ASSERT_EQUAL(std::size_t{4 * kMiB},
                       memory_limits_for(96 * kMiB).bytes[kUse]);
  const auto tiny = std::make_shared<MemoryBudget>(memory_limits_for(kMiB));
  Claim one_value(tiny, kUse);
  CPPUNIT_ASSERT(one_value.take(6 * kMiB));
  CPPUNIT_ASSERT(!tiny->is_overdrawn());
}

}  // namespace raft::memory_budget_test
