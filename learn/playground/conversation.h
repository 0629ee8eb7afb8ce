// The interface of the playground's engine for a terminal or a web page: lines
// of commands go in, and JSON comes out.
//
// A learner's function may crash, so each command is first "rehearsed": run as
// a dry run on a copy of the engine (see crashes.h). The real engine then runs
// only code that is known to return, and no crash leaves it half changed.
#pragma once

#include <string>
#include <string_view>

#include "learn/playground/playground.h"
#include "learn/playground/rehearsal.h"

namespace raft::playground {

class Conversation {
 public:
  // Runs the commands of the line, up to the first invalid one. Returns one
  // line of JSON: an array with a report for each. If a command makes a mission
  // issue commands of its own, their reports follow that command's.
  std::string answer(std::string_view line);

 private:
  Report run(const std::string& command);

  Playground playground_{note_step};
};

}  // namespace raft::playground
