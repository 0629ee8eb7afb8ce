// Runs lines of playground commands, and returns JSON: see conversation.h.
#include "learn/playground/conversation.h"

namespace raft::playground {

std::string Conversation::answer(std::string_view line) {
  std::string reports;
  for (const std::string& command : commands_in(line)) {
    const Report report = run(command);
    reports += (reports.empty() ? "" : ",") + json_of(report);
    if (!report.mistake.empty()) break;
    while (!playground_.forced_move().empty()) {
      const Report forced = run(playground_.forced_move());
      reports += "," + json_of(forced);
      if (!forced.mistake.empty()) break;
    }
  }
  return "[" + reports + "]";
}

// Runs a command, although a learner's function may crash this process. It
// rehearses the command until the copy survives, and then runs it for real: see
// crashes.h.
Report Conversation::run(const std::string& command) {
  Crashes crashes;
  const auto work = [&] { playground_.run(command, crashes); };
  while (const std::optional<Death> death = rehearse(work)) {
    // The crash is outside any node's code, or killing the node has not helped.
    if (death->step == kNoStep || crashes.contains(death->step)) {
      return playground_.refuse(
          command, {"Nothing is done, because the playground " + death->how});
    }
    crashes[death->step] = death->how;
  }
  return playground_.run(command, crashes);
}

}  // namespace raft::playground
