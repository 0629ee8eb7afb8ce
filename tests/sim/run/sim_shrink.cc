#include <algorithm>
#include <utility>

#include "tests/sim/run/sim_seeds.h"

namespace raft {
namespace {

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
  Shrinker(Failure failure, Deadline deadline)
      : failure_(std::move(failure)), deadline_(deadline) {}

  // One removal may make another possible, so it goes on until none is.
  Failure run() {
    SimOptions before;
    do {
      before = failure_.options;
      drop_faults();
      drop_clients();
      drop_nodes(plan().nodes);
      shorten(plan().faults_end / 1000);
      drop_events(event_numbers());
    } while (failure_.options != before);
    return std::move(failure_);
  }

 private:
  FaultPlan plan() const {
    return draw_fault_plan(for_this_stage(failure_.options));
  }

  std::vector<std::uint64_t> event_numbers() const {
    const SimOptions options = for_this_stage(failure_.options);
    const FaultPlan fault_plan = draw_fault_plan(options);
    std::vector<std::uint64_t> numbers;
    for (const FaultEvent& event : draw_plan(options, fault_plan)) {
      numbers.push_back(event.number);
    }
    for (const auto& chain : draw_aimed_plan(options, fault_plan)) {
      for (const AimedFault& fault : chain) {
        if (fault.action != AimedFault::Action::kNothing) {
          numbers.push_back(fault.number);
        }
      }
    }
    return numbers;
  }

  void drop_clients() {
    const std::uint64_t clients = draw_fault_plan(failure_.options).clients;
    for (std::uint64_t fewer = 0; fewer < clients; ++fewer) {
      SimOptions less = failure_.options;
      less.clients = fewer;
      if (attempt(less)) return;
    }
  }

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
    if (Clock::now() >= deadline_) return false;
    const auto found = run_seeds(less, 1).failure;
    const bool is_same =
        found && name_of(found->violation) == name_of(failure_.violation);
    if (is_same) failure_ = *found;
    return is_same;
  }

  Failure failure_;
  const Deadline deadline_;
};

}  // namespace

Failure shrink(Failure failure, Deadline deadline) {
  // Each attempt would take as long as a run may.
  if (failure.violation.property == kEndless) return failure;
  return Shrinker(std::move(failure), deadline).run();
}

}  // namespace raft
