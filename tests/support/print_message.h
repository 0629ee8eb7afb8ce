// With PRINT_MESSAGES=1 in its environment, a test that delivers messages by
// hand prints each one, as a server does with --log-level trace:
//
//   node 2 receives RequestVote (term 1, last_log_index 0, ...) from node 1
#pragma once

#include <cstdio>
#include <cstdlib>
#include <string>

#include "common/trace/event_text.h"
#include "tests/support/message_fields.h"

namespace raft {

void print_message_if_asked(const auto& envelope) {
  static const char* const setting = std::getenv("PRINT_MESSAGES");
  if (setting == nullptr || setting != std::string("1")) return;
  const JsonWriter fields =
      trace_fields_of(envelope.message).add("from", envelope.from);
  // Begin with a newline, because the test runner has printed the test's name
  // without one.
  std::printf("\n  %s ", sentence_of(envelope.to, "receive", fields).c_str());
  std::fflush(stdout);
}

}  // namespace raft
