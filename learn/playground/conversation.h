// The engine as a terminal or a page sees it: lines of commands go in, and JSON
// comes out. Each command is rehearsed first. So the engine itself takes only
// steps that are known to end well, and no crash leaves it half changed.
#pragma once

#include <string>
#include <string_view>

#include "learn/playground/playground.h"
#include "learn/playground/rehearsal.h"

namespace raft::playground {

class Conversation {
 public:
  // One line of JSON: an array with a report for each command of the line, up
  // to the first mistake. A mission's own moves follow the command that causes
  // them.
  std::string answer(std::string_view line);

 private:
  Report run(const std::string& command);

  Playground playground_{note_step};
};

}  // namespace raft::playground
