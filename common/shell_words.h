// Quotes commands so that a person can paste them into a shell. No I/O.
#pragma once

#include <string>
#include <vector>

namespace raft {

// Returns `command` as a line for a POSIX shell. Strips the program's
// directory, and quotes each word that needs it.
std::string in_shell(const std::vector<std::string>& command);

// Returns `word`, in single quotes if a shell needs them.
std::string quoted(const std::string& word);

}  // namespace raft
