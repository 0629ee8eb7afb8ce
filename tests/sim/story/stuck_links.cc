#include "tests/sim/story/stuck_links.h"

#include <algorithm>
#include <tuple>
#include <vector>

#include "common/decisions/decision_text.h"
#include "tests/sim/run/message_words.h"
#include "tests/sim/story/paragraph.h"
#include "tests/support/message_fields.h"

namespace raft {
namespace {

// A node that still tries has sent a request within this time before the end.
constexpr Microseconds kRecentTime = 2'000'000;

// The sender, the receiver, the kind of request, and whether it has entries. A
// heartbeat may succeed where entries fail, so the two count apart.
using Exchange = std::tuple<NodeId, NodeId, std::size_t, bool>;

std::string reason_to_refuse(NodeId voter, const decision::Votes& vote) {
  // The table shows each voter's last entry, so their links can share a line.
  if (vote.obstacle == decision::Votes::kOlderLog)
    return ": the voter's log is more up-to-date";
  const std::string sentence = sentence_of(voter, vote);
  const std::size_t colon = sentence.find(':');
  if (colon == std::string::npos)
    return ", although the voter's term, vote and log allow the vote";
  return ". The voter's reason" + sentence.substr(colon);
}

class StuckLinks {
 public:
  explicit StuckLinks(const RunRecord& record)
      : record_(record), states_(record.states_at(record.events().size())) {
    for (const RunEvent& event : record.events()) {
      if (event.received == nullptr) continue;
      const Message& message = event.received->letter->message;
      if (const RunEvent* request = event.received->request)
        responses_[request] = &message;
      if (!is_request(message)) continue;
      const auto* args = event.message<AppendEntries>();
      const bool has_entries = args != nullptr && !args->entries.empty();
      requests_[{event.sender(), event.node, message.index(), has_entries}]
          .push_back(&event);
    }
  }

  std::string text() const {
    const std::string time = seconds_in(record_.sim().fault_plan().faults_end);
    std::string links = links_text(/*is_stuck=*/true);
    std::string heading = "These links make no progress:";
    if (links.empty()) {
      links = links_text(/*is_stuck=*/false);
      heading = links.empty()
                    ? "No running node gets a request from another."
                    : "No link is stuck. Only these links have traffic:";
    }
    return paragraph("The network has worked since " + time + ". " + heading) +
           links + election_text() + client_text();
  }

 private:
  bool is_recent(const RunEvent& event) const {
    return event.at + kRecentTime >= record_.sim().now();
  }

  // The last request whose response has arrived, or else the very last one.
  const RunEvent& last_of(const std::vector<const RunEvent*>& requests) const {
    for (auto it = requests.rbegin(); it != requests.rend() && is_recent(**it);
         ++it) {
      if (responses_.contains(*it)) return **it;
    }
    return *requests.back();
  }

  // True if the request gets a read index, or is an AppendEntries to a follower
  // that keeps up with its leader.
  bool keeps_up(const RunEvent& request) const {
#if RAFT_HAS_ELECTIONS
    if (const auto found = responses_.find(&request);
        found != responses_.end()) {
      const auto* result = std::get_if<ReadIndexResult>(found->second);
      if (result) return result->success;
    }
#endif
    if (!request.message<AppendEntries>()) return false;
    const NodeState& leader = *request.received->after->after;
    const NodeState& follower = states_.at(request.node);
    return states_.at(request.sender()).match_index(request.node) >=
               leader.last_index &&
           follower.term_at(leader.last_index) ==
               leader.term_at(leader.last_index) &&
           follower.commit_index >= leader.commit_index;
  }

  std::string links_text(bool is_stuck) const {
    std::vector<std::string> order;
    std::map<std::string, std::string> links;  // by what is said on them
    for (const auto& [exchange, requests] : requests_) {
      const RunEvent& request = last_of(requests);
      const NodeState& sender = states_.at(request.sender());
      if (!sender.is_running || !states_.at(request.node).is_running) continue;
      // A leader may be stuck because it has stopped sending something.
      const NodeState& then = *request.received->after->after;
      const bool is_of_leader =
          sender.leads() && then.leads() && then.term() == sender.term();
      const bool lags = sender.peers.contains(request.node) &&
                        states_.at(request.node).last_index < sender.last_index;
      if (!is_recent(request) && !(is_of_leader && lags)) continue;
      if (keeps_up(request) == is_stuck) continue;
      const std::string said = exchange_text(request);
      if (!links.contains(said)) order.push_back(said);
      std::string& list = links[said];
      if (!list.empty()) list += ", ";
      list += std::to_string(request.sender()) + "->" +
              std::to_string(request.node);
    }
    std::string lines;
    for (const std::string& said : order)
      lines += paragraph(links[said] + ": " + said, "  - ");
    return lines;
  }

  std::string exchange_text(const RunEvent& request) const {
    const Message& message = request.received->letter->message;
    const bool shows_round =
        waiting_request() && waiting_request()->answer.request.is_read;
    std::string text = kind_name(message) + fields_text(message, shows_round);
    if (!is_recent(request))
      text += ", for the last time at " + seconds_in(request.at) + ",";
    const auto response = responses_.find(&request);
    const Message* result =
        response == responses_.end() ? nullptr : response->second;
    if (!result && request.is_reply_sent) result = &*request.reply;
    text +=
        " gets " + (result ? fields_text(*result, shows_round) : "no response");
    if (const auto* vote = request.decided<decision::Votes>();
        vote && !vote->is_granted) {
      text += reason_to_refuse(request.node, *vote);
    }
    const NodeState& sender = states_.at(request.sender());
    if (is_recent(request) && request.message<AppendEntries>() &&
        sender.peers.contains(request.node)) {
      const NodeState::Peer& peer = sender.peers.at(request.node);
      text += ". The leader has nextIndex " + std::to_string(peer.next_index) +
              " and matchIndex " + std::to_string(peer.match_index);
    }
    return text + ".";
  }

  // If no node leads, says which running nodes do not even try.
  std::string election_text() const {
    std::set<NodeId> idle;
    for (const auto& [id, node] : states_) {
      if (node.leads()) return "";
      if (node.is_running) idle.insert(id);
    }
    for (const RunEvent& event : record_.events()) {
      if (!is_recent(event)) continue;
      if (event.decided<decision::Campaigns>()) idle.erase(event.node);
#if RAFT_HAS_ELECTIONS
      if (event.message<ReadIndex>()) continue;
#endif
      // A variant of Raft may ask for votes with a request of its own.
      if (event.received && is_request(event.received->letter->message))
        idle.erase(event.sender());
    }
    if (idle.empty() || !RAFT_HAS_ELECTIONS) return "";
    return paragraph("No node leads, and " + node_names(idle) +
                     (idle.size() == 1 ? " does" : " do") +
                     " not ask for votes.");
  }

  // A client's last request, preferably at a leader. Null if none is recent.
  const RunEvent* waiting_request() const {
    const RunEvent* found = nullptr;
    for (const RunEvent& event : record_.events()) {
      if (event.kind != RunEvent::kRequest || !is_recent(event)) continue;
      if (!found || event.after->leads() || !found->after->leads())
        found = &event;
    }
    return found;
  }

  std::string client_text() const {
    const RunEvent* request = waiting_request();
    if (request == nullptr) return "";
    const ClientRequest& asked = request->answer.request;
    std::string outcome = "has had no response from it lately";
    for (const RunEvent& event : record_.events()) {
      const ClientRequest& one = event.answer.request;
      if (event.kind == RunEvent::kResponse && event.node == request->node &&
          is_recent(event) && one.client == asked.client &&
          one.is_read == asked.is_read) {
        outcome = "was last told \"" + outcome_name(event.answer) + "\"";
      }
    }
    return paragraph("A client keeps asking " + node_name(request->node) +
                     " for " + request_name(asked) + ", and " + outcome + ".");
  }

  const RunRecord& record_;
  const std::map<NodeId, NodeState> states_;  // at the end
  std::map<Exchange, std::vector<const RunEvent*>> requests_;  // their arrivals
  std::map<const RunEvent*, const Message*> responses_;  // that have arrived
};

}  // namespace

std::string stuck_links(const RunRecord& record) {
  return StuckLinks(record).text();
}

}  // namespace raft
