// Returns 32 random hexadecimal digits, which are unguessable and practically
// unique.
#pragma once

#include <random>
#include <string>

namespace raft {

inline std::string random_token() {
  std::random_device random;
  std::string token;
  while (token.size() < 32) token += "0123456789abcdef"[random() % 16];
  return token;
}

}  // namespace raft
