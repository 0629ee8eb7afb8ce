// The true sentences about campaigns, votes, wins and steps down.
#include <algorithm>
#include <utility>

#include "tests/sim/log_judge/log_truth.h"
#include "tests/sim/parts/sim_words.h"

#if RAFT_HAS_ELECTIONS

namespace raft {
namespace {

bool is_pre_vote(const Message& message) {
  return claims_in(message, kNoNode).is_pre_vote;
}

bool is_majority_for(const RaftNode& node, const std::set<NodeId>& ids) {
#if RAFT_HAS_MEMBERS
  return node.log_.configuration().quorum().is_majority(ids);
#else
  return 2 * ids.size() > node.options_.members.size();
#endif
}

bool is_sent_by_leaders(const Message& message) {
#if RAFT_HAS_SNAPSHOTS
  if (std::holds_alternative<InstallSnapshot>(message)) return true;
#endif
  return std::holds_alternative<AppendEntries>(message);
}

Term term_in(const Message& message) {
  return std::visit([](const auto& one) { return one.term; }, message);
}

std::string end_of_log(Index index, Term term) {
  if (index == 0) return "(empty)";
  return "(last " + entry_name(index) + ", of " + term_name(term) + ")";
}

bool is_behind(const RequestVote& args, EntryId own) {
  if (args.last_log_term != own.term) return args.last_log_term < own.term;
  return args.last_log_index < own.index;
}

std::string compared(const RequestVote& args,
                     const std::string& relation,
                     EntryId own) {
  return "the candidate's log " +
         end_of_log(args.last_log_index, args.last_log_term) + " is " +
         relation + " its own " + end_of_log(own.index, own.term);
}

std::string response_to(const RequestVote& args, bool is_granted) {
  const std::string whom = " for " + node_name(args.candidate_id);
  if (is_pre_vote(args)) {
    return (is_granted ? "would vote" : "would not vote") + whom;
  }
  return (is_granted ? "votes" : "refuses to vote") + whom + " in " +
         term_name(args.term);
}

}  // namespace

bool LogTruth::lacks_quorum_after_tick() const {
  if (node_.role_ != Role::kLeader) return false;
  std::set<NodeId> active = {node_.options_.id};
  for (const auto& [peer, progress] : node_.progress_) {
    if (progress.ticks_since_response < node_.options_.election_ticks_max) {
      active.insert(peer);
    }
  }
  return !is_majority_for(node_, active);
}

void LogTruth::find_elections(const NodeCall& call) {
  const std::vector<Message> sent = sent_messages();
  const bool asks_for_pre_votes = std::ranges::any_of(sent, is_pre_vote);
  find_step_down(call, asks_for_pre_votes);
  if (call.received != nullptr && term_in(call.received->message) >= term_) {
    const Message& message = call.received->message;
    if (is_sent_by_leaders(message)) leader_heard_at_ = ticks_;
    const auto* result = std::get_if<RequestVoteResult>(&message);
    if (result != nullptr && result->vote_granted && !pre_votes_.empty()) {
      pre_votes_.insert(call.received->from);
    }
  }

  const bool is_new_term = node_.current_term() != term_;
  term_ = node_.current_term();
  if (is_new_term) ++leaderless_terms_;
  if (node_.leader_ != kNoNode) {
    leaders_[term_] = node_.leader_;
    leaderless_terms_ = 0;
  }
  leaderless_terms_max_ = std::max(leaderless_terms_max_, leaderless_terms_);

  if (is_new_term && node_.role_ != Role::kFollower) {
    add_campaign(
        call,
        "becomes a candidate in " + term_name(term_) + " and votes for itself");
  } else if (asks_for_pre_votes) {
    add_campaign(call, "asks for pre-votes for " + term_name(term_ + 1));
    pre_votes_ = {node_.options_.id};
  }
  if (is_new_term || node_.leader_ != kNoNode) pre_votes_.clear();

  if (node_.role_ == Role::kLeader && before_.role != Role::kLeader) {
    const std::string votes = node_.votes_.size() == 1 ? "vote" : "votes";
    add(TrueDecision::kElection,
        "wins the election of " + term_name(term_),
        {"it has counted the " + votes + " of " + node_names(node_.votes_)});
  }
  for (const Message& message : sent) {
    const auto* result = std::get_if<RequestVoteResult>(&message);
    if (result != nullptr) find_vote(*call.received, result->vote_granted);
  }
}

void LogTruth::add_campaign(const NodeCall& call, const std::string& action) {
  const bool has_timed_out = call.is_tick && before_.role != Role::kLeader;
  add(TrueDecision::kElection,
      action,
      reasons_to_campaign(call),
      has_timed_out && has_guard_refused_leader()
          ? Exemption::kGuardHasRefusedLeader
          : Exemption::kNone);
  campaigned_at_ = ticks_;
}

void LogTruth::find_step_down(const NodeCall& call, bool asks_for_pre_votes) {
  if (node_.role_ != Role::kFollower || before_.role == Role::kFollower) return;
  Reasons reasons = call.is_tick ? reasons_to_campaign(call) : Reasons();
  if (call.received != nullptr) {
    const std::string sender = node_name(call.received->from);
    const Term term = term_in(call.received->message);
    if (term > term_) {
      reasons.insert("a message of " + sender + " has the later " +
                     term_name(term));
    }
    if (term == term_ && is_sent_by_leaders(call.received->message)) {
      reasons.insert(sender + " has won");
    }
  }
  if (before_.lacks_quorum_after_tick) {
    reasons.insert("it has heard from no majority for an election timeout");
  }
#if RAFT_HAS_MEMBERS
  if (!node_.log_.configuration().contains(node_.options_.id)) {
    reasons.insert("it is no longer a member");
  }
#endif
  if (before_.role == Role::kLeader) {
    add(TrueDecision::kElection,
        "steps down as the leader of " + term_name(term_),
        reasons);
  } else if (before_.role == Role::kCandidate && !asks_for_pre_votes) {
    add(TrueDecision::kElection,
        "gives up its candidacy in " + term_name(term_),
        reasons);
  }
}

// True if a current leader has sent requests within the last election timeout,
// but none of them has reached Raft.
bool LogTruth::has_guard_refused_leader() const {
#if RAFT_HAS_GUARD
  const int timeout = node_.options_.election_ticks_min;
  return ticks_ - leader_heard_at_ >= timeout &&
         ticks_ - guard_heard_leader_at_ < timeout;
#else
  return false;
#endif
}

LogTruth::Reasons LogTruth::reasons_to_campaign(const NodeCall& call) const {
#if RAFT_HAS_MEMBERS
  if (call.received &&
      std::holds_alternative<TimeoutNow>(call.received->message)) {
    return {node_name(call.received->from) + " has asked it to take over"};
  }
#endif
  if (call.received && is_majority_for(node_, pre_votes_)) {
    return {"a majority would vote for it"};
  }
  if (!call.is_tick || before_.role == Role::kLeader) return {};
  Reasons reasons;
  const int timeout = node_.options_.election_ticks_min;
  if (ticks_ - leader_heard_at_ >= timeout && !has_guard_refused_leader()) {
    reasons.insert(
        before_.leader == kNoNode
            ? "it has heard from no current leader for an election timeout"
            : "it has not heard from the leader, " + node_name(before_.leader) +
                  ", for an election timeout");
  }
  if (ticks_ - campaigned_at_ < timeout) return reasons;
  const Term term = before_.ballot.current_term;
  if (before_.role == Role::kCandidate && !knew_leader_of(term)) {
    reasons.insert("its election of " + term_name(term) +
                   " has timed out, and it has heard of no winner");
  }
  if (!pre_votes_.empty()) {
    reasons.insert(
        "its last request has got too few pre-votes within an election "
        "timeout");
  }
  return reasons;
}

void LogTruth::find_vote(const Envelope& request, bool is_granted) {
  const auto& args = std::get<RequestVote>(request.message);
  const std::string action = response_to(args, is_granted);
  if (!is_granted) {
    return add(TrueDecision::kElection, action, reasons_to_refuse(request));
  }
  Reasons reasons;
  if (!is_behind(args, before_.last)) {
    const std::string logs =
        compared(args, "at least as up-to-date as", before_.last);
    const auto [term, vote] = before_.ballot;
    if (is_pre_vote(args)) {
      reasons = {logs};
    } else if (args.term > term || vote == kNoNode) {
      reasons = {"its vote was still free, and " + logs};
    } else if (vote == args.candidate_id) {
      reasons = {"it repeats its vote, and " + logs};
    }
  }
  add(TrueDecision::kElection, action, reasons);
}

LogTruth::Reasons LogTruth::reasons_to_refuse(const Envelope& request) const {
  const auto& args = std::get<RequestVote>(request.message);
  const auto [term, vote] = before_.ballot;
  Reasons reasons;
  if (args.term < term)
    reasons.insert("it is in " + term_name(term) + " already");
  const bool has_other_vote = vote != kNoNode && vote != args.candidate_id;
  if (args.term == term && !is_pre_vote(args) && has_other_vote) {
    reasons.insert("it has already voted for " +
                   (vote == request.to ? "itself" : node_name(vote)));
  }
  if (is_behind(args, before_.last)) {
    reasons.insert(compared(args, "less up-to-date than", before_.last));
  }
#if RAFT_HAS_MEMBERS
  if (!node_.must_reject(args)) return reasons;
  if (node_.log_.configuration().members.empty()) {
    reasons.insert("it still waits to join the cluster");
  }
#else
  if (!is_pre_vote(args)) return reasons;
#endif
  if (node_.role_ == Role::kLeader) {
    reasons.insert("it still leads");
  } else if (node_.leader_ != kNoNode) {
    const bool is_recent =
        ticks_ - leader_heard_at_ < node_.options_.election_ticks_min;
    const std::string verb = is_recent ? "hears" : "follows";
    reasons.insert("it still " + verb + " the leader, " +
                   node_name(node_.leader_));
  }
  return reasons;
}

#if RAFT_HAS_GUARD
void LogTruth::before_guard(const GuardedNode& node) {
  guards_answers_ = node.answers_.size();
}

void LogTruth::after_guard(const GuardedNode& node, const Letter& letter) {
  if (is_sent_by_leaders(letter.message) && term_in(letter.message) >= term_) {
    guard_heard_leader_at_ = ticks_;
  }
  const auto* args = std::get_if<RequestVote>(&letter.message);
  const std::size_t answers = node.answers_.size() - guards_answers_;
  if (args == nullptr || answers == 0) return;
  Guard guard = node.guard_;  // a copy, because its checks change it
  Reasons reasons;
  if (guard.is_foreign(letter)) {
    reasons.insert("the candidate's log has another origin than its own");
  }
  const bool is_probe = letter.guard.suspect != 0;
  if (is_probe) return;
  const std::string candidate = node_name(letter.from);
  if (guard.has_lost_data(letter, node)) {
    reasons.insert("it lacks an entry that it had stored, according to " +
                   candidate);
  }
  const std::string action = response_to(*args, /*is_granted=*/false);
  const bool has_sent_probe = answers == 2;
  if (has_sent_probe && reasons.empty()) {
    return add(TrueDecision::kAddressCheck,
               action,
               {"its guard, which is no part of Raft, first checks " +
                candidate + "'s address"});
  }
  if (guard.suspects_[letter.from].is_copy) {
    reasons.insert("another process has responded at " + candidate +
                   "'s address");
  }
  if (guard.candidate_has_lost_data(letter)) {
    reasons.insert("the log in the request " +
                   end_of_log(args->last_log_index, args->last_log_term) +
                   " lacks an entry that " + candidate + " has stored");
  }
  add(TrueDecision::kElection, action, reasons);
}
#endif

}  // namespace raft

#endif
