// Suggests a playground command for a word that is no command ("Did you mean").
#pragma once

#include <string>
#include <vector>

namespace raft::playground {

// Returns the command for which `word` is a known synonym, or else the element
// of `commands` that differs from `word` by one typo. Returns "" if there is
// none.
std::string guess(std::string word, const std::vector<std::string>& commands);

}  // namespace raft::playground
