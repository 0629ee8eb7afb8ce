// Judges the log output of simulated servers. Each server gets the real
// DecisionRecorder and DecisionLog, at the levels debug and information, and
// their sentences are compared with the LogTruth:
//
//   * A sentence is false unless the node has made that decision in the same
//     iteration, and the reason held at that moment. So is one without a
//     reason, unless log_truth.h has an Exemption for it.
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
#include "replica/replica.h"
#include "tests/sim/parts/sim_options.h"

namespace raft {

struct LogVerdict {
  // How often each form of sentence was true: its numbers are replaced by #.
  std::map<std::string, std::uint64_t> true_forms = {};
  std::vector<std::string> faults = {};
};

// Changes the lines of one iteration before they are judged, to test the judge.
using LogForger = std::function<void(std::vector<DecisionLog::Line>& lines,
                                     bool is_debugging)>;

// Runs `seeds` seeds, from that of `options` on, in this process. Stops after
// the first one with a fault, which may also be a Violation. Each fault begins
// with its seed.
LogVerdict judge_logs(SimOptions options,
                      std::uint64_t seeds,
                      const LogForger& forger = {});

// Judges what one replica logs about the inputs that `drive` gives it.
// REQUIRES: the replica has had no input yet, and gets none afterwards.
LogVerdict judge_replica(Replica& replica,
                         const std::function<void()>& drive,
                         const LogForger& forger = {});

}  // namespace raft
