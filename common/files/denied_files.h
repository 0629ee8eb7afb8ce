// Checks the permissions of a directory before a program begins to read it.
#pragma once

#include <string>

namespace raft {

// Returns why this process may not read the directory or one of its files, or
// "" if it may.
std::string denied_in(const std::string& directory);

}  // namespace raft
