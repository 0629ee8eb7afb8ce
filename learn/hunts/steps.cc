// The course's test for hunt 8. It generates random steps until they violate a
// safety property of Raft, and checks the result of the learner's shrink() on
// them.
#include "learn/hunts/steps.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <string>

#include "learn/hunts/observer.h"
#include "tests/sim/parts/sim_random.h"

namespace raft::hunt {
namespace {

constexpr NodeId kSize = 3;
constexpr std::size_t kStepsPerSeed = 40;
constexpr std::size_t kFailingSeeds = 8;  // how many are given to shrink()

// Checks Election Safety and Leader Completeness (Fig. 3) during one run.
class SafetyChecker {
 public:
  // Returns a description of the node's violation; empty if there is none.
  std::string check(const NodeState& node) {
    if (node.role != Role::kLeader) return "";
    const Term now = node.current_term;
    const NodeId first = leaders_.emplace(now, node.id).first->second;
    if (first != node.id) {
      return "Election Safety: S" + std::to_string(first) + " has led term " +
             std::to_string(now) + ", and S" + std::to_string(node.id) +
             " leads it now";
    }
    for (const auto& [term, log] : applied_) {
      if (term >= now) break;
      if (std::ranges::mismatch(log, node.log).in1 == log.end()) continue;
      return "Leader Completeness: S" + std::to_string(leaders_[term]) +
             " has applied " + text_of(log) + ", and S" +
             std::to_string(node.id) + " leads with " + text_of(node.log);
    }
    applied_[now] = node.applied;
    return "";
  }

 private:
  std::map<Term, NodeId> leaders_;
  std::map<Term, Log> applied_;  // by the leader of each term
};

// Performs the step. Returns the call as C++ source, such as "restart(2)".
std::string take_step(Cluster& cluster, const Step& step) {
  const std::string node = std::to_string(step.node);
  const std::string other = std::to_string(step.other);
  switch (step.kind) {
    case Step::Kind::kTimeOut:
      cluster.time_out(step.node);
      return "time_out(" + node + ")";
    case Step::Kind::kCall:
      cluster.call(step.node, step.other);
      return "call(" + node + ", " + other + ")";
    case Step::Kind::kCampaign:
      cluster.campaign(step.node, {step.other});
      return "campaign(" + node + ", {" + other + "})";
    case Step::Kind::kReplicate: {
      // The last entry is held back. So a majority can get an old entry without
      // the new leader's no-op, as in Figure 8.
      const Index last = cluster.state(step.node).log.size() - 1;
      cluster.replicate(step.node, step.other, last);
      return "replicate(" + node + ", " + other + ", " + std::to_string(last) +
             ")";
    }
    default:
      cluster.restart(step.node);
      return "restart(" + node + ")";
  }
}

// Plays the steps up to the first violation, and returns them as the C++ body
// of a test. Returns an empty string if there is no violation.
std::string scenario_of(const Steps& steps) {
  Cluster cluster(kSize);
  SafetyChecker safety;
  std::string text = "Cluster cluster(3);\n";
  for (const Step& step : steps) {
    text += "cluster." + take_step(cluster, step) + ";\n";
    for (NodeId id = 1; id <= kSize; ++id) {
      const std::string violation = safety.check(cluster.state(id));
      if (!violation.empty()) return text + "// " + violation + ".\n";
    }
  }
  return "";
}

// Returns the random steps of a seed. Each seed uses only some kinds of steps,
// as the course's simulator does with its faults.
Steps steps_of(std::uint64_t seed) {
  using enum Step::Kind;
  Random random({seed});
  const std::array<std::vector<Step::Kind>, 2> mixes{
      {{kTimeOut, kCall, kCall, kReplicate, kReplicate, kRestart},
       {kCampaign, kCampaign, kReplicate, kReplicate, kRestart}}};
  const std::vector<Step::Kind>& kinds = mixes[random.below(mixes.size())];
  Steps steps(kStepsPerSeed);
  for (Step& step : steps) {
    step.kind = kinds[random.below(kinds.size())];
    step.node = 1 + random.below(kSize);
    step.other = 1 + (step.node + random.below(kSize - 1)) % kSize;
  }
  return steps;
}

bool is_subsequence(const Steps& part, const Steps& whole) {
  auto next = part.begin();
  for (const Step& step : whole) {
    if (next != part.end() && *next == step) ++next;
  }
  return next == part.end();
}

// Returns the result of the learner's shrink(). Ends the test if it is wrong.
Steps checked_shrink(std::uint64_t seed) {
  const Steps steps = steps_of(seed);
  const Steps shrunk = shrink(steps);
  const std::string result = "Of the " + std::to_string(steps.size()) +
                             " steps of seed " + std::to_string(seed) +
                             ", shrink() returns " +
                             std::to_string(shrunk.size());
  if (!is_subsequence(shrunk, steps)) {
    end_test(result + ",\nbut it may only leave steps out.");
  }
  if (!fails(shrunk)) end_test(result + ",\nand these do not fail.");
  for (std::size_t i = 0; i < shrunk.size(); ++i) {
    Steps fewer = shrunk;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    if (!fails(fewer)) continue;
    end_test(result + ".\nThey still fail without the one at index " +
             std::to_string(i) + ".");
  }
  return shrunk;
}

}  // namespace

bool fails(const Steps& steps) {
  return !scenario_of(steps).empty();
}

}  // namespace raft::hunt

namespace raft::exam {

// REQUIRES: the Raft code under test has a bug, or else no seed ever fails.
TEST(your_shrink) {
  using namespace hunt;
  // verdicts_test.py sets this variable to check that the hunt does not depend
  // on a lucky seed.
  const char* first = std::getenv("HUNT_FIRST_SEED");
  std::map<std::uint64_t, Steps> shrunk;  // by seed
  for (std::uint64_t seed = first ? std::stoull(first) : 1;
       shrunk.size() < kFailingSeeds;
       ++seed) {
    if (fails(steps_of(seed))) shrunk[seed] = checked_shrink(seed);
  }
  const auto& [seed, steps] = *std::ranges::min_element(
      shrunk, {}, [](const auto& result) { return result.second.size(); });
  std::printf("// Seed %s, shrunk from %zu steps to %zu.\n%s",
              std::to_string(seed).c_str(),
              kStepsPerSeed,
              steps.size(),
              scenario_of(steps).c_str());
}

}  // namespace raft::exam
