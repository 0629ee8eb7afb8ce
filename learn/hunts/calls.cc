// Records the last calls of a learner's test, and makes up wrong results: see
// calls.h.
#include "learn/hunts/calls.h"

#include <deque>
#include <iterator>
#include <set>

namespace raft::hunt::calls {
namespace {

constexpr std::size_t kCallsShownMax = 12;
constexpr std::size_t kValueShownMax = 24;
constexpr std::size_t kValuesMax = 64;

// Returns the values from which the "lie" mode picks a result.
std::set<std::optional<std::string>>& wrong_values() {
  static std::set<std::optional<std::string>> values = {std::nullopt, "", "?"};
  return values;
}

}  // namespace

void note(const std::string& text) {
  static std::deque<std::string> recent_calls;
  recent_calls.push_back(text);
  if (recent_calls.size() > kCallsShownMax) recent_calls.pop_front();
  picture() = [] {
    std::string lines = "The test's last calls:\n";
    for (const std::string& call : recent_calls) lines += "  " + call + "\n";
    return lines;
  };
}

std::string literal(const std::optional<std::string>& value) {
  if (!value) return "std::nullopt";
  const bool is_long = value->size() > kValueShownMax;
  return '"' + value->substr(0, kValueShownMax) + (is_long ? "...\"" : "\"");
}

void add_value(const std::string& value) {
  if (wrong_values().size() < kValuesMax) wrong_values().insert(value);
}

// Even in the "lie" mode, half of the results are true, so that a test gets
// past its `if` conditions and reaches its assertions.
std::optional<std::string> observed(const std::optional<std::string>& truth,
                                    Moment moment,
                                    const std::string& key) {
  std::optional<Random> liar = liar_for(moment, std::hash<std::string>()(key));
  if (!liar || liar->below(2) == 0) return truth;
  const auto skipped =
      static_cast<std::ptrdiff_t>(liar->below(wrong_values().size()));
  return *std::next(wrong_values().begin(), skipped);
}

}  // namespace raft::hunt::calls
