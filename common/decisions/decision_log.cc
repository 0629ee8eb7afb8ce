#include "common/decisions/decision_log.h"

#include <utility>

#include "common/decisions/decision_text.h"
#include "common/trace/event_text.h"

namespace raft {
namespace {

template <typename... Kinds>
bool is_one_of(const Decision& decision) {
  return (std::holds_alternative<Kinds>(decision) || ...);
}

bool is_address_check(const Decision& decision) {
  const auto* vote = std::get_if<decision::Votes>(&decision);
  return vote != nullptr &&
         vote->obstacle == decision::Votes::kUncheckedAddress;
}

}  // namespace

DecisionLog::DecisionLog(NodeId self,
                         const std::string& data_dir,
                         bool is_debugging)
    : self_(self),
      directory_(data_dir + "/node-" + std::to_string(self)),
      is_debugging_(is_debugging) {}

void DecisionLog::write(const Decisions& decisions) {
  if (decisions.empty()) return;
  for (const Line& line : lines_for(decisions, Clock::now())) {
    if (line.level == kDebug) log_debug(line.text);
    if (line.level == kInformation) log_information(line.text);
    if (line.level == kWarning) log_warning(line.text);
  }
}

std::vector<DecisionLog::Line> DecisionLog::lines_for(
    const Decisions& decisions, TimePoint now) {
  for (const Decision& decision : decisions) add(decision, now);
  return std::exchange(lines_, {});
}

void DecisionLog::add(const Decision& decision, TimePoint now) {
  using namespace decision;
  const std::string text = sentence_of(self_, decision);
  if (const auto* start = std::get_if<Starts>(&decision)) {
    term_ = start->term;
    add_line(kInformation, text + "; its data directory is " + directory_);
  } else if (const auto* news = std::get_if<LearnsOfTerm>(&decision)) {
    note_term(*news);
  } else if (is_one_of<Campaigns, Votes, Wins, StepsDown>(decision)) {
    if (is_address_check(decision)) return add_line(kDebug, text);
    if (is_repeat(decision, now)) return add_line(kDebug, text);
    add_line_of_election(text);
  } else if (is_one_of<Appends, Commits, Applies>(decision)) {
    add_line(kDebug, text);
  } else if (is_one_of<FindsLoss>(decision)) {
    add_line(kWarning, text);
  } else {
    add_line(kInformation, text);
  }
}

void DecisionLog::add_line(Level level, std::string text) {
  if (level == kDebug && !is_debugging_) return;
  lines_.push_back({.level = level, .text = std::move(text)});
}

void DecisionLog::add_line_of_election(std::string text) {
  if (elections_without_winner_ <= kElectionsLoggedMax) {
    add_line(kInformation, std::move(text));
  } else if (is_debugging_) {
    add_line(kDebug, std::move(text));
  } else {
    held_back_.push_back(std::move(text));
  }
}

void DecisionLog::note_term(const decision::LearnsOfTerm& news) {
  if (news.term != term_) held_back_.clear();
  term_ = news.term;
  if (news.leader != kNoNode) {
    elections_without_winner_ = 0;
    for (std::string& text : std::exchange(held_back_, {})) {
      add_line(kInformation, std::move(text));
    }
    return;
  }
  ++elections_without_winner_;
  if (elections_without_winner_ != kElectionsLoggedMax + 1) return;
  add_line(kInformation,
           node_name(self_) + " has heard of no winner in " +
               std::to_string(kElectionsLoggedMax) +
               " elections in a row; until it hears of one, it logs elections "
               "only at the level debug");
}

// Also remembers the decision, for the next call.
bool DecisionLog::is_repeat(Decision decision, TimePoint now) {
  std::erase_if(recent_, [now](const auto& made) {
    return made.second + kRepeatTime < now;
  });
  std::string key;
  // The logs grow while clients write, but the reason stays the same.
  if (auto* vote = std::get_if<decision::Votes>(&decision)) {
    vote->candidates_log = {};
    vote->own_log = {};
    key = std::to_string(vote->term);  // A pre-vote's sentence lacks it.
  }
  key += sentence_of(self_, decision);
  const bool is_recent = recent_.contains(key);
  recent_[key] = now;
  return is_recent;
}

}  // namespace raft
