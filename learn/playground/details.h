// The details of the playground's commands, which "help COMMAND" prints below
// the command's forms. The terminal and the web site both show them, and the
// manual does not repeat them.
#pragma once

#include <string>

#include "learn/playground/language.h"

namespace raft::playground {

// Returns what holds for the command in this stage, with a line for each
// paragraph. REQUIRES: usages_in(stage) has the command.
std::string details_of(Verb verb, int stage);

}  // namespace raft::playground
