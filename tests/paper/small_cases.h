// Helpers for tests that compare a function with its rule on all small inputs.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/support/logs.h"

namespace raft {

// A log, given by the terms of its entries.
using Terms = std::vector<Term>;

// All logs of at most `entries_max` entries with terms from `terms`, the
// shortest first.
inline std::vector<Terms> all_logs(std::size_t entries_max,
                                   const Terms& terms) {
  std::vector<Terms> logs = {{}};
  for (std::size_t i = 0; i < logs.size(); ++i) {
    if (logs[i].size() == entries_max) continue;
    for (const Term term : terms) {
      Terms longer = logs[i];
      longer.push_back(term);
      if (std::is_sorted(longer.begin(), longer.end())) logs.push_back(longer);
    }
  }
  return logs;
}

// The last index up to which both logs have the same entries.
inline Index last_shared(const Terms& a, const Terms& b) {
  Index last = 0;
  while (last < std::min(a.size(), b.size()) && a[last] == b[last]) ++last;
  return last;
}

// True if one cluster can have both logs: after their first difference, they
// never agree again (Log Matching, Fig. 3).
inline bool has_log_matching(const Terms& a, const Terms& b) {
  for (Index i = last_shared(a, b); i < std::min(a.size(), b.size()); ++i) {
    if (a[i] == b[i]) return false;
  }
  return true;
}

// A number, or a list such as "[1 1 2]", for the message of an assertion.
inline std::string as_text(std::uint64_t number) {
  return std::to_string(number);
}
inline std::string as_text(const std::vector<std::uint64_t>& numbers) {
  std::string list;
  for (const std::uint64_t number : numbers) {
    list += (list.empty() ? "" : " ") + as_text(number);
  }
  return "[" + list + "]";
}

// Describes a request, as in "[2 2] after entry 1 of term 1".
inline std::string as_text(const AppendEntries& args) {
  const std::string entries =
      args.entries.empty() ? "a heartbeat" : "[" + terms_in(args.entries) + "]";
  return entries + " after entry " + as_text(args.prev_log_index) +
         " of term " + as_text(args.prev_log_term);
}

}  // namespace raft
