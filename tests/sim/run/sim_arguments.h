// The simulator's command line.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/result.h"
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
};

// `words` lacks the program's name. An error says what is wrong with them.
Result<SimArguments> parse_sim_arguments(const std::vector<std::string>& words);

// The text of `sim --help`.
std::string sim_help();

}  // namespace raft
