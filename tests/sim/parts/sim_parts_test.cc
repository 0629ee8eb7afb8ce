// Runs of the simulator, whatever the stage: how they are named and drawn.
// receipt_test.py has one that is made smaller.
#include <map>
#include <set>
#include <sstream>
#include <string>

#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/parts/sim_options.h"
#include "tests/support/test.h"

namespace raft::sim_parts_test {

using Numbers = std::set<std::uint64_t>;

SimOptions parsed(const std::string& text) {
  SimOptions options;
  std::istringstream words(text);
  std::string name;
  std::string value;
  while (words >> name >> value) {
    CPPUNIT_ASSERT_EQUAL(std::string(), set_option(options, name, value));
  }
  return options;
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

TEST(every_fault_is_there_in_some_runs_and_not_in_others) {
  constexpr int kRuns = 200;
  std::map<std::string, int> runs;
  for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
    const FaultPlan fault_plan = draw_fault_plan({.seed = seed});
    runs["loss"] += fault_plan.network.loss > 0;
    runs["duplication"] += fault_plan.network.duplication > 0;
    runs["straying"] += fault_plan.network.straying > 0;
    runs["delay"] += fault_plan.network.delay_max > 1'000;
    runs["power loss"] += fault_plan.has_power_loss;
    runs["slow disks"] += fault_plan.disk_delay_max > 0;
    runs["drift"] += fault_plan.drift > 0;
    runs["small messages"] += fault_plan.message_bytes_max < 1'000;
    runs["old logs"] += fault_plan.old_terms > 0;
    runs["snapshots"] += fault_plan.snapshot_log_bytes > 0;
    runs["small chunks"] += fault_plan.chunk_bytes_max < 1'000;
    runs["damaged snapshots"] += fault_plan.snapshot_damage > 0;
    runs["minority down"] += fault_plan.keeps_minority_down;
    std::set<Fault> kinds;
    for (const auto& event : draw_plan({.seed = seed}, fault_plan)) {
      kinds.insert(event.kind);
    }
    for (Fault kind : kinds) {
      runs[std::string(kFaultNames[static_cast<std::size_t>(kind)])] += 1;
    }
  }
  const std::set<std::string> only_aimed = {
      "probes", "repeats", "openings", "guests", "evictions", "echoes"};
  for (const std::string& name : only_aimed) {
    CPPUNIT_ASSERT_MESSAGE(name, !runs.contains(name));
  }
  CPPUNIT_ASSERT_EQUAL(kFaultNames.size() - only_aimed.size(), runs.size());
  // Of these there is one at most in a run.
  for (const std::string name : {"lost-disks",
                                 "old-copies",
                                 "foreign-disks",
                                 "old-majorities",
                                 "namesakes",
                                 "dead-servers",
                                 "first-leaders"}) {
    CPPUNIT_ASSERT_MESSAGE(name, runs[name] > 0);
    runs.erase(name);
  }
  for (const auto& [name, count] : runs) {
    CPPUNIT_ASSERT_MESSAGE(name, kRuns / 4 < count && count < 3 * kRuns / 4);
  }
}

}  // namespace raft::sim_parts_test
