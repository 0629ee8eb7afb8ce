// The simulator's command line.
#pragma once

#include <cstdint>
#include <string>

#include "tests/sim/parts/sim_options.h"

namespace raft {

struct SimArguments {
  SimOptions run = {};
  std::uint64_t seeds = 0;  // 0: no limit, because `seconds` ends the search
  std::uint64_t seconds = 0;  // 0: no limit
  bool names_faults = false;  // whether --faults was given
  bool is_traced = false;
  std::string trace_file = {};
  bool shrinks = true;
  std::uint64_t shrink_seconds = 0;  // 0: no limit
  bool wants_help = false;
  std::string error = {};  // why the arguments are invalid, or empty
};

SimArguments parse_sim_arguments(int argc, char** argv);

void print_sim_usage();

}  // namespace raft
