#include "operations/machine/response_limits.h"

#include <cstddef>

#include "common/json.h"
#include "operations/machine/excerpt.h"

namespace raft {
namespace {

// The client library reads an HTTP body of at most 32 MiB.
constexpr std::size_t kJsonBytesMax = std::size_t{30} << 20;

// JSON's longest escape for a byte has this size.
constexpr std::size_t kEscapeBytesMax = 6;

bool is_too_long(std::string_view response) {
  if (response.size() < kJsonBytesMax / kEscapeBytesMax) return false;
  return response.size() > kJsonBytesMax ||
         JsonWriter().add("", response).text().size() > kJsonBytesMax;
}

}  // namespace

std::optional<std::string> why_undeliverable(std::string_view response) {
  if (const auto at = first_bad_utf8(response)) {
    return "the program's response " + excerpt(response) +
           " is not UTF-8 at byte " + std::to_string(*at);
  }
  if (is_too_long(response)) {
    return "the program's response is too long: it has " +
           std::to_string(response.size()) +
           " bytes, and may have 30 MiB with JSON's escapes";
  }
  return std::nullopt;
}

}  // namespace raft
