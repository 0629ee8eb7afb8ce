// A call that does not end hangs, but one that a pause has made late does not.
#include "common/threads/hang_detector.h"

#include <climits>
#include <future>

#include "tests/support/test.h"

namespace raft::hang_detector_test {

using namespace std::chrono_literals;

struct Fixture : Test {
  std::future<bool> ask_from_another_thread() {
    return std::async(std::launch::async, [this] { return detector.hangs(); });
  }

  HangDetector detector;
};

TEST(a_late_call_hangs_from_the_first_question_until_it_ends) {
  detector.begin_call(Clock::now() - 1min);
  CPPUNIT_ASSERT(ask_from_another_thread().get());
  CPPUNIT_ASSERT(ask_from_another_thread().get());

  detector.end_call();
  CPPUNIT_ASSERT(!ask_from_another_thread().get());
}

// After a pause of the process, the thread that asks may be the first to run.
TEST(a_late_call_that_ends_after_the_question_does_not_hang) {
  HangDetector patient(/*grace_ms=*/INT_MAX);
  patient.begin_call(Clock::now() - 1min);

  auto hangs = std::async(std::launch::async, [&] { return patient.hangs(); });
  hangs.wait_for(10ms);  // for a verdict that comes too early
  patient.end_call();

  CPPUNIT_ASSERT(!hangs.get());
}

// A handler that responds to a client may also begin its next request.
TEST(a_late_call_that_asks_about_itself_does_not_hang) {
  detector.begin_call(Clock::now() - 1min);

  CPPUNIT_ASSERT(!detector.hangs());
}

}  // namespace raft::hang_detector_test
