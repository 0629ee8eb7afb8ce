// Runs the playground's commands, and keeps their history for "undo": see
// playground.h.
#include "learn/playground/playground.h"

#include <utility>

#include "learn/playground/actions.h"
#include "learn/playground/details.h"
#include "learn/playground/shows.h"
#include "learn/playground/stage.h"

namespace raft::playground {

Playground::Playground(StepWatcher watcher) : watcher_(std::move(watcher)) {}

Playground::~Playground() = default;

Report Playground::run(const std::string& command, const Crashes& crashes) {
  watcher_(kNoStep);
  const auto parsed = parse(command, kStage);
  if (const auto* mistake = std::get_if<Mistake>(&parsed)) {
    return refuse(command, *mistake);
  }
  const Action& action = std::get<Action>(parsed);
  if (action.verb == Verb::kHelp) return help(command, action.topic);
  const bool is_forced = command == forced_move();
  if (!is_forced) {
    if (const auto mistake = mistake_in_move(action)) {
      return refuse(command, *mistake);
    }
  }
  if (action.verb == Verb::kUndo) return undo(command);
  if (action.verb == Verb::kShow) {
    Report report = unchanged(command);
    report.answers = {answer_to_show(action, command, view_)};
    return report;
  }
  history_.push_back({command, action, crashes, is_forced});
  return play(history_.back(), watcher_);
}

std::string Playground::forced_move() const {
  return judge_ ? judge_->forced_move() : "";
}

Report Playground::refuse(const std::string& command,
                          const Mistake& mistake) const {
  Report report = unchanged(command);
  report.mistake = mistake.text;
  return report;
}

std::optional<Mistake> Playground::mistake_in_move(const Action& action) const {
  if (action.verb == Verb::kJudge) return mistake_in_judge(action.judge);
  if (judge_) {
    if (auto mistake = judge_->objection(action, view_)) return mistake;
  }
  if (action.verb == Verb::kCluster) return std::nullopt;
  if (!cluster_) return Mistake{"There is no cluster yet. Try: cluster 3"};
  return mistake_in(action, *cluster_, view_);
}

std::optional<Mistake> Playground::mistake_in_judge(
    const std::string& name) const {
  if (judge_) return Mistake{"This play has its judge already."};
  const std::unique_ptr<Judge> judge = judge_named(name);
  if (!judge) return Mistake{"This stage has no mission \"" + name + "\"."};
  if (!cluster_ && !judge->permits(Verb::kCluster)) {
    return Mistake{"A mission needs its set-up first."};
  }
  return std::nullopt;
}

std::size_t Playground::moves_since_judge() const {
  std::size_t moves = 0;
  for (const Move& move : history_) {
    if (!move.is_forced) ++moves;
    if (move.action.verb == Verb::kJudge) moves = 0;
  }
  return moves;
}

Report Playground::unchanged(const std::string& command) const {
  return {.command = command,
          .cluster = view_,
          .verdict = verdict_,
          .moves = moves_since_judge()};
}

Report Playground::help(const std::string& command,
                        std::optional<Verb> topic) const {
  if (topic && judge_ && !judge_->permits(*topic)) {
    return refuse(command, {"This mission does not permit that command."});
  }
  Report report = unchanged(command);
  for (const Usage& usage : usages_in(kStage)) {
    if (topic && usage.verb != topic) continue;
    if (judge_ && !judge_->permits(usage.verb)) continue;
    report.help.push_back(judge_ ? judge_->permitted_part(usage) : usage);
  }
  if (topic) report.details = details_of(*topic, kStage);
  return report;
}

Report Playground::play(const Move& move, const StepWatcher& watcher) {
  Report report{.cluster = view_};
  if (move.action.verb == Verb::kJudge) {
    judge_ = judge_named(move.action.judge);
  } else {
    if (move.action.verb == Verb::kCluster) {
      cluster_ = std::make_unique<Cluster>(move.action);
    }
    cluster_->begin_command(move.crashes, watcher);
    carry_out(move.action, move.command, *cluster_, view_);
    report = cluster_->end_command();
  }
  report.command = move.command;
  report.is_forced = move.is_forced;
  report.moves = moves_since_judge();
  if (judge_) verdict_ = judge_->verdict_after(move.action, report);
  report.verdict = verdict_;
  view_ = report.cluster;
  return report;
}

Report Playground::undo(const std::string& command) {
  std::size_t last = history_.size() - 1;  // the player's last move
  while (history_[last].is_forced) --last;
  std::size_t first = last;  // the "cluster" that is in force before it
  for (std::size_t i = 0; i < last; ++i) {
    if (history_[i].action.verb == Verb::kCluster) first = i;
  }
  if (first == last || history_[last].action.verb == Verb::kJudge) {
    return refuse(command, {"There is nothing to undo."});
  }
  const std::string undone = history_[last].command;
  history_.resize(last);
  if (judge_) {
    // Replay the whole history, which creates the judge again.
    judge_ = nullptr;
    first = 0;
  }
  // The replayed steps belong to earlier commands, whose crashes are already
  // known. So they are not reported as steps of this command.
  const StepWatcher watcher = [this](Step) { watcher_(kNoStep); };
  for (std::size_t i = first; i < history_.size(); ++i) {
    play(history_[i], watcher);
  }
  Report report = unchanged(command);
  report.story = {"The cluster is as it was before \"" + undone + "\"."};
  return report;
}

}  // namespace raft::playground
