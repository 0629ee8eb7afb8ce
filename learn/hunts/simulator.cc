// Runs the course's simulator with a learner's invariants in place of its own.
// As with mutants, the linker finds the functions here first.
#include <cstdio>
#include <cstdlib>
#include <map>
#include <sys/mman.h>
#include <vector>

#include "learn/hunts/observer.h"
#include "tests/sim/sim.h"
#include "tests/support/death.h"

namespace raft::hunt {

void check(const NodeState& node);  // the learner's

namespace {

constexpr std::size_t kMixedRuns = 40;
constexpr std::size_t kPartitionRuns = 10;
constexpr std::uint64_t kIdleStepsACheck = 11;

// Shared with the process of a run: true if that has ended within check().
bool& is_checking = *static_cast<bool*>(mmap(
    nullptr, 1, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));

NodeId cluster_size = 0;
std::map<NodeId, NodeState> last_seen;

// A node that does not change is checked now and then: the others move on, and
// an invariant may compare it with them.
void check_step_of(const SimServer& server) {
  static std::uint64_t idle_steps = 0;
  NodeState state = state_of(server.id(), server.node(), cluster_size);
  NodeState& last = last_seen[server.id()];
  if (state == last && ++idle_steps % kIdleStepsACheck != 0) return;
  last = state;
  is_checking = true;
  check(observed(std::move(state), new_moment()));
  is_checking = false;
}

void simulate(const SimOptions& options) {
  picture() = [] {
    std::string text;
    for (const auto& [id, state] : last_seen) text += describe(state);
    return text;
  };
  Sim sim(options);
  cluster_size = sim.fault_plan().nodes;
  sim.run();
}

// Among all other faults, a deposed leader is rare. So the last runs have only
// partitions, and long ones.
std::vector<SimOptions> runs_from(std::uint64_t seed) {
  std::vector<SimOptions> runs;
  while (runs.size() < kMixedRuns) runs.push_back({.seed = seed++});
  while (runs.size() < kMixedRuns + kPartitionRuns) {
    const SimOptions run{.seed = seed++,
                         .nodes = 3,
                         .chaos_ms = 6'000,
                         .without = all_but({Fault::kCuts})};
    if (draw_fault_plan(run).cut_interval > 25 * kSimTick) runs.push_back(run);
  }
  return runs;
}

}  // namespace

// A CHECK of a broken core may end a run. That is no find: the next one begins.
TEST(your_invariants) {
  // verdicts_test.py shows by this that no seed is needed for its luck.
  const char* first = std::getenv("HUNT_FIRST_SEED");
  std::vector<SimOptions> runs = runs_from(first ? std::stoull(first) : 1);
  if (trial_mode == TrialMode::kLie) runs.resize(1);
  for (const SimOptions& options : runs) {
    is_checking = false;
    death_message([&] { simulate(options); });
    if (!is_checking) continue;
    std::printf("Seed %s. To see its events: bazel run //" RAFT_STAGE
                ":sim -- --trace %s\n",
                std::to_string(options.seed).c_str(),
                text_of(options).c_str());
    simulate(options);  // the same seed, so the same end
  }
}

}  // namespace raft::hunt

namespace raft {

void Invariants::check_step(SimServer& server) {
  if (server.is_running()) hunt::check_step_of(server);
}

void Invariants::check_message(const SimServer&, const Letter&) {}
void SimClients::check_write(const ClientAnswer&) {}
void SimClients::check_read(const Client&, const ClientAnswer&) {}
void Sim::check_end() const {}

Microseconds Sim::time_to_agree() const {
  return 0;
}

std::shared_ptr<NodeWatcher> specification_of(const std::vector<SimServer>&) {
  return nullptr;
}

}  // namespace raft
