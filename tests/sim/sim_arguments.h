// The simulator's command line.
#pragma once

#include <cstdint>
#include <string>

#include "tests/sim/sim_options.h"

namespace raft {

struct SimArguments {
  SimOptions run = {};
  std::uint64_t seeds = 0;  // 0: no limit, for it searches for a time
  std::uint64_t seconds = 0;  // 0: no limit
  bool names_faults = false;  // by --faults
  bool is_traced = false;
  std::string trace_file = {};
  bool shrinks = true;
  std::uint64_t shrink_seconds = 0;  // 0: no limit
  bool wants_help = false;
  std::string error = {};  // why they make no sense
};

SimArguments parse_sim_arguments(int argc, char** argv);

void print_sim_usage();

}  // namespace raft
