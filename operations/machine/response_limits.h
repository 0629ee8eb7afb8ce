// Decides whether a response of the user's program can reach its client, which
// gets it as a JSON string. Any thread may call.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace raft {

// Returns why no client can get `response`, as part of a line, or nothing if
// one can.
std::optional<std::string> why_undeliverable(std::string_view response);

}  // namespace raft
