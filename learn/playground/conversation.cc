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

// Repeats a dry run of the command until all steps that crash are known, and
// then runs the command for real: see crashes.h.
Report Conversation::run(const std::string& command) {
  Crashes crashes;
  const auto work = [&] { playground_.run(command, crashes); };
  while (const std::optional<Death> death = rehearse(work)) {
    if (death->step == kNoStep || crashes.contains(death->step)) {
      return playground_.refuse(
          command, {"Nothing is done, because the playground " + death->how});
    }
    crashes[death->step] = death->how;
  }
  return playground_.run(command, crashes);
}

}  // namespace raft::playground
