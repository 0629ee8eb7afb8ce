#include "learn/hunts/calls.h"

#include <deque>
#include <iterator>
#include <set>

namespace raft::hunt::calls {
namespace {

constexpr std::size_t kCallsShownMax = 12;
constexpr std::size_t kValueShownMax = 24;
constexpr std::size_t kValuesMax = 64;

std::set<std::optional<std::string>>& lies() {
  static std::set<std::optional<std::string>> values = {std::nullopt, "", "?"};
  return values;
}

}  // namespace

void note(const std::string& text) {
  static std::deque<std::string> last;
  last.push_back(text);
  if (last.size() > kCallsShownMax) last.pop_front();
  picture() = [] {
    std::string lines = "The test's last calls:\n";
    for (const std::string& call : last) lines += "  " + call + "\n";
    return lines;
  };
}

std::string literal(const std::optional<std::string>& value) {
  if (!value) return "std::nullopt";
  const bool is_long = value->size() > kValueShownMax;
  return '"' + value->substr(0, kValueShownMax) + (is_long ? "...\"" : "\"");
}

void add_value(const std::string& value) {
  if (lies().size() < kValuesMax) lies().insert(value);
}

// Every second one is the truth, so that a test gets past its conditions.
std::optional<std::string> observed(const std::optional<std::string>& truth,
                                    Moment moment,
                                    const std::string& key) {
  std::optional<Random> liar = liar_for(moment, std::hash<std::string>()(key));
  if (!liar || liar->below(2) == 0) return truth;
  const auto skipped = static_cast<std::ptrdiff_t>(liar->below(lies().size()));
  return *std::next(lies().begin(), skipped);
}

}  // namespace raft::hunt::calls
