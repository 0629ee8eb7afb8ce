// Runs lines of playground commands, and returns JSON: see conversation.h.
#include "learn/playground/conversation.h"

namespace raft::playground {

std::string Conversation::answer(std::string_view line) {
  std::string reports;
  for (const std::string& command : commands_in(line)) {
    const Report report = run(command);
    reports += (reports.empty() ? "" : ",") + json_of(report);
    if (!report.mistake.empty()) break;  // The command was rejected.
    // A mission may respond with commands of its own, the "forced moves".
    while (!playground_.forced_move().empty()) {
      const Report forced = run(playground_.forced_move());
      reports += "," + json_of(forced);
      if (!forced.mistake.empty()) break;
    }
  }
  return "[" + reports + "]";
}

// Runs a command, although a learner's function may crash this process. The
// command is a numbered sequence of steps, in each of which one node's code
// runs. rehearse() tries it on a copy of the process, and returns a Death if
// the copy crashes or hangs: in which step, and how. In a step that `crashes`
// lists, the engine kills the simulated node instead of running its code. So
// this rehearses until the copy survives, and then runs the command for real.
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
