// How one node crashes, although all nodes share a process.
//
// A command's run is a sequence of *steps*, in each of which one node's code
// runs. The engine catches no crash. Its host does, by a rehearsal: it runs the
// command where a crash does no harm, notes in which step that run has ended,
// and tries again with this step among the known Crashes. The engine is
// deterministic, so it comes to the same step, and kills the node in its place.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace raft::playground {

using Step = std::uint64_t;  // 1, 2, … within one command

// The engine's own work. It may call a learner's function too, for example to
// prepare a disk. A crash in it is no node's, so the command can't be run.
inline constexpr Step kNoStep = 0;

// What the story says after "Node 2", by the step that must not be taken.
using Crashes = std::map<Step, std::string>;

// Hears of each step before it is taken.
using StepWatcher = std::function<void(Step)>;

// Counts the steps of one command.
class Steps {
 public:
  Steps() = default;
  Steps(Crashes crashes, StepWatcher watcher)
      : crashes_(std::move(crashes)), watcher_(std::move(watcher)) {}

  // Call it before a node's code runs. If it returns a crash, that code must
  // not run.
  std::optional<std::string> take();

  // Call it before the engine's own work.
  void leave_nodes() const { watcher_(kNoStep); }

 private:
  Crashes crashes_;
  StepWatcher watcher_;
  Step last_ = kNoStep;
};

// For a node that has ended by CHECK(), fatal() or an exception, and has
// written `last_line` to its standard error.
std::string crash_after(const std::string& last_line);

}  // namespace raft::playground
