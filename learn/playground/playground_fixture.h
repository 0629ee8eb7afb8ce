// A fixture for the tests of the playground's engine. It runs commands, and
// returns the text that the learner would read.
#pragma once

#include <string>

#include "learn/playground/english.h"
#include "learn/playground/playground.h"
#include "tests/support/equal.h"
#include "tests/support/test.h"

namespace raft::playground {

struct PlaygroundFixture : Test {
  Playground playground;
  Report report;  // of the last command

  // Runs the commands of the line, and returns the output of the last command:
  // its story, and after "->" the responses to clients. Asserts that all
  // earlier commands are valid.
  std::string run(const std::string& line) {
    report = {};
    for (const std::string& command : commands_in(line)) {
      ASSERT_EQUAL("", report.mistake);
      report = playground.run(command);
    }
    std::string output = report.mistake;
    for (const std::string& sentence : report.story) output += sentence + "\n";
    for (const Answer& answer : report.answers) {
      const bool is_for_earlier_command = answer.age > 0;
      output += (is_for_earlier_command ? answer.command + " -> " : "-> ") +
                answer.text;
    }
    return output;
  }

  // Returns the messages behind a sentence of the last report, with a line for
  // each wave: "1>2 vote?, 1>3 vote? lost". New roles come first: "1 leader".
  std::string waves_of(std::size_t sentence) const {
    std::string lines;
    for (const Wave& wave : report.waves) {
      if (wave.sentence != sentence) continue;
      std::string line;
      for (const RoleView& one : wave.roles) {
        line += ", " + text_of(one.id) + " " + one.role;
      }
      for (const auto& [from, to, label, fate] : wave.messages) {
        line += ", " + text_of(from) + ">" + text_of(to) + " " + label;
        if (fate == Fate::kLost) line += " lost";
        if (fate == Fate::kUnderWay) line += " under way";
      }
      lines += line.substr(2) + "\n";
    }
    return lines;
  }

  const NodeView& node(NodeId id) { return report.cluster.nodes.at(id - 1); }
};

}  // namespace raft::playground
