#include <algorithm>
#include <cstdio>
#include <utility>

#include "tests/sim/sim_seeds.h"

namespace raft {
namespace {

constexpr int kTrialsMax = 300;

// What makes two failures the same. Of a CHECK its text counts, and not the
// numbers in it.
std::string name_of(const Violation& violation) {
  if (violation.property != kCheckFailed) return violation.property;
  std::string name = violation.detail;
  std::erase_if(name, [](char c) { return '0' <= c && c <= '9'; });
  return name;
}

class Shrinker {
 public:
  explicit Shrinker(Failure failure) : failure_(std::move(failure)) {}

  Failure run() {
    const FaultPlan fault_plan = draw_fault_plan(failure_.options);
    std::vector<std::uint64_t> events;
    for (const FaultEvent& event : draw_plan(failure_.options, fault_plan)) {
      events.push_back(event.number);
    }
    for (const AimedFault& fault :
         draw_aimed_plan(failure_.options, fault_plan)) {
      events.push_back(fault.number);
    }
    drop_faults();
    drop_nodes(fault_plan.nodes);
    shorten(fault_plan.faults_end / 1000);
    drop_events(std::move(events));
    drop_faults();
    return std::move(failure_);
  }

 private:
  void drop_faults() {
    for (std::size_t i = 0; i < kFaultNames.size(); ++i) {
      SimOptions less = failure_.options;
      if (!less.without.insert(static_cast<Fault>(i)).second) continue;
      attempt(less);
    }
  }

  void drop_nodes(std::uint64_t nodes) {
    for (std::uint64_t fewer = 2; fewer < nodes; ++fewer) {
      SimOptions less = failure_.options;
      less.nodes = fewer;
      if (attempt(less)) return;
    }
  }

  // By halves, then by smaller steps.
  void shorten(std::uint64_t chaos_ms) {
    for (std::uint64_t step = chaos_ms / 2; step >= 20; step /= 2) {
      while (chaos_ms > step) {
        SimOptions less = failure_.options;
        less.chaos_ms = chaos_ms - step;
        if (!attempt(less)) break;
        chaos_ms -= step;
      }
    }
  }

  // Takes out ever smaller runs of events.
  void drop_events(std::vector<std::uint64_t> events) {
    for (std::size_t size = events.size(); size > 0; size /= 2) {
      std::size_t start = 0;
      while (start < events.size()) {
        const std::size_t end = std::min(start + size, events.size());
        SimOptions less = failure_.options;
        less.events.emplace(events.begin(), events.end());
        for (std::size_t i = start; i < end; ++i) less.events->erase(events[i]);
        if (!attempt(less)) {
          start = end;
          continue;
        }
        events.erase(events.begin() + static_cast<std::ptrdiff_t>(start),
                     events.begin() + static_cast<std::ptrdiff_t>(end));
      }
    }
  }

  // Keeps `less` if it shows the same.
  bool attempt(const SimOptions& less) {
    if (trials_ == kTrialsMax) return false;
    if (++trials_ % 25 == 0) {
      std::printf("shrinking: %d of at most %d runs\n", trials_, kTrialsMax);
      std::fflush(stdout);
    }
    const auto found = run_seeds(less, 1).failure;
    const bool is_same =
        found && name_of(found->violation) == name_of(failure_.violation);
    if (is_same) failure_ = *found;
    return is_same;
  }

  Failure failure_;
  int trials_ = 0;
};

}  // namespace

Failure shrink(Failure failure) {
  std::printf("seed %llu shows a violation, which is made smaller now\n",
              static_cast<unsigned long long>(failure.options.seed));
  std::fflush(stdout);
  return Shrinker(std::move(failure)).run();
}

}  // namespace raft
