// A client that waits for its write gets one answer, and gets it in time.
#include "common/threads/write_timer.h"

#include <chrono>
#include <future>
#include <string>

#include "tests/support/test.h"
#include "tests/support/wait_until.h"

namespace raft::write_timer_test {

constexpr std::int64_t kShortMs = 1;
constexpr std::int64_t kLongMs = 3'600'000;
const std::string kDone = "done";
const std::string kLate = "late";

using Timer = WriteTimer<std::string>;

// A client that expects exactly one answer: a second one makes its promise
// throw.
class WaitingClient {
 public:
  // Starts the client's timeout, and returns the callback for the result of its
  // write.
  Timer::Done begin(Timer& timer) {
    return timer.start(
        [this](const std::string& result) { promise_.set_value(result); });
  }

  bool has_answer() const {
    return answer_.wait_for(std::chrono::seconds(0)) ==
           std::future_status::ready;
  }

  std::string answer() {
    CPPUNIT_ASSERT(answer_.wait_until(patience()) == std::future_status::ready);
    return answer_.get();
  }

 private:
  std::promise<std::string> promise_;
  std::future<std::string> answer_ = promise_.get_future();
};

TEST(result_that_comes_in_time_is_the_answer) {
  Timer timer(kLongMs, kLate);
  WaitingClient client;
  WaitingClient another;
  const Timer::Done done = client.begin(timer);
  another.begin(timer);

  done(kDone);
  done("done again");

  CPPUNIT_ASSERT_EQUAL(kDone, client.answer());
  CPPUNIT_ASSERT(!another.has_answer());
}

TEST(late_client_is_told_so_though_no_result_comes) {
  Timer timer(kShortMs, kLate);
  for (int i = 0; i < 10; ++i) {
    WaitingClient client;
    client.begin(timer);
    CPPUNIT_ASSERT_EQUAL(kLate, client.answer());
  }
}

TEST(result_that_comes_late_answers_nobody) {
  Timer timer(kShortMs, kLate);
  WaitingClient client;
  const Timer::Done done = client.begin(timer);
  CPPUNIT_ASSERT_EQUAL(kLate, client.answer());
  done(kDone);
}

// The deadline applies both to clients that already wait and to those that come
// later.
TEST(no_client_waits_longer_than_the_last_deadline) {
  Timer timer(kLongMs, kLate);
  WaitingClient first;
  WaitingClient second;
  first.begin(timer);
  timer.set_last_deadline(Clock::now());
  second.begin(timer);
  CPPUNIT_ASSERT_EQUAL(kLate, first.answer());
  CPPUNIT_ASSERT_EQUAL(kLate, second.answer());
}

}  // namespace raft::write_timer_test
