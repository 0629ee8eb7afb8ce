#include "learn/playground/playground.h"

#include <utility>

#include "learn/playground/actions.h"
#include "learn/playground/shows.h"

namespace raft::playground {
namespace {

constexpr int kStage = RAFT_STAGE[sizeof("stage") - 1] - '0';

}  // namespace

Playground::Playground(StepWatcher watcher) : watcher_(std::move(watcher)) {}

Playground::~Playground() = default;

Report Playground::run(const std::string& command, const Crashes& crashes) {
  watcher_(kNoStep);
  const auto parsed = parse(command, kStage);
  if (const auto* mistake = std::get_if<Mistake>(&parsed)) {
    return refuse(command, *mistake);
  }
  const Action& action = std::get<Action>(parsed);
  if (action.verb == Verb::kHelp) {
    return {.command = command, .help = usages_in(kStage), .cluster = view_};
  }
  if (action.verb != Verb::kCluster) {
    if (!cluster_) {
      return refuse(command, {"There is no cluster yet. Try: cluster 3"});
    }
    if (const auto mistake = mistake_in(action, *cluster_, view_)) {
      return refuse(command, *mistake);
    }
  }
  if (action.verb == Verb::kUndo) return undo(command);
  if (action.verb == Verb::kShow) {
    return {.command = command,
            .answers = {answer_to_show(action, command, view_)},
            .cluster = view_};
  }
  history_.push_back({command, action, crashes});
  return play(history_.back(), watcher_);
}

Report Playground::refuse(const std::string& command,
                          const Mistake& mistake) const {
  return {.command = command, .mistake = mistake.text, .cluster = view_};
}

Report Playground::play(const Move& move, const StepWatcher& watcher) {
  if (move.action.verb == Verb::kCluster) {
    cluster_ = std::make_unique<Cluster>(move.action);
  }
  cluster_->begin_command(move.crashes, watcher);
  carry_out(move.action, move.command, *cluster_, view_);
  Report report = cluster_->end_command();
  report.command = move.command;
  view_ = report.cluster;
  return report;
}

Report Playground::undo(const std::string& command) {
  if (history_.size() == 1) {
    return refuse(command, {"There is nothing to undo."});
  }
  const std::string undone = history_.back().command;
  history_.pop_back();
  std::size_t first = history_.size() - 1;
  while (history_[first].action.verb != Verb::kCluster) --first;
  // These steps are those of other commands, whose crashes are known.
  const StepWatcher watcher = [this](Step) { watcher_(kNoStep); };
  for (std::size_t i = first; i < history_.size(); ++i) {
    play(history_[i], watcher);
  }
  return {.command = command,
          .story = {"The cluster is as it was before \"" + undone + "\"."},
          .cluster = view_};
}

}  // namespace raft::playground
