#include "tests/sim/story/counterexample.h"

#include <algorithm>
#include <cstdlib>
#include <new>
#include <sys/mman.h>

#include "common/check.h"
#include "tests/sim/story/causes.h"
#include "tests/sim/story/log_table.h"
#include "tests/sim/story/narrator.h"
#include "tests/sim/story/paragraph.h"
#include "tests/sim/story/stuck_change.h"
#include "tests/sim/story/stuck_links.h"
#include "tests/support/death.h"

namespace raft {
namespace {

// The verdict and the command come on top, so a page has about 40 lines.
constexpr std::ptrdiff_t kStoryLines = 34;

// Recording makes a run slower. So a replay gets more CPU time than the run had
// in the search, and reaches the same end.
constexpr std::uint64_t kReplayTimeFactor = 4;

// The memory that this process shares with the child that replays the run.
struct Replay {
  std::uint64_t checkpoints = 0;  // that the child has passed: see RunRecord
  char story[65'536] = {};  // empty if the child has died before it told one
};

std::string setting_of(const Sim& sim, const Story& story) {
  const FaultPlan& plan = sim.fault_plan();
  std::string text = "The cluster has " + std::to_string(plan.nodes) +
                     (plan.nodes == 1 ? " node." : " nodes.");
  if (plan.newcomers > 0) {
    std::set<NodeId> founders;
    for (NodeId id = 1; id <= plan.nodes - plan.newcomers; ++id)
      founders.insert(id);
    text += " The first configuration has only " + node_names(founders) + ".";
  }
  if (plan.old_terms > 0) {
    text += " The simulator has invented the first logs, up to " +
            term_name(plan.old_terms) +
            ", and perhaps no real run leads to them.";
  }
  if (plan.guest_interval > 0) text += " Guests are clients that come and go.";
  if (plan.sessions_max) {
    text += " The session table has room for " +
            std::to_string(*plan.sessions_max) + ".";
  }
  if (story.is_about_read && plan.drift > 0) {
    text += " The clocks run at different speeds.";
  }
  const bool has_restart =
      std::ranges::any_of(story.steps, [](const auto& step) {
        return step.second.event->kind == RunEvent::kStart;
      });
  if (has_restart && plan.has_power_loss)
    text += " A crash may lose what is not synced.";
  return text + " 5@2 stands for entry 5 of term 2.";
}

std::string text_of_story(const Sim& sim,
                          const RunRecord& record,
                          const Violation& violation) {
  const Story story = find_causes(record, violation);
  const std::string beginning = paragraph(setting_of(sim, story)) + "\n";
  std::string end = "\n";
  const auto states = record.states_at(story.end);
  if (violation.lacks_progress())
    end += stuck_links(record) + stuck_change(states) + "\n";
  end += log_table(states, story.focus);
  const auto lines = kStoryLines - std::ranges::count(beginning + end, '\n');
  return beginning + narrate(story, lines) + end;
}

// Runs in the child. It tells the story when the run throws a Violation, or at
// `last_checkpoint`, and exits.
void replay_run(const Failure& failure,
                std::uint64_t last_checkpoint,
                Replay& replay) {
  Sim sim(failure.options);
  const auto tell = [&](const RunRecord& record, const Violation& violation) {
    limit_time_of_run(failure.options);
    text_of_story(sim, record, violation)
        .copy(replay.story, sizeof replay.story - 1);
    std::_Exit(0);
  };
  replay.checkpoints = 0;
  RunRecord record(sim, [&](const RunRecord& so_far) {
    if (++replay.checkpoints == last_checkpoint)
      tell(so_far, failure.violation);
  });
  sim.let_watch(record);
  try {
    run_and_judge(sim);
  } catch (const Violation& violation) {
    tell(record, violation);
  }
}

std::string story_of(const Failure& failure) {
  void* shared = ::mmap(nullptr,
                        sizeof(Replay),
                        PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS,
                        -1,
                        0);
  CHECK(shared != MAP_FAILED);
  Replay& replay = *new (shared) Replay;
  std::fflush(nullptr);  // or the child may print it again
  const std::string& property = failure.violation.property;
  death_message([&] {
    // An endless run would only use up the longer time, too.
    limit_time_of_run(failure.options,
                      property == kEndless ? 1 : kReplayTimeFactor);
    replay_run(failure, UINT64_MAX, replay);
  });
  // A failed CHECK or the limit has ended the child. The next one stops just
  // before that.
  const bool has_died = property == kCheckFailed || property == kEndless;
  if (has_died && replay.checkpoints > 0) {
    death_message([&] {
      limit_time_of_run(failure.options, kReplayTimeFactor);
      replay_run(failure, replay.checkpoints, replay);
    });
  }
  std::string story = replay.story;
  ::munmap(shared, sizeof(Replay));
  return story.empty() ? "The story of this run could not be told.\n" : story;
}

std::string meaning_of(const Violation& violation) {
  if (const auto* guarantee = guarantees::find(violation.property)) {
    return "The guarantee: " + std::string(guarantee->meaning);
  }
  if (violation.property == kEndless) return "A real node would hang.";
  if (violation.property == kLessAvailable) {
    return "Raft serves its clients as long as a majority runs (§2). Do you "
           "pay this price on purpose?";
  }
  return "No guarantee was violated up to then, and the assertion may hold "
         "only for the course's design. If your change makes it wrong, correct "
         "it, and search again.";
}

}  // namespace

std::string counterexample(const Failure& failure) {
  const Violation& violation = failure.violation;
  return paragraph(verdict_of(failure.options.seed, violation) + ": " +
                   violation.detail + ".") +
         paragraph(meaning_of(violation)) + "\n" + story_of(failure) +
         "\nReplay it, and add --trace to see every message:\n"
         "  bazel run //" RAFT_STAGE ":sim -- --no-shrink " +
         text_of(failure.options) + "\n";
}

}  // namespace raft
