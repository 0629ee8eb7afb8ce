// Who follows a play, and says after each move how it stands: by the goal of a
// mission, or by Raft's guarantees. A judge knows only the actions and their
// reports, so its verdict rests on nothing that the player can't see.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "learn/playground/report.h"

namespace raft::playground {

class Judge {
 public:
  virtual ~Judge() = default;

  // Whether the help lists the verb.
  virtual bool permits(Verb) const { return true; }

  // Why the player may not make this move. It may name nodes that don't exist.
  virtual std::optional<Mistake> objection(const Action&,
                                           const ClusterView&) const {
    return std::nullopt;
  }

  // Call it for each move, beginning with the "judge" that has made this one.
  virtual Verdict hear(const Action& action, const Report& report) = 0;

  // A command that must be the next move; empty if it is the player's turn.
  virtual std::string forced_move() const { return ""; }
};

// "guarantees", or the name of one of this stage's missions. Otherwise null.
std::unique_ptr<Judge> judge_named(const std::string& name);

}  // namespace raft::playground
