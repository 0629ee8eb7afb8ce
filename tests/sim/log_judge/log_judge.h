// Judges the log output of simulated servers. Each server gets the real
// DecisionRecorder and DecisionLog, at the levels debug and information, and
// their sentences are compared with the LogTruth:
//
//   * A sentence is false unless the node has made that decision in the same
//     iteration, and the reason held at that moment. So is one without a
//     reason.
//   * At the level debug, each decision must have its sentence.
//   * At the level information, only the omissions of decision_log.h may occur.
//
// Only one thread of a process may use this.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "common/decisions/decision_log.h"
#include "tests/sim/parts/sim_options.h"

namespace raft {

struct LogVerdict {
  // How often each form of sentence was true: its numbers are replaced by #.
  std::map<std::string, std::uint64_t> true_forms = {};
  std::vector<std::string> faults = {};  // each begins with its seed
};

// Changes the lines of one iteration before they are judged, to test the judge.
using LogForger = std::function<void(std::vector<DecisionLog::Line>& lines,
                                     bool is_debugging)>;

// Runs `seeds` seeds, from that of `options` on, in this process. Stops after
// the first one with a fault, which may also be a Violation.
LogVerdict judge_logs(SimOptions options,
                      std::uint64_t seeds,
                      const LogForger& forger = {});

}  // namespace raft
