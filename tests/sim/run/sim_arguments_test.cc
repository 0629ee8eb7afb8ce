// The simulator's command line: a run's options survive their text, so a
// receipt replays it, and each mistake gets an error that names it.
#include "tests/sim/run/sim_arguments.h"

#include <iterator>
#include <sstream>

#include "tests/support/expect_part.h"
#include "tests/support/test.h"

namespace raft::sim_arguments_test {

using Numbers = std::set<std::uint64_t>;

Result<SimArguments> arguments_in(const std::string& text) {
  std::istringstream words(text);
  return parse_sim_arguments({std::istream_iterator<std::string>(words), {}});
}

SimOptions parsed(const std::string& text) {
  const auto arguments = arguments_in(text);
  CPPUNIT_ASSERT_MESSAGE(complaint_of(arguments), arguments.has_value());
  return arguments->run;
}

void expect_error(const std::string& part, const std::string& text) {
  expect_part(part, complaint_of(arguments_in(text)));
}

TEST(options_survive_their_text) {
  const SimOptions options{.seed = 123,
                           .nodes = 4,
                           .chaos_ms = 250,
                           .without = {Fault::kLoss, Fault::kOldLogs},
                           .events = Numbers{1, 2, 3, 7, 9, 10}};

  const std::string text = text_of(options);

  CPPUNIT_ASSERT_EQUAL(std::string("--seed 123 --nodes 4 --chaos-ms 250 "
                                   "--without loss,old-logs --events "
                                   "1-3,7,9-10"),
                       text);
  CPPUNIT_ASSERT(parsed(text) == options);
  CPPUNIT_ASSERT(parsed("--seed 5") == SimOptions{.seed = 5});
  const SimOptions few = parsed("--seed 5 --only cuts,drift");
  CPPUNIT_ASSERT_EQUAL(kFaultNames.size() - 2, few.without.size());
  CPPUNIT_ASSERT(!few.without.contains(Fault::kCuts));
  CPPUNIT_ASSERT_EQUAL(std::string("--seed 5 --only cuts,drift"), text_of(few));
  CPPUNIT_ASSERT_EQUAL(std::string("--seed 5 --only none"),
                       text_of(parsed("--seed 5 --only none")));
  const SimOptions crash{.seed = 5, .crash = {{.node = 2, .message = 17}}};
  CPPUNIT_ASSERT_EQUAL(std::string("--seed 5 --crash-at-message 2:17"),
                       text_of(crash));
  CPPUNIT_ASSERT(parsed(text_of(crash)) == crash);
  const SimOptions aimed{.seed = 5, .clients = 0, .is_aimed = true};
  CPPUNIT_ASSERT_EQUAL(std::string("--seed 5 --faults aimed --clients 0"),
                       text_of(aimed));
  CPPUNIT_ASSERT(parsed(text_of(aimed)) == aimed);
  const SimOptions none{.seed = 5, .events = Numbers{}};
  CPPUNIT_ASSERT_EQUAL(std::string("--seed 5 --events none"), text_of(none));
  CPPUNIT_ASSERT(parsed(text_of(none)) == none);
}

TEST(a_value_may_follow_an_equals_sign) {
  CPPUNIT_ASSERT(parsed("--seed=7 --crash-at-change=2:17") ==
                 parsed("--seed 7 --crash-at-change 2:17"));
}

TEST(only_and_without_both_count_in_either_order) {
  const SimOptions cuts = parsed("--only cuts");

  CPPUNIT_ASSERT(parsed("--only cuts,drift --without drift") == cuts);
  CPPUNIT_ASSERT(parsed("--without drift --only cuts,drift") == cuts);
}

TEST(an_error_names_what_is_no_option) {
  expect_error("there is no option --sed", "--sed 5");
  expect_error("there is no option --guarantees", "--guarantees");
  expect_error("\"5\" is no option", "--trace 5");
  expect_error("--seed needs a value", "--seed");
  expect_error("--seed needs a value", "--seed --trace");
  expect_error("more than once: seed", "--seed 1 --seed 2");
}

TEST(an_error_names_a_bad_value) {
  expect_error("--seeds must be a number from 1", "--seeds 0");
  expect_error("--seeds must be a number from 1", "--seeds -1");
  expect_error("--nodes must be a number from 1 to 9", "--nodes 10");
  expect_error("--clients must be a number from 0 to 9", "--clients many");
  expect_error("no fault is called lost", "--without lost");
  expect_error("--events takes numbers and ranges", "--events 7-4");
  expect_error("--crash-at-change takes a node", "--crash-at-change 2");
  expect_error("--trace-file is empty", "--trace-file=");
  expect_error("--trace-file takes a file", "--trace-file -");
}

TEST(an_error_names_options_that_contradict_each_other) {
  expect_error("not both", "--crash-at-change 1:1 --crash-at-message 1:1");
  expect_error("the run of one seed", "--trace-file f --seeds 2");
}

}  // namespace raft::sim_arguments_test
