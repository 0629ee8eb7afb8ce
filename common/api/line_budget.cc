#include "common/api/line_budget.h"

#include <memory>
#include <utility>

#include "common/api/api_json.h"

namespace raft {
namespace {

// JSON has six bytes for a control character.
constexpr std::size_t kResponseBytesMax = 6 * kValueBytesMax;

// Returns the key of a valid request. Parsing each line twice would be slow, so
// this only searches the usual line, which has no escape and only one string
// "key": the field's name. Any other line is parsed.
std::string key_of(std::string_view line) {
  constexpr std::string_view kName = "\"key\"";
  const std::size_t name = line.find(kName);
  if (line.find('\\') != line.npos || name != line.rfind(kName)) {
    const auto request = JsonObject::parse(line);
    return request ? key_in(*request).value_or("") : "";
  }
  if (name == line.npos) return "";
  const std::string_view rest =
      line.substr(line.find('"', name + kName.size()) + 1, kKeyBytesMax);
  return std::string(rest.substr(0, rest.find('"')));
}

}  // namespace

LineServerOptions within_budget(LineServerOptions options,
                                ValueBytes value_bytes) {
  const auto large = std::make_shared<LargeValues>(std::move(value_bytes));
  options.response_bytes = [large](std::string_view line) {
    const bool is_large =
        response_bytes_of(line) > 0 && large->may_be_large(key_of(line));
    return is_large ? kResponseBytesMax : 0;
  };
  options.handler = [large,
                     answer = std::move(options.handler),
                     budget = options.budget,
                     no_memory =
                         options.overloaded_answer](std::string_view line) {
    const auto write = has_longer_string(line, kSmallBytesMax)
                           ? large->announce(key_of(line))
                           : nullptr;
    std::string response = answer(line);
    // Only a get and a conflict are large, and they have changed nothing.
    const bool is_large = response.size() > MemoryBudget::kOwnBytes;
    if (!is_large || !budget->is_overdrawn()) return response;
    ++memory_shortages.refusals;
    return std::string(no_memory);
  };
  return options;
}

}  // namespace raft
