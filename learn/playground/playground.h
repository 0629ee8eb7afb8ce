// The playground's engine: runs commands on a simulated cluster of this stage's
// real replicas, and reports what each has caused.
//
//   Playground playground;
//   for (const std::string& command : commands_in("cluster 3; put color red"))
//     draw(playground.run(command));
//
// The same commands always give the same reports, so "undo" is a replay. The
// engine does no I/O and reads no clock. Not thread-safe.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "learn/playground/crashes.h"
#include "learn/playground/judge.h"
#include "learn/playground/report.h"

namespace raft::playground {

class Cluster;

class Playground {
 public:
  // A caller that catches crashes passes a `watcher`, which is called before
  // each step: see crashes.h.
  explicit Playground(StepWatcher watcher = [](Step) {});
  ~Playground();

  // Runs one command. A node is killed in each step that `crashes` lists.
  // REQUIRES: `command` is a result of commands_in().
  Report run(const std::string& command, const Crashes& crashes = {});

  // Returns the command that a mission issues next, and that the caller must
  // run. Returns "" if it is the player's turn.
  std::string forced_move() const;

  // Returns the report for a command that is rejected with this mistake.
  Report refuse(const std::string& command, const Mistake& mistake) const;

 private:
  // A command in the history. "show", "help" and "undo" are no moves.
  struct Move {
    std::string command = {};
    Action action = {};
    Crashes crashes = {};
    bool is_forced = false;  // a mission has issued it, not the player
  };

  std::optional<Mistake> mistake_in_move(const Action& action) const;
  std::optional<Mistake> mistake_in_judge(const std::string& name) const;
  std::size_t moves_since_judge() const;
  Report unchanged(const std::string& command) const;
  Report help(const std::string& command, std::optional<Verb> topic) const;
  Report play(const Move& move, const StepWatcher& watcher);
  Report undo(const std::string& command);

  const StepWatcher watcher_;
  std::vector<Move> history_;  // including the moves on earlier clusters
  std::unique_ptr<Cluster> cluster_;  // null before the first "cluster"
  ClusterView view_;  // the cluster's state after the last move
  std::unique_ptr<Judge> judge_;  // null before the command "judge"
  Verdict verdict_;
};

}  // namespace raft::playground
