// Explores a change of the members within larger limits than explore_test.cc:
//
//   explorer [--direct]
//
// With --direct it plants a bug: the leader goes over to the new members at
// once, and not by joint consensus (Fig. 10). Ends with status 1, and the
// shortest story that leads there, if a property of Figure 3 is violated.
#include <cstdio>
#include <string_view>

#include "common/program/output.h"
#include "tests/sim/explore/explore.h"

int main(int argc, char** argv) {
  const bool is_direct = argc == 2 && argv[1] == std::string_view("--direct");
  if (argc > 1 && !is_direct) {
    std::fputs("usage: explorer [--direct]\n", stderr);
    return 2;
  }
  const raft::Exploration found =
      raft::explore({.switches_directly = is_direct});
  std::printf("%llu states%s, of %llu servers, in %llu steps of the core\n",
              static_cast<unsigned long long>(found.states),
              found.is_complete ? ", which are all" : "",
              static_cast<unsigned long long>(found.servers),
              static_cast<unsigned long long>(found.steps));
  for (const std::string& line : found.story) std::puts(line.c_str());
  if (found.violation.empty()) return raft::end_output(0);
  std::printf("This violates %s\n", found.violation.c_str());
  return raft::end_output(1);
}
