// The rules that all missions of the playground share: see mission.h.
#include "learn/playground/mission.h"

namespace raft::playground {
namespace {

// Whether the verb only shows, explains or takes back moves.
bool is_no_move(Verb verb) {
  return verb == Verb::kShow || verb == Verb::kUndo || verb == Verb::kHelp;
}

}  // namespace

bool Mission::permits(Verb verb) const {
  // After a win, the player may do anything but start a new cluster.
  if (verdict_.state == Standing::kWon) return verb != Verb::kCluster;
  return is_no_move(verb) || verb == Verb::kGet || verb == Verb::kWait ||
         verbs_.contains(verb);
}

Usage Mission::permitted_part(const Usage& usage) const {
  if (verdict_.state == Standing::kWon) return usage;
  for (const Usage& narrowed : narrowed_) {
    if (narrowed.verb == usage.verb) return narrowed;
  }
  return usage;
}

std::optional<Mistake> Mission::objection(const Action& action,
                                          const ClusterView& view) const {
  if (is_no_move(action.verb)) return std::nullopt;
  if (verdict_.state == Standing::kLost) {
    return Mistake{"This attempt is lost. Type undo to go back."};
  }
  if (!permits(action.verb)) {
    return Mistake{
        "This mission does not permit that command. Type help for those that "
        "it does."};
  }
  if (verdict_.state == Standing::kWon) return std::nullopt;
  const std::string rule = rule_against(action, view);
  if (rule.empty()) return std::nullopt;
  return Mistake{rule};
}

Verdict Mission::verdict_after(const Action& action, const Report& report) {
  // A win is final. Its text is dropped after the next move, because it
  // describes a state that the player has left.
  verdict_ = verdict_.state == Standing::kWon ? won("") : judge(action, report);
  return verdict_;
}

}  // namespace raft::playground
