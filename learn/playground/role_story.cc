// Describes elections and changes of role in sentences: see role_story.h.
#include "learn/playground/role_story.h"

#include <algorithm>
#include <utility>

#include "learn/playground/votes.h"
#include "tests/sim/parts/fault_plan.h"

namespace raft::playground {
namespace {

// With more elections and pre-votes than this, the story is only a summary.
constexpr std::ptrdiff_t kToldElectionsMax = 3;

}  // namespace

void RoleStory::note_start(NodeId id, const RaftNode& node) {
  nodes_[id] = {.is_leader = node.role() == Role::kLeader,
                .term = node.current_term()};
}

void RoleStory::note_run(NodeId id, const RaftNode& node) {
  Observed& observed = nodes_.at(id);
  const Term term = node.current_term();
  const bool is_leader = node.role() == Role::kLeader;
  const bool has_new_term = term > std::exchange(observed.term, term);
  const bool was_leader = std::exchange(observed.is_leader, is_leader);
  if (has_new_term && is_candidate(node) && ballot_of(node).voted_for == id) {
    begin({.candidate = id, .term = term, .starts_term = true}, node);
  } else if (is_leader && !was_leader) {
    note_win(id, term);
  } else if (was_leader && !is_leader && has_new_term) {
    note_deposed(id, term);
  } else if (was_leader && !is_leader) {
    add_episode(
        {.sentence = {subject(id) + " steps down.", {traffic_.turn()}}});
  }
}

Election* RoleStory::note_sent(const Letter& letter, const RaftNode& sender) {
  Observed& observed = nodes_.at(letter.from);
  if (const auto request = vote_request_in(letter)) {
    const Election* own = observed.own;
    // A node that is a majority by itself has begun its election before its
    // requests for pre-votes leave. They belong to no attempt that is open.
    if (own != nullptr && own->term > request->term) return nullptr;
    const bool is_known = own != nullptr && own->term == request->term &&
                          own->is_pre_vote == request->is_pre_vote &&
                          !own->asked.contains(letter.to);
    if (!is_known) {
      begin({.candidate = letter.from,
             .term = request->term,
             .is_pre_vote = request->is_pre_vote},
            sender);
    }
    observed.own->asked.insert(letter.to);
    observed.own->news.asking.insert(traffic_.turn());
    return observed.own;
  }
  Election* election = observed.answered;
  if (election == nullptr || election->candidate != letter.to) return nullptr;
  if (is_identity_check(letter)) {
    identity_checked_.insert(election);
    observed.objection = "it must first check who is asking";
  }
  const std::optional<bool> is_granted = is_granted_in(letter);
  if (!is_granted) return nullptr;
  if (*is_granted) {
    news_of(*election).granted.insert(letter.from);
  } else {
    news_of(*election).refused[letter.from] = observed.objection;
  }
  election->news.reactions[letter.from].insert(traffic_.turn());
  return election;
}

void RoleStory::note_read(const Letter& letter,
                          Election* election,
                          const RaftNode& receiver,
                          Microseconds now) {
  Observed& observed = nodes_.at(letter.to);
  const auto* args = std::get_if<AppendEntries>(&letter.message);
  if (args != nullptr && args->term >= receiver.current_term()) {
    observed.hears_leader_until = now + kTimeoutTicksMin * kSimTick;
  }
  if (const auto request = vote_request_in(letter)) {
    const bool hears_leader =
        receiver.leader() != kNoNode && now < observed.hears_leader_until;
    observed.answered = election;
    // The reason to give if the node then refuses its vote.
    observed.objection =
        objection_to(*request, letter.from, receiver, hears_leader);
  } else if (election != nullptr && is_granted_in(letter).value_or(false)) {
    election->votes.insert(letter.from);
    election->news.counting.insert(traffic_.turn());
  }
}

void RoleStory::add(std::string sentence) {
  add_episode({.sentence = {std::move(sentence)}, .is_essential = true});
}

bool RoleStory::has_tried(NodeId id) const {
  return std::ranges::any_of(episodes_, [id](const Episode& episode) {
    const Election* election = episode.election;
    return election != nullptr && election->candidate == id &&
           (election->news.has_begun || election->news.is_won);
  });
}

bool RoleStory::forget_attempt_with_identity_check(NodeId id) {
  Election* own = nodes_.at(id).own;
  if (!identity_checked_.contains(own) || !own->is_pre_vote) return false;
  std::erase_if(episodes_, [own](const Episode& episode) {
    return episode.election == own;
  });
  own->news = {};
  return true;
}

Story RoleStory::take() {
  add_others();
  const auto elections = std::ranges::count_if(
      episodes_,
      [](const Episode& episode) { return episode.election != nullptr; });
  const bool is_summary = elections > kToldElectionsMax;
  // The summary stands in the place of the first election.
  Story untold_summary = is_summary ? summary() : Story();
  Story story;
  for (const Episode& episode : std::exchange(episodes_, {})) {
    if (episode.election == nullptr) {
      if (episode.is_essential || !is_summary)
        story.push_back(episode.sentence);
      continue;
    }
    append(std::exchange(untold_summary, {}), story);
    if (!is_summary) append(story_of(*episode.election), story);
    episode.election->news = {};
  }
  return story;
}

void RoleStory::add_episode(Episode episode) {
  add_others();
  episodes_.push_back(std::move(episode));
}

void RoleStory::add_others() {
  for (const Sentence& sentence : take_others_()) {
    episodes_.push_back({.sentence = sentence, .is_essential = true});
  }
}

void RoleStory::begin(Election election, const RaftNode& candidate) {
  const NodeId id = election.candidate;
  Election*& own = nodes_.at(id).own;
  const bool follows_pre_vote = election.starts_term && own != nullptr &&
                                own->is_pre_vote &&
                                own->term + 1 == election.term;
  if (follows_pre_vote) news_of(*own).is_won = true;
  if (ballot_of(candidate).voted_for == id) election.votes = {id};
  own = &elections_.emplace_back(std::move(election));
  news_of(*own).has_begun = true;
  own->news.asking.insert(traffic_.turn());
}

void RoleStory::note_win(NodeId id, Term term) {
  Election* own = nodes_.at(id).own;
  if (own != nullptr && own->term == term && !own->is_pre_vote) {
    news_of(*own).is_won = true;
  } else {
    add(subject(id) + " makes itself the leader of term " + text_of(term) +
        ".");
  }
}

// If the election of that term is being told, and is not yet won, the step-down
// belongs in the middle of it.
void RoleStory::note_deposed(NodeId id, Term term) {
  Election* latest = episodes_.empty() ? nullptr : episodes_.back().election;
  const bool is_under_way = latest != nullptr && !latest->is_pre_vote &&
                            latest->term == term && latest->news.has_begun &&
                            !latest->news.is_won;
  if (is_under_way) {
    latest->news.deposed.insert(id);
    latest->news.reactions[id].insert(traffic_.turn());
  } else {
    add_episode({.sentence = {step_down_of(id, term), {traffic_.turn()}}});
  }
}

Election::News& RoleStory::news_of(Election& election) {
  if (std::ranges::count(episodes_, &election, &Episode::election) == 0) {
    add_episode({.election = &election});
  }
  return election.news;
}

Story RoleStory::summary() const {
  std::size_t pre_votes = 0;
  std::size_t begun = 0;
  std::size_t won = 0;
  const Election* last_won = nullptr;
  for (const Episode& episode : episodes_) {
    const Election* election = episode.election;
    if (election == nullptr) continue;
    if (election->news.has_begun && election->is_pre_vote) ++pre_votes;
    if (election->news.has_begun && !election->is_pre_vote) ++begun;
    if (election->is_pre_vote || !election->news.is_won) continue;
    ++won;
    if (last_won == nullptr || election->term >= last_won->term) {
      last_won = election;
    }
  }
  Story story;
  if (pre_votes > 0) {
    story.push_back(
        {"The nodes start " + counted(pre_votes, "round") + " of pre-votes."});
  }
  if (begun == 0 && won == 0) {
    story.push_back({"No election begins."});
    return story;
  }
  story.push_back({"The nodes start " + counted(begun, "election") +
                   ", and win " + (won == 0 ? "none" : text_of(won)) + "."});
  if (last_won != nullptr) {
    story.push_back({"The last winner is " + named({last_won->candidate}) +
                         ", in term " + text_of(last_won->term) + ".",
                     last_won->news.counting});
  }
  return story;
}

}  // namespace raft::playground
