// A crash at every moment of a run in which servers take snapshots, logs forget
// their entries, and a follower that was cut off gets the leader's snapshot.
// One run for each change of each disk, and one before each message: whatever a
// crash leaves must be a log and a snapshot that go together (C-14), and all
// servers agree in the end.
#include "tests/sim/run/sim_crash_sweep.h"
#include "tests/support/test.h"

namespace raft::sim_snapshot_crash_test {

// The first short and lively run with all that a snapshot is for.
SimOptions a_run_with_an_install() {
  SimOptions options{.nodes = 3,
                     .chaos_ms = 400,
                     .without = all_but({Fault::kCuts,
                                         Fault::kPowerLoss,
                                         Fault::kSnapshots,
                                         Fault::kSmallChunks})};
  for (;; ++options.seed) {
    CPPUNIT_ASSERT_MESSAGE("no run installs a snapshot",
                           options.seed < kSeedsMax);
    Sim sim(options);
    const FaultPlan& plan = sim.fault_plan();
    if (!plan.has_power_loss || plan.chunk_bytes_max >= 1'000) continue;
    const SimReport report = sim.run();
    const bool is_it =
        report.installs > 0 && report.snapshots > 3 && report.snapshots < 20;
    if (is_it && is_lively(options)) return options;
  }
}

TEST(a_process_may_die_in_any_change_of_its_disk) {
  SimOptions options = a_run_with_an_install();
  options.without.insert(Fault::kPowerLoss);
  crash_at_each(options, &AimedCrash::change);
}

TEST(a_machine_may_die_in_any_change_of_its_disk) {
  crash_at_each(a_run_with_an_install(), &AimedCrash::change);
}

TEST(a_process_may_die_before_any_message) {
  crash_at_each(a_run_with_an_install(), &AimedCrash::message);
}

}  // namespace raft::sim_snapshot_crash_test
