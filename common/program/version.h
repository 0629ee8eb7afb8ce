// Reports this program's release and commit, for --version and for operators.
#pragma once

#include <string>

namespace raft {

// Prints `stage` on stdout, for scripts, and on stderr, for people, the release
// and the commit that the program was built from.
void print_version(const std::string& stage);

// Returns the release and, if it is known, the abbreviated commit:
// "0.9.0+964c94b".
std::string short_version();

}  // namespace raft
