// Describes an election in the playground in sentences: see election.h.
#include "learn/playground/election.h"

namespace raft::playground {
namespace {

std::string beginning_of(const Election& election) {
  const std::string who = subject(election.candidate);
  if (election.is_pre_vote) {
    return who + " asks for pre-votes.";
  }
  const std::string term = "term " + text_of(election.term);
  if (!election.starts_term) return who + " asks for votes in " + term + ".";
  return who + " starts " + term +
         (election.asked.empty() ? "." : ", and asks for votes.");
}

std::string votes_of(const Election& election) {
  if (election.votes == std::set{election.candidate}) {
    return "only its own vote";
  }
  return counted(election.votes.size(), "vote");
}

std::string result_of(const Election& election) {
  if (election.is_pre_vote) {
    return subject(election.candidate) + " starts no election.";
  }
  return "With " + votes_of(election) + ", " + named({election.candidate}) +
         (election.news.is_won ? " leads." : " is not elected.");
}

// Returns the voters whose granted votes have not reached the candidate.
std::set<NodeId> unheard_in(const Election& election) {
  std::set<NodeId> unheard;
  for (const NodeId voter : election.news.granted) {
    if (!election.votes.contains(voter)) unheard.insert(voter);
  }
  return unheard;
}

void add_answers(const Election& election, Story& story) {
  const Election::News& news = election.news;
  for (const auto& [voter, reason] : news.refused) {
    story.push_back({subject(voter) + " refuses" +
                         (reason.empty() ? "" : ": " + reason) + ".",
                     turns_of({voter}, news.reactions)});
  }
  if (news.granted.empty()) return;
  // After a sentence about a deposed leader, "it" would mean that node.
  const std::string whom =
      news.deposed.empty() ? "it" : named({election.candidate});
  story.push_back({election.is_pre_vote
                       ? subject(news.granted, "agree") + "."
                       : subject(news.granted, "vote") + " for " + whom + ".",
                   turns_of(news.granted, news.reactions)});
  if (const auto unheard = unheard_in(election); !unheard.empty()) {
    story.push_back({subject(election.candidate) + " has not heard that from " +
                     named(unheard) + "."});
  }
}

}  // namespace

std::string step_down_of(NodeId leader, Term later) {
  return subject(leader) + " hears of term " + text_of(later) +
         ", and steps down.";
}

Story story_of(const Election& election) {
  const Election::News& news = election.news;
  if (election.is_pre_vote && news.is_won) {
    if (!news.has_begun) return {};
    Turns turns = turns_of(election.asked, news.reactions);
    append(news.asking, turns);
    return {
        {subject(election.candidate) + " asks for pre-votes first.", turns}};
  }
  Story story;
  const bool has_answers = !news.granted.empty() || !news.refused.empty();
  if (news.has_begun) {
    story.push_back({beginning_of(election), news.asking});
  } else if (has_answers) {
    story.push_back({subject(election.candidate) + " has asked for " +
                     (election.is_pre_vote
                          ? "pre-votes."
                          : "votes in term " + text_of(election.term) + ".")});
  }
  for (const NodeId id : news.deposed) {
    story.push_back(
        {step_down_of(id, election.term), turns_of({id}, news.reactions)});
  }
  add_answers(election, story);
  if (!news.has_begun && !news.is_won) return story;
  if (!news.granted.empty() && unheard_in(election).empty()) {
    story.back().text += " " + result_of(election);
  } else {
    story.push_back({result_of(election)});
  }
  append(news.counting, story.back().turns);
  return story;
}

}  // namespace raft::playground
