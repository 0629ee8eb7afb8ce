// What the laboratory shows: each experiment is a schedule, run first on a core
// that lacks one rule of §6, and then on a core that has it.
#pragma once

#include <string>
#include <vector>

#include "learn/lab/schedules.h"

namespace raft {

// The core that a run uses.
struct Core {
  std::string mutant =
      {};  // of tests/sim/mutants/mutants.bzl; empty: this stage's core
  std::string difference = {};  // what it does, for the reader
};

struct Experiment {
  std::string name = {};
  std::string summary = {};
  std::string setting = {};
  std::vector<Core> cores = {};  // the one with the cure comes last
  Verdict (*run)() = nullptr;  // on the core of this program
  std::string explanation = {};
  std::string exercise = {};
};

// In the order in which they are best read.
const std::vector<Experiment>& experiments();

// Null if there is none of that name.
const Experiment* find_experiment(const std::string& name);

}  // namespace raft
