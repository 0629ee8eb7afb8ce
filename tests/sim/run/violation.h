// How a simulated run fails, and the words for it.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "common/node_id.h"
#include "tests/sim/parts/client_history.h"
#include "tests/sim/parts/sim_words.h"
#include "tests/sim/run/guarantees.h"

namespace raft {

// The values of Violation::property for a run whose process dies, or is
// stopped.
inline constexpr const char* kCheckFailed = "an assertion of the code";
inline constexpr const char* kEndless = "the end of a run";

// The Violation::property of a run that needs more nodes than a majority. A
// variant may pay that price on purpose, so this is no guarantee.
inline constexpr const char* kLessAvailable = "less available than Raft";

// What a violation is about. 0 stands for nothing.
struct ViolationSubject {
  NodeId node = kNoNode;
  std::uint64_t index = 0;  // the index of a log entry
  std::uint64_t term = 0;  // the term of an election
  ClientHistory operations = {};  // operations that contradict each other
  std::string command = {};  // the command of a write whose response is wrong
  NodeId other_node = kNoNode;  // whose log contradicts that of `node`
  bool is_about_applying = false;  // `node` has applied the entry `index`
  std::string key = {};  // whose value is wrong in the store of `node`
};

// Thrown when a check fails.
struct Violation {
  std::string property = {};  // a guarantee's name, or a rule with its place
  std::string detail = {};
  ViolationSubject subject = {};

  bool breaks_guarantee() const {
    return guarantees::find(property) != nullptr;
  }
  bool lacks_progress() const {
    return property == guarantees::kLiveness.name || property == kLessAvailable;
  }
  bool departs_from_rule() const {
    return !breaks_guarantee() && property != kCheckFailed &&
           property != kEndless && property != kLessAvailable;
  }
};

[[noreturn]] inline void violate(const guarantees::Guarantee& guarantee,
                                 std::string detail,
                                 ViolationSubject subject = {}) {
  throw Violation{.property = std::string(guarantee.name),
                  .detail = std::move(detail),
                  .subject = std::move(subject)};
}

// Returns a line such as "seed 7 violates Log Matching (Fig. 3, §5.3)". It says
// "violates" only of a guarantee.
inline std::string verdict_of(std::uint64_t seed, const Violation& violation) {
  const std::string run = "seed " + std::to_string(seed);
  const std::string& property = violation.property;
  if (violation.breaks_guarantee()) return run + " violates " + property;
  if (property == kCheckFailed) return run + " fails " + property;
  if (property == kEndless) return run + " never reaches " + property;
  if (property == kLessAvailable)
    return run + " is safe so far, but " + property;
  return run + " departs from a rule, " + property;
}

}  // namespace raft
