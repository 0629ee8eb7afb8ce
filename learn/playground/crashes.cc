// Lets a simulated node crash, as a learner's faulty function may make it do:
// see crashes.h.
#include "learn/playground/crashes.h"

#include <string_view>

namespace raft::playground {

std::optional<std::string> Steps::take() {
  const auto crash = crashes_.find(++last_);
  if (crash != crashes_.end()) return crash->second;
  watcher_(last_);
  return std::nullopt;
}

std::string crash_after(const std::string& last_line) {
  std::string_view text = last_line;
  // The standard library's messages, and those of CHECK(), begin with a long
  // path. Keep only the file's name.
  const std::string_view first_word = text.substr(0, text.find(' '));
  const std::size_t slash = first_word.rfind('/');
  if (slash != first_word.npos) text.remove_prefix(slash + 1);
  for (const std::string_view start : {"error: ", "  what():  "}) {
    if (text.starts_with(start)) text.remove_prefix(start.size());
  }
  return text.empty() ? "crashes." : "crashes: " + std::string(text);
}

}  // namespace raft::playground
