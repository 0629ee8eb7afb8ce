// Which failed calls to another node get a line in the log output.
#include "common/cluster/outage.h"

#include <vector>

#include "tests/support/captured_stderr.h"
#include "tests/support/test.h"

namespace raft::outage_test {

using namespace std::chrono_literals;

const std::string kFails = "Warning node 2 does not respond as expected: ";
const std::string kResponds = "Information node 2 responds again";
const std::string kFlaky =
    "Warning calls to node 2 fail now and then; while that lasts, only outages "
    "of 2 s or more are logged";

// There is one call each 50 ms.
struct Fixture : Test {
  void setUp() override { CPPUNIT_ASSERT(init_logging("information")); }

  void fail_for(std::chrono::milliseconds time, const std::string& why) {
    for (const TimePoint end = now_ + time; now_ < end; now_ += 50ms) {
      outage_.note_failure(2, why, now_);
    }
  }

  void respond_for(std::chrono::milliseconds time) {
    for (const TimePoint end = now_ + time; now_ < end; now_ += 50ms) {
      outage_.note_result(2, now_);
    }
  }

  void be_flaky_for(std::chrono::milliseconds time) {
    for (const TimePoint end = now_ + time; now_ < end;) {
      fail_for(100ms, "reset");
      respond_for(100ms);
    }
  }

  // Returns the lines that were logged since the last call.
  std::vector<std::string> take_lines() {
    std::vector<std::string> lines = log_.lines();
    lines.erase(lines.begin(), lines.begin() + taken_);
    taken_ += std::ssize(lines);
    return lines;
  }

  void expect_lines(const std::vector<std::string>& expected) {
    CPPUNIT_ASSERT_MESSAGE(log_.text(), expected == take_lines());
  }

  const CapturedStderr log_;
  std::ptrdiff_t taken_ = 0;
  TimePoint now_ = {};
  Outage outage_;
};

// The node was down, has led for a while, and is down again.
TEST(a_request_of_the_node_ends_its_outage) {
  fail_for(1s, "refused");
  outage_.note_request();
  now_ += 1s;

  fail_for(5s, "refused");

  expect_lines({kFails + "refused", kFails + "refused"});
}

TEST(a_link_that_works_in_one_direction_has_one_outage) {
  for (int request = 0; request < 20; ++request) {
    fail_for(300ms, "refused");
    outage_.note_request();
  }
  respond_for(1s);

  expect_lines({kFails + "refused", kResponds});
}

TEST(rare_calls_over_such_a_link_get_only_a_few_lines) {
  for (int call = 0; call < 20; ++call) {
    outage_.note_failure(2, "refused", now_);
    outage_.note_request();
    now_ += 2s;
  }

  expect_lines({kFails + "refused", kFails + "refused", kFails + "refused"});
}

// A reason is logged once per outage, so the next outage logs it again.
TEST(each_reason_is_said_once) {
  respond_for(1s);
  fail_for(1s, "refused");
  fail_for(1s, "timed out");
  fail_for(2min, "refused");
  fail_for(2min, "certificate");
  respond_for(1s);
  fail_for(50ms, "refused");

  expect_lines({kFails + "refused",
                kFails + "certificate",
                kResponds,
                kFails + "refused"});
}

TEST(a_flaky_link_logs_only_its_first_outages) {
  be_flaky_for(10min);

  const std::string reset = kFails + "reset";
  expect_lines({reset, kResponds, reset, kResponds, reset, kResponds, kFlaky});
}

TEST(a_long_outage_of_a_flaky_link_is_logged_with_its_end) {
  be_flaky_for(10s);
  take_lines();

  fail_for(2050ms, "refused");
  be_flaky_for(10s);

  expect_lines({kFails + "refused", kResponds});
}

TEST(after_a_calm_minute_a_failure_is_logged_at_once) {
  be_flaky_for(10s);
  take_lines();

  respond_for(1min);
  fail_for(50ms, "refused");

  expect_lines({kFails + "refused"});
}

TEST(long_outages_make_no_link_flaky) {
  for (int restart = 0; restart < 10; ++restart) {
    fail_for(2s, "refused");
    respond_for(1s);

    expect_lines({kFails + "refused", kResponds});
  }
}

// A follower makes no further call once it hears its leader again.
TEST(an_outage_whose_end_was_missed_hides_no_failure_a_minute_later) {
  fail_for(1s, "refused");

  now_ += 1min;
  fail_for(1s, "refused");

  expect_lines({kFails + "refused", kFails + "refused"});
}

// A candidate calls only once in each election.
TEST(failures_that_are_seconds_apart_are_one_outage) {
  for (int election = 0; election < 100; ++election) {
    fail_for(50ms, "refused");
    now_ += 3s;
  }

  expect_lines({kFails + "refused"});
}

}  // namespace raft::outage_test
