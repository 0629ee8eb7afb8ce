// A crash at every moment of a run in which the members change: in each change
// of each disk, and before each message. Whatever a crash leaves, the next
// leader ends the change or knows nothing of it (M-15, M-19), and all members
// agree in the end.
#include "tests/sim/run/sim_crash_sweep.h"
#include "tests/support/test.h"

namespace raft::sim_members_crash_test {

// The first short and lively run in which servers join, and others leave.
SimOptions a_run_with_a_change() {
  SimOptions options{
      .nodes = 3,
      .chaos_ms = 600,
      .without = all_but({Fault::kMemberChanges, Fault::kPowerLoss})};
  while (true) {
    CPPUNIT_ASSERT_MESSAGE("no run changes the members",
                           options.seed < kSeedsMax);
    Sim sim(options);
    const SimReport report = sim.run();
    const bool is_it = report.changes > 1 && report.changes < 4 &&
                       sim.fault_plan().has_power_loss &&
                       sim.fault_plan().newcomers > 0;
    if (is_it && is_lively(options)) return options;
    ++options.seed;
  }
}

TEST(a_machine_may_die_in_any_change_of_its_disk_6) {
  crash_at_each(a_run_with_a_change(), &AimedCrash::change);
}

TEST(a_process_may_die_before_any_message_6) {
  crash_at_each(a_run_with_a_change(), &AimedCrash::message);
}

}  // namespace raft::sim_members_crash_test
