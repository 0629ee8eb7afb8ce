// A Judge follows the commands ("moves") that a player gives in the playground,
// and returns a verdict after each: on the goal of a mission, or on Raft's
// guarantees. It sees only the actions and their reports, so its verdict rests
// on nothing that the player can't see.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "learn/playground/report.h"

namespace raft::playground {

class Judge {
 public:
  virtual ~Judge() = default;

  // Returns whether the player may use the verb. The help lists only such
  // verbs.
  virtual bool permits(Verb) const { return true; }

  // Returns a row of the help, without the forms that the rules refuse.
  virtual Usage permitted_part(const Usage& usage) const { return usage; }

  // Returns why the player may not make this move, or std::nullopt if it is
  // allowed. The action may name nodes that don't exist.
  virtual std::optional<Mistake> objection(const Action&,
                                           const ClusterView&) const {
    return std::nullopt;
  }

  // Returns the verdict after a move. Call this for each move, beginning with
  // the "judge" command that has created this object.
  virtual Verdict verdict_after(const Action& action, const Report& report) = 0;

  // Returns a command that the judge issues as the next move, or "" if it is
  // the player's turn.
  virtual std::string forced_move() const { return ""; }
};

// Returns a new judge. `name` is "guarantees", or the name of one of this
// stage's missions. Returns null for any other name.
std::unique_ptr<Judge> judge_named(const std::string& name);

}  // namespace raft::playground
