// Logs a node's decisions, and chooses the level of each line. A node with a
// bad link would flood the log, so two kinds of decisions get the level debug:
//
//   * A repeat. Pre-votes change no term, so a node may make the same decision
//     for the same reason again and again.
//   * A decision in one of many elections in a row without a known winner. The
//     node holds these lines back, and logs them if it hears of a winner.
//
// A vote that is refused until a guard has checked the candidate's address gets
// that level too, because each healthy start has one. If the check finds a
// clone, its next request is refused for that reason, which is logged.
//
// Not thread-safe.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "common/deadline.h"
#include "common/decisions/decision.h"
#include "common/logging.h"

namespace raft {

class DecisionLog {
 public:
  enum Level { kDebug, kInformation, kWarning };

  struct Line {
    Level level = kInformation;
    std::string text = {};
  };

  // So many elections in a row are logged, even without a known winner.
  static constexpr int kElectionsLoggedMax = 3;

  // A decision is a repeat if the node has also made it within this time.
  static constexpr std::chrono::seconds kRepeatTime{10};

  // `data_dir` is the server's --data-dir.
  DecisionLog(NodeId self,
              const std::string& data_dir,
              bool is_debugging = is_logging_debug());

  // Logs the lines_for() these decisions.
  void write(const Decisions& decisions);

  // Returns the lines to log for the decisions that the node has just made.
  // There are none of level debug unless `is_debugging`.
  std::vector<Line> lines_for(const Decisions& decisions, TimePoint now);

 private:
  void add(const Decision& decision, TimePoint now);
  void add_line(Level level, std::string text);
  void add_line_of_election(std::string text);
  void note_term(const decision::LearnsOfTerm& news);
  bool is_repeat(Decision decision, TimePoint now);

  const NodeId self_;
  const std::string directory_;
  const bool is_debugging_;
  std::vector<Line> lines_;  // for lines_for() to return

  decision::Term term_ = 0;
  int elections_without_winner_ = 0;  // in a row, with that of term_
  std::vector<std::string> held_back_;  // in term_
  std::map<std::string, TimePoint> recent_;  // when each decision was last made
};

}  // namespace raft
