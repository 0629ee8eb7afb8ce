// Logs the rare events of a node, each as a sentence with its reason:
//
//   node 2 votes for node 3 in term 2: it has no other vote in this term, ...
//
// The reason for an event is in the events before it. So this class remembers
// the node's term, role and vote, and the messages that have just arrived.
// DecisionLogger chooses the events, and says which fields it adds to them.
//
// Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/json.h"
#include "common/node_id.h"
#include "common/trace/lost_entries.h"

namespace raft {

class DecisionText {
 public:
  // After so many elections in a row without a leader, the node is probably cut
  // off. It then logs only the election that ends this.
  static constexpr int kElectionsLoggedMax = 3;

  DecisionText(NodeId self, StageFeatures features);

  // False for the frequent events, unless the log level is debug or trace.
  static bool wants(std::string_view event);

  // Takes an event, as a Trace does.
  void write(std::string_view event, const JsonWriter& fields);

  // The node knows this leader now; kNoNode for none.
  void note_leader(NodeId leader);

 private:
  // The last entry of a log. The order is that of the election restriction.
  struct LogEnd {
    std::uint64_t term = 0;
    std::uint64_t index = 0;
    auto operator<=>(const LogEnd&) const = default;
    std::string text() const;
  };

  struct VoteRequest {
    std::uint64_t term = 0;
    LogEnd log_end = {};
    bool is_pre_vote = false;
  };

  void start(JsonFields& event);
  void receive(JsonFields& message);
  void send(JsonFields& message);
  void enter_term(std::uint64_t term);
  void take_role(const std::string& role);
  void tell_vote(JsonFields& result);
  void tell_deletion(JsonFields& event) const;
  void tell_snapshot(JsonFields& event);
  void tell_configuration(const JsonObject& event);
  std::string why_timed_out() const;
  std::string why_candidate() const;
  std::string why_follower() const;
  std::string why_refused(const VoteRequest& request, const LogEnd& own) const;
  void say_of_election(const std::string& sentence);

  const NodeId self_;
  const std::string name_;
  const StageFeatures features_;
  LostEntries lost_entries_;

  // The node, as of its last events.
  std::uint64_t term_ = 0;
  std::uint64_t role_term_ = 0;  // in which it took `role_`
  std::string role_ = "follower";
  NodeId voted_for_ = kNoNode;
  NodeId leader_ = kNoNode;
  NodeId last_leader_ = kNoNode;  // that it has known
  std::uint64_t last_leader_term_ = 0;
  std::uint64_t configuration_index_ = 0;
  bool is_member_ = true;
  bool is_getting_snapshot_ = false;

  // The messages that explain its next events.
  std::map<std::uint64_t, NodeId> later_terms_;  // each with its first sender
  NodeId term_from_ = kNoNode;  // whose message has brought this term
  NodeId handed_over_by_ = kNoNode;  // with TimeoutNow, in this term
  std::set<NodeId> voters_;  // for this node, in this term
  std::map<NodeId, std::deque<VoteRequest>> unanswered_;  // by candidate

  // What keeps a node that is cut off from flooding the log.
  int elections_without_leader_ = 0;
  std::set<std::string> said_;  // since the term or the leader has changed
  std::vector<std::string> held_back_;  // in this term
};

}  // namespace raft
