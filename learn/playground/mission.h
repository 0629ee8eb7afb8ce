// The base class for the judges of the playground's missions. A mission is a
// puzzle: the player must reach a goal with the permitted commands.
// missions/NAME.md has its set-up, and tells the player its goal and rules.
//
// An attempt is lost only if the rules say so, or if it provably can't be won.
// Then the player must undo. After a win, the rules no longer apply.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "learn/playground/judge.h"

namespace raft::playground {

class Mission : public Judge {
 public:
  // These implement Judge.
  bool permits(Verb verb) const final;
  Usage permitted_part(const Usage& usage) const final;
  std::optional<Mistake> objection(const Action& action,
                                   const ClusterView& view) const final;
  Verdict verdict_after(const Action& action, const Report& report) final;

 protected:
  // Permits `verbs`, and always "get", "wait", "show", "undo" and "help".
  // `narrowed` has the help for verbs of which the rules refuse some forms.
  explicit Mission(std::set<Verb> verbs, std::vector<Usage> narrowed = {})
      : verbs_(std::move(verbs)), narrowed_(std::move(narrowed)) {}

  static Verdict open(std::string text) {
    return {Standing::kOpen, std::move(text)};
  }
  static Verdict won(std::string text) {
    return {Standing::kWon, std::move(text)};
  }
  static Verdict lost(std::string text) {
    return {Standing::kLost, std::move(text)};
  }

 private:
  // These two are called only while the attempt is neither won nor lost.
  // rule_against() returns the rule that an action with a permitted verb would
  // break, or "" if there is none. judge() returns the verdict after a move.
  virtual std::string rule_against(const Action&, const ClusterView&) const {
    return "";
  }
  virtual Verdict judge(const Action& action, const Report& report) = 0;

  const std::set<Verb> verbs_;
  const std::vector<Usage> narrowed_;
  Verdict verdict_ = {Standing::kOpen};
};

// Each of these returns the judge of the mission with its name, such as
// missions/two-owners.md. The first four are in fixed_leader_missions.cc.
std::unique_ptr<Judge> two_owners();
std::unique_ptr<Judge> ahead();
std::unique_ptr<Judge> two_unknowns();
std::unique_ptr<Judge> never_committed();

// In elected_leader_missions.cc.
std::unique_ptr<Judge> three_leaders();
std::unique_ptr<Judge> lost_write();
std::unique_ptr<Judge> erase_password();
std::unique_ptr<Judge> new_machines();

}  // namespace raft::playground
