// Lets a single node of the playground crash, although all nodes share a
// process. A node may crash because it runs a learner's faulty function.
//
// A command runs as a sequence of *steps*, in each of which one node's code
// runs. The engine catches no crash. The program or web page around it does,
// with a dry run (rehearsal.h): it runs the command where a crash does no harm,
// notes the step that has crashed, and tries again with this step among the
// known Crashes. The engine is deterministic, so it reaches the same step, and
// kills the node instead of running its code.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace raft::playground {

using Step = std::uint64_t;  // 1, 2, … within one command

// Stands for the engine's own work between steps. That work may also call a
// learner's function, for example to prepare a disk. A crash there belongs to
// no node, so the command can't be run.
inline constexpr Step kNoStep = 0;

// The steps that are known to crash. Each has the text that follows the node's
// name in the report, such as "crashes: it divides by zero."
using Crashes = std::map<Step, std::string>;

// Is called before each step, so that a dry run knows which one has crashed.
using StepWatcher = std::function<void(Step)>;

// Counts the steps of one command.
class Steps {
 public:
  Steps() = default;
  Steps(Crashes crashes, StepWatcher watcher)
      : crashes_(std::move(crashes)), watcher_(std::move(watcher)) {}

  // Call this before a node's code runs. If the step is known to crash, returns
  // its text from Crashes, and the node's code must not run.
  std::optional<std::string> take();

  // Call this before the engine's own work, so that a crash is blamed on no
  // node.
  void begin_engine_work() const { watcher_(kNoStep); }

 private:
  Crashes crashes_;
  StepWatcher watcher_;
  Step last_ = kNoStep;
};

// Returns the text in Crashes for a node that has ended by CHECK(), fatal() or
// an exception. `last_line` is the last line of its standard error.
std::string crash_after(const std::string& last_line);

}  // namespace raft::playground
