#include "common/trace/decision_text.h"

#include <algorithm>
#include <utility>

#include "common/logging.h"
#include "common/trace/event_text.h"

namespace raft {
namespace {

bool is_for_debugging(std::string_view event) {
  return event == "append" || event == "commit";
}

std::string term_name(std::uint64_t term) {
  return "term " + std::to_string(term);
}

// As "node 1", or "nodes 1, 2 and 4".
std::string nodes_name(const std::vector<NodeId>& ids) {
  std::string list;
  for (const NodeId id : ids) {
    if (!list.empty()) list += id == ids.back() ? " and " : ", ";
    list += std::to_string(id);
  }
  return (ids.size() == 1 ? "node " : "nodes ") + list;
}

}  // namespace

std::string DecisionText::LogEnd::text() const {
  if (index == 0) return "empty";
  return "last entry " + std::to_string(index) + ", of " + term_name(term);
}

DecisionText::DecisionText(NodeId self, StageFeatures features)
    : self_(self),
      name_(node_name(self)),
      features_(features),
      lost_entries_(self, features) {}

bool DecisionText::wants(std::string_view event) {
  return !is_for_debugging(event) || is_logging_debug();
}

void DecisionText::write(std::string_view event, const JsonWriter& fields) {
  if (is_for_debugging(event))
    return log_debug(sentence_of(self_, event, fields));
  const auto object = JsonObject::parse(fields.text());
  if (!object) return;
  JsonFields values(*object);
  if (event == "start") start(values);
  if (event == "receive") receive(values);
  if (event == "send") send(values);
  if (event == "term") enter_term(values.number("term"));
  if (event == "vote") voted_for_ = values.number("for");
  if (event == "role") take_role(values.string("role"));
  if (event == "delete") tell_deletion(values);
  if (event == "snapshot") tell_snapshot(values);
  if (event == "configuration") tell_configuration(*object);
}

void DecisionText::note_leader(NodeId leader) {
  if (leader == std::exchange(leader_, leader) || leader == kNoNode) return;
  last_leader_ = leader;
  last_leader_term_ = term_;
  for (const std::string& sentence : held_back_) log_information(sentence);
  held_back_.clear();
  said_.clear();
  elections_without_leader_ = 0;
}

void DecisionText::start(JsonFields& event) {
  term_ = role_term_ = event.number("term");
  role_ = event.string("role");
  voted_for_ = event.number("voted_for");
  const std::uint64_t last_index = event.number("last_index");
  std::string state =
      last_index == 0 ? "with an empty log"
                      : "with a log up to entry " + std::to_string(last_index);
  if (features_.has_elections && term_ > 0) state += ", in " + term_name(term_);
  log_information(name_ + " starts " + state + "; its data directory is " +
                  event.string("directory"));
}

void DecisionText::receive(JsonFields& message) {
  const std::string type = message.string("type");
  const NodeId from = message.number("from");
  const std::uint64_t term = message.number("term");
  const bool is_pre_vote = message.boolean("pre_vote");
  if (term > term_ && !is_pre_vote) later_terms_.try_emplace(term, from);
  if (type == "request_vote") {
    unanswered_[from].push_back(
        {.term = term,
         .log_end = {.term = message.number("last_log_term"),
                     .index = message.number("last_log_index")},
         .is_pre_vote = is_pre_vote});
  }
  if (type == "request_vote_result" && message.boolean("vote_granted")) {
    if (term == term_) voters_.insert(from);
  }
  if (type == "install_snapshot") is_getting_snapshot_ = true;
  if (type == "timeout_now") handed_over_by_ = from;
  if (type == "append_entries_result" && term == term_) {
    lost_entries_.note_rejection_by(
        from,
        {.term = term, .match_index = message.number("match_index")},
        message.number("acknowledged"));
  }
}

void DecisionText::send(JsonFields& message) {
  const std::string type = message.string("type");
  if (type == "request_vote_result") tell_vote(message);
  // A follower that waits for a snapshot also rejects each heartbeat.
  if (type == "append_entries_result" && message.number("to") == leader_ &&
      !is_getting_snapshot_) {
    lost_entries_.note_own_rejection(
        leader_,
        {.term = message.number("term"),
         .match_index = message.number("match_index")});
  }
}

void DecisionText::enter_term(std::uint64_t term) {
  term_ = term;
  const auto cause = later_terms_.find(term);
  term_from_ = cause == later_terms_.end() ? kNoNode : cause->second;
  later_terms_.clear();
  voted_for_ = kNoNode;
  leader_ = kNoNode;
  is_getting_snapshot_ = false;
  voters_.clear();
  said_.clear();
  held_back_.clear();
  if (++elections_without_leader_ != kElectionsLoggedMax + 1) return;
  log_information(name_ + " has seen " + std::to_string(kElectionsLoggedMax) +
                  " elections without a leader, so a majority may be out of "
                  "reach; it will log only the election that has a winner");
}

void DecisionText::take_role(const std::string& role) {
  if (role == "pre-candidate") {
    say_of_election(name_ + " asks for pre-votes for " + term_name(term_ + 1) +
                    ": " + why_timed_out());
  } else if (role == "candidate") {
    say_of_election(name_ + " becomes a candidate in " + term_name(term_) +
                    " and votes for itself: " + why_candidate());
  } else if (role == "leader") {
    voters_.insert(self_);
    say_of_election(name_ + " wins the election of " + term_name(term_) +
                    ": it has reached a majority with the " +
                    (voters_.size() == 1 ? "vote of " : "votes of ") +
                    nodes_name({voters_.begin(), voters_.end()}));
  } else if (role_ == "leader") {
    log_information(name_ + " steps down as the leader of " +
                    term_name(role_term_) + why_follower());
  } else if (role_ == "candidate") {
    say_of_election(name_ + " gives up its candidacy in " +
                    term_name(role_term_) + why_follower());
  }
  role_ = role;
  role_term_ = term_;
  handed_over_by_ = kNoNode;
}

// Each request gets one result, in the order of the requests.
void DecisionText::tell_vote(JsonFields& result) {
  const NodeId candidate = result.number("to");
  std::deque<VoteRequest>& requests = unanswered_[candidate];
  if (requests.empty()) return;
  const VoteRequest request = requests.front();
  requests.pop_front();
  const LogEnd own{.term = result.number("own_log_term"),
                   .index = result.number("own_log_index")};
  // A pre-vote is about the term that the candidate would begin.
  const std::string whom =
      node_name(candidate) + " in " +
      term_name(request.term + (request.is_pre_vote ? 1 : 0));
  if (!result.boolean("vote_granted")) {
    const std::string reason = why_refused(request, own);
    if (!request.is_pre_vote) {
      return say_of_election(name_ + " refuses to vote for " + whom + reason);
    }
    // The nodes of a new cluster also use pre-votes to greet each other.
    if (reason.empty()) return;
    return say_of_election(name_ + " would not vote for " + whom + reason);
  }
  const std::string logs = "the candidate's log (" + request.log_end.text() +
                           ") is at least as up-to-date as its own (" +
                           own.text() + ")";
  say_of_election(request.is_pre_vote
                      ? name_ + " would vote for " + whom +
                            ": it hears no leader, and " + logs
                      : name_ + " votes for " + whom +
                            ": its vote was still free, and " + logs);
}

void DecisionText::tell_deletion(JsonFields& event) const {
  const std::uint64_t first = event.number("first_index");
  log_information(name_ + " deletes " +
                  entries_name(first, event.number("last_index")) +
                  " from its log: the leader's entry " + std::to_string(first) +
                  " is of another term");
}

void DecisionText::tell_snapshot(JsonFields& event) {
  const std::string up_to =
      " snapshot up to entry " + std::to_string(event.number("index"));
  if (event.boolean("is_installed")) {
    is_getting_snapshot_ = false;
    return log_information(name_ + " has installed the leader's" + up_to +
                           ": it lacked entries that the leader has discarded");
  }
  log_information(name_ + " has taken a" + up_to +
                  ", so it can discard old entries: its log now begins at "
                  "entry " +
                  std::to_string(event.number("first_log_index")));
}

void DecisionText::tell_configuration(const JsonObject& event) {
  const auto members = event.numbers("members").value();
  const auto new_members = event.numbers("new_members").value();
  is_member_ = std::ranges::count(members, self_) > 0 ||
               std::ranges::count(new_members, self_) > 0;
  const std::uint64_t index = event.number("index").value();
  // The members that have founded the cluster are no news, unless a change was
  // rolled back.
  if (std::exchange(configuration_index_, index) == 0 && index == 0) return;
  if (index == 0) {
    return log_information(name_ +
                           " returns to its first configuration, because the "
                           "later one is no longer in its log");
  }
  const std::string entry = std::to_string(index);
  const std::string majority = "a majority of " + nodes_name(members);
  log_information(
      new_members.empty()
          ? name_ + " now uses the configuration of entry " + entry +
                ", the latest in its log: a decision needs " + majority
          : name_ + " now uses the joint configuration of entry " + entry +
                ", the latest in its log: a decision needs " + majority +
                ", and also one of " + nodes_name(new_members));
}

std::string DecisionText::why_timed_out() const {
  if (role_ == "candidate") {
    return "the election of " + term_name(role_term_) +
           " has timed out without a leader";
  }
  const bool had_leader = last_leader_term_ == role_term_ &&
                          last_leader_ != kNoNode && last_leader_ != self_;
  return had_leader ? "it has not heard from the leader, " +
                          node_name(last_leader_) + ", for an election timeout"
                    : "it has heard from no leader for an election timeout";
}

std::string DecisionText::why_candidate() const {
  if (handed_over_by_ != kNoNode) {
    return node_name(handed_over_by_) + " has asked it to take over";
  }
  if (role_ == "pre-candidate") return "a majority would vote for it";
  return why_timed_out();
}

// This and the next one return ": REASON". If a reader has added a rule of
// their own, the reason may be unknown, and they return nothing.
std::string DecisionText::why_follower() const {
  if (term_ > role_term_) {
    if (term_from_ == kNoNode) return "";
    return ": a message of " + node_name(term_from_) + " has the later " +
           term_name(term_);
  }
  if (role_ == "candidate") return ": another node has won";
  if (!features_.has_members) return "";
  return is_member_ ? ": no majority has responded for an election timeout"
                    : ": it is no longer a member";
}

std::string DecisionText::why_refused(const VoteRequest& request,
                                      const LogEnd& own) const {
  if (request.term < term_)
    return ": it is in " + term_name(term_) + " already";
  if (request.log_end < own) {
    return ": the candidate's log (" + request.log_end.text() +
           ") is less up-to-date than its own (" + own.text() + ")";
  }
  if (voted_for_ != kNoNode && request.term == term_ && !request.is_pre_vote) {
    return ": it has already voted for " +
           (voted_for_ == self_ ? "itself" : node_name(voted_for_));
  }
  if (!features_.has_members) return "";
  if (leader_ == self_) return ": it leads, and a majority still responds";
  if (leader_ != kNoNode) {
    return ": it still hears the leader, " + node_name(leader_);
  }
  return is_member_ ? "" : ": it is not a member";
}

// Pre-votes change no term, so a node may make the same decision again and
// again. It is logged once, whatever follows its colon.
void DecisionText::say_of_election(const std::string& sentence) {
  const std::string decision = sentence.substr(0, sentence.find(':'));
  if (!said_.insert(decision).second) return;
  if (elections_without_leader_ <= kElectionsLoggedMax) {
    log_information(sentence);
  } else if (is_logging_debug()) {
    log_debug(sentence);
  } else {
    held_back_.push_back(sentence);
  }
}

}  // namespace raft
