// Runs of the simulator, whatever the stage: how they are drawn.
// receipt_test.py has one that is made smaller.
#include <map>
#include <set>
#include <string>

#include "tests/sim/parts/fault_plan.h"
#include "tests/sim/parts/sim_options.h"
#include "tests/support/test.h"

namespace raft::sim_parts_test {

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
