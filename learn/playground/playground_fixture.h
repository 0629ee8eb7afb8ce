// For the tests of the playground's engine: runs commands, and returns as one
// text what the learner would read.
#pragma once

#include <string>

#include "learn/playground/playground.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::playground {

struct PlaygroundFixture : Test {
  Playground playground;
  Report report;  // the last one

  // All that the line's last command says. No other one may be a mistake.
  std::string run(const std::string& line) {
    report = {};
    for (const std::string& command : commands_in(line)) {
      ASSERT_EQUAL("", report.mistake);
      report = playground.run(command);
    }
    std::string said = report.mistake;
    for (const std::string& sentence : report.story) said += sentence + "\n";
    for (const Answer& answer : report.answers) {
      said += (answer.age > 0 ? answer.command + " -> " : "-> ") + answer.text;
    }
    return said;
  }

  const NodeView& node(NodeId id) { return report.cluster.nodes.at(id - 1); }
};

}  // namespace raft::playground
