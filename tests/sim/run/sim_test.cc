// A few seeds of the simulator, and that it is worth running: the runs see what
// they are for, and the same seed gives the same run.
#include "tests/sim/run/sim_seeds.h"
#include "tests/sim/server/sim_core.h"
#include "tests/sim/server/sim_snapshots.h"
#include "tests/support/program.h"
#include "tests/support/test.h"

namespace raft::sim_test {

constexpr std::uint64_t kSeeds = 200;
constexpr std::uint64_t kAimedSeeds = 40;

TEST(what_figure_3_says_holds_under_every_seed) {
  const SeedsReport report = run_seeds({.seed = 1}, kSeeds);

  if (report.failure) CPPUNIT_FAIL(receipt(*report.failure));
  CPPUNIT_ASSERT_EQUAL(kSeeds, report.done);
  const SimReport& sum = report.sum;
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, sum.undecided);
  CPPUNIT_ASSERT(sum.writes > 8 * kSeeds);
  CPPUNIT_ASSERT(sum.committed > 30 * kSeeds);
  CPPUNIT_ASSERT(sum.crashes > 3 * kSeeds);
  CPPUNIT_ASSERT(sum.delivered > 300 * kSeeds);
  CPPUNIT_ASSERT(sum.refusals > kSeeds);
  CPPUNIT_ASSERT(sum.overwrites > kSeeds / 4);
  if (RAFT_HAS_ELECTIONS) CPPUNIT_ASSERT(sum.terms > 3 * kSeeds);
  if (kHasReads) CPPUNIT_ASSERT(sum.reads > 5 * kSeeds);
  if (RAFT_HAS_SNAPSHOTS) {
    CPPUNIT_ASSERT(sum.snapshots > 10 * kSeeds);
    CPPUNIT_ASSERT(sum.installs > kSeeds / 4);
  }
}

TEST(aimed_runs_pass_and_go_through_every_moment) {
  const SeedsReport report =
      run_seeds({.seed = 1, .is_aimed = true}, kAimedSeeds);

  if (report.failure) CPPUNIT_FAIL(receipt(*report.failure));
  CPPUNIT_ASSERT_EQUAL(std::uint64_t{0}, report.sum.undecided);
  std::uint64_t aimed_at = 0;
  for (const SimMoment moment : moments_of_stage()) {
    const std::size_t place = place_of(moment);
    CPPUNIT_ASSERT_MESSAGE(std::string(kMomentNames[place]),
                           report.sum.moments[place] > 0);
    aimed_at += report.sum.aimed_at[place];
  }
  CPPUNIT_ASSERT(aimed_at > 5 * kAimedSeeds);
}

// The second fault must not strike at its moment before the
// first one has struck. The third one's moment never comes.
TEST(a_fault_of_a_chain_waits_for_its_moment_after_the_one_before_it) {
  SimSchedule schedule;
  std::string struck;
  FaultChain chain(
      {{.number = 1, .moment = SimMoment::kAppend, .timeout = 100},
       {.number = 2, .moment = SimMoment::kCommit, .timeout = 100},
       {.number = 3, .moment = SimMoment::kRestart, .timeout = 100}},
      schedule,
      [&](const AimedFault& fault, NodeId subject) {
        struck += std::to_string(fault.number) + " hits " + node_name(subject) +
                  " at " + std::to_string(schedule.now()) + "; ";
      });

  chain.start();
  schedule.at(10, [&] { chain.notice(SimMoment::kCommit, 1); });
  schedule.at(20, [&] { chain.notice(SimMoment::kAppend, 2); });
  schedule.at(30, [&] { chain.notice(SimMoment::kCommit, 3); });
  schedule.run_until(1000);

  CPPUNIT_ASSERT_EQUAL(
      std::string(
          "1 hits node 2 at 20; 2 hits node 3 at 30; 3 hits node 3 at 130; "),
      struck);
}

TEST(a_fault_nudges_until_its_moment_comes) {
  SimSchedule schedule;
  std::string struck;
  FaultChain chain(
      {{.moment = SimMoment::kCommit, .timeout = 100, .nudges = 3}},
      schedule,
      [&](const AimedFault& fault, NodeId) {
        struck += fault.action == AimedFault::Action::kElect ? "nudge" : "cut";
        struck += " at " + std::to_string(schedule.now()) + "; ";
      });

  chain.start();
  schedule.at(250, [&] { chain.notice(SimMoment::kCommit, 1); });
  schedule.run_until(1000);

  CPPUNIT_ASSERT_EQUAL(std::string("nudge at 100; nudge at 200; cut at 250; "),
                       struck);
}

// An echo has the node's last messages in their order, whatever their kinds.
TEST(an_echo_repeats_the_last_messages_in_order) {
  OldMessages old;
  std::vector<Transit> delivered;
  for (const Message& message : std::vector<Message>{
           AppendEntries{}, AppendEntriesResult{}, AppendEntries{}}) {
    Letter letter;
    letter.to = 1;
    letter.message = message;
    delivered.push_back({.letter = std::make_shared<const Letter>(letter)});
    old.note_delivery(delivered.back());
  }

  const std::vector<Transit> echo = old.draw_echo(1, /*seed=*/1);

  CPPUNIT_ASSERT_EQUAL(std::size_t{2}, echo.size());
  CPPUNIT_ASSERT(echo[0].letter == delivered[1].letter);
  CPPUNIT_ASSERT(echo[1].letter == delivered[2].letter);
}

void expect_clean(std::initializer_list<std::uint64_t> seeds) {
  for (const std::uint64_t seed : seeds) {
    const SeedsReport report = run_seeds({.seed = seed}, 1);
    if (report.failure) CPPUNIT_FAIL(receipt(*report.failure));
  }
}

// The leader of each of these runs was paused. It takes commands, and steps
// down in a tick of the same iteration: the specification's leader takes them,
// too.
TEST(paused_leader_takes_commands_and_steps_down) {
  expect_clean({5490, 5497, 6402});
}

// A copy of a first leader that has failed must stop. And a copy gets the
// result of a request of the server itself.
TEST(no_copy_of_a_server_goes_on) {
  expect_clean({74880, 95250});
}

// A disk has C_old,new, and C_new has no majority without this server (§6).
TEST(no_server_dies_for_good_that_a_stored_change_needs) {
  expect_clean({52123});
}

// Only one server can win, and it needs the votes of three failed first
// leaders, who stand again and again.
TEST(server_stands_in_the_term_of_those_that_it_ignores) {
  expect_clean({69693});
}

// A late copy of a write is rejected, after its client's next one was applied.
TEST(rejection_of_a_stale_serial_is_no_acknowledgement_8) {
  expect_clean({83266866});
}

// Some of these runs begin with old logs, and no write reaches their leader.
TEST(old_entries_may_stay_uncommitted_if_nobody_writes_5_4_2) {
  const SeedsReport report = run_seeds({.seed = 1, .clients = 0}, 40);

  if (report.failure) CPPUNIT_FAIL(receipt(*report.failure));
}

// Not where things are in memory, nor what the environment holds, nor whether
// somebody looks.
TEST(another_process_gives_the_same_trace) {
  const SimReport here = Sim({.seed = 3}).run();
  char hash[32];
  std::snprintf(hash,
                sizeof hash,
                "trace %016llx\n",
                static_cast<unsigned long long>(here.trace_hash));

  const Finished there =
      run_to_end({RAFT_STAGE "/sim", "--seed", "3", "--trace"});

  CPPUNIT_ASSERT(there.status == ExitStatus{});
  CPPUNIT_ASSERT(there.output.ends_with(hash));
}

}  // namespace raft::sim_test
