// A short form of a long JSON object, for somebody who only looks at it.
//
// It is valid JSON with the same fields, but long strings end early, with "…".
// If it is still too long, the first array of objects that has no more room
// ends early, the fields after it are missing, and "is_cut":true is the last
// one.
//
// Pure; any thread may call.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace raft {

inline constexpr std::size_t kExcerptBytesMax = 4096;  // longer JSON is cut
inline constexpr std::size_t kExcerptStringBytesMax = 200;

// The short form of `json`, which is returned as it is up to kExcerptBytesMax.
// Without objects in an array the result may be longer than that.
// REQUIRES: `json` is a valid object, without white space.
std::string json_excerpt(std::string_view json);

}  // namespace raft
