#include "tests/sim/story/narrator.h"

#include <algorithm>
#include <vector>

#include "tests/sim/run/message_words.h"
#include "tests/sim/story/paragraph.h"
#include "tests/sim/story/state_words.h"
#include "tests/support/message_fields.h"

namespace raft {
namespace {

// A story may exceed its lines by so many before it loses a cause.
constexpr std::ptrdiff_t kExtraLinesMax = 14;

// What a node does in one step, as in {"gets ...", "responds ..."}.
using Actions = std::vector<std::string>;

bool is_about_own_election(const RunEvent& event) {
  return event.decided<decision::Wins>() ||
         event.decided<decision::Campaigns>();
}

class Narrator {
 public:
  explicit Narrator(const Story& story) : story_(story) {}

  std::string text() {
    for (const auto& [number, step] : story_.steps) add(step);
    std::string list;
    for (std::size_t i = 0; i < items_.size(); ++i) {
      const Item& item = items_[i];
      std::string sentences =
          "Node " + std::to_string(item.event->node) + item.predicate;
      if (!item.others.empty()) {
        sentences += item.others.size() == 1 ? " So does " : " So do ";
        sentences += node_names(item.others) + ".";
      }
      const std::string place = (i < 9 ? " " : "") + std::to_string(i + 1);
      list += paragraph(sentences,
                        place + "  " + seconds_in(item.event->at) + "  ");
    }
    return story_.epilogue.empty() ? list : list + paragraph(story_.epilogue);
  }

 private:
  // One item of the list. Nodes that do the same in a row share it.
  struct Item {
    const RunEvent* event = nullptr;
    std::string predicate = {};
    std::set<NodeId> others = {};
  };

  void add(const Story::Step& step) {
    const RunEvent& event = *step.event;
    const Actions actions = actions_of(event);
    if (actions.empty()) return;
    std::string predicate = state_before(event) + " " + actions.front() + ".";
    for (std::size_t i = 1; i < actions.size(); ++i)
      predicate += " It " + actions[i] + ".";
    if (!step.remark.empty()) predicate += " " + step.remark;
    if (!items_.empty() && items_.back().predicate == predicate &&
        items_.back().event->node != event.node) {
      items_.back().others.insert(event.node);
    } else {
      items_.push_back({.event = &event, .predicate = predicate});
    }
    places_[&event] = items_.size();
  }

  // The part of the node's state that the step depends on, in parentheses.
  std::string state_before(const RunEvent& event) const {
    const NodeState& node = *event.before;
    const bool is_read =
        event.kind == RunEvent::kResponse && event.answer.request.is_read;
    const bool gets_request =
        event.received && is_request(event.received->letter->message);
    if (event.kind != RunEvent::kInput && !is_read) return "";
    if (is_about_own_election(event) && !tells_message(event)) return "";
    std::string text = (node.leads() ? "leads " : "") + term_name(node.term());
    if (gets_request && !node.leads())
      text += ", last " + entry_of(node, node.last_index);
    if (const auto* args = event.message<AppendEntries>()) {
      const Index prev = args->prev_log_index;
      const bool has_other =
          node.term_at(prev) != 0 && node.term_at(prev) != args->prev_log_term;
      if (has_other && prev != node.last_index)
        text += ", has " + entry_of(node, prev);
    }
#if RAFT_HAS_ELECTIONS
    if (event.message<ReadIndexResult>() && node.read_index_id != 0) {
      text += ", awaits " + read_id_name(node.read_index_id);
    }
#endif
    const bool changes_members = event.created && members_in(*event.created);
    const bool counts_majority =
        node.leads() && (is_read || commits_focus(event));
    if (changes_members || (story_.has_member_changes && counts_majority))
      text += ", members " + members_text(node.configuration.sets);
    if (event.loads_snapshot())
      text += ", commit " + entry_of(node, node.commit_index);
    // A leader commits first, and appends the next configuration in the same
    // input.
    if (changes_members && !commits_focus(event))
      return " (" + text + ", commit " +
             entry_of(node, event.after->commit_index) + ")";
    if (is_read || (gets_request && node.leads())) {
      text += ", commit " + entry_of(node, node.commit_index);
    }
    return " (" + text + ")";
  }

  Actions actions_of(const RunEvent& event) const {
    const ClientAnswer& answer = event.answer;
    switch (event.kind) {
      case RunEvent::kStart:
        return {
            (event.before->term() == 0 ? "starts with " : "restarts with ") +
            disk_of(*event.after) +
            (story_.has_member_changes
                 ? ". It uses " + configuration_of(*event.after)
                 : "")};
      case RunEvent::kCrash:
        return {crash_action(event)};
      case RunEvent::kTimeFault:
        return {event.fault};
      case RunEvent::kApply:
        return {apply_action(event)};
      case RunEvent::kSnapshot:
        return {snapshot_action(event)};
      case RunEvent::kRewrite:
        return {rewrite_action(event)};
      case RunEvent::kStore:
        return {"has its store at " + entry_name(event.after->last_applied)};
      case RunEvent::kRequest:
        return {"is asked for " + request_name(answer.request)};
      case RunEvent::kResponse:
        if (answer.request.is_read) {
          return {"serves " + request_name(answer.request) +
                  " from its store after " +
                  entry_name(event.after->last_applied)};
        }
        return {"responds to " + request_name(answer.request) + ": " +
                outcome_name(answer)};
      case RunEvent::kInput:
        break;
    }
    return actions_in_input(event);
  }

  Actions actions_in_input(const RunEvent& event) const {
    using namespace decision;
    Actions actions;
    if (tells_message(event)) actions.push_back("gets " + message_of(event));
    for (const Decision& one : event.decisions) {
      const bool is_told_below = std::holds_alternative<Appends>(one) ||
                                 std::holds_alternative<Commits>(one) ||
                                 std::holds_alternative<UsesConfiguration>(one);
      const bool is_advice = std::holds_alternative<WaitsForEntry>(one) ||
                             std::holds_alternative<FindsLoss>(one);
      if (is_told_below || is_advice ||
          std::holds_alternative<LearnsOfTerm>(one))
        continue;
      actions.push_back(logged_action(event, one));
    }
    add_changes(event, actions);
    if (event.reply) actions.push_back(reply_of(event));
    return actions;
  }

  std::string reply_of(const RunEvent& event) const {
    const std::string fields = fields_text(*event.reply, story_.is_about_read);
    if (!event.is_reply_sent)
      return "queues the response " + fields + ", which has not left";
    // Only the guard responds with term 0.
    if (claims_in(*event.reply, kNoNode).term == 0)
      return "has its guard reject that";
    return "responds " + fields +
           (event.replies_before_disk ? ", before its disk has that" : "");
  }

  // The changes of the node's state for which a server logs no reason.
  void add_changes(const RunEvent& event, Actions& actions) const {
    const NodeState& before = *event.before;
    const NodeState& after = *event.after;
    if (after.term() < before.term())
      actions.push_back("returns to " + term_name(after.term()));
    if (after.term() <= before.term() && before.ballot.voted_for != kNoNode &&
        after.ballot.voted_for == kNoNode) {
      actions.push_back("forgets its vote for " +
                        node_name(before.ballot.voted_for));
    }
    if (after.commit_index < before.commit_index)
      actions.push_back("lowers its commitIndex to " +
                        std::to_string(after.commit_index));
    const bool counts_vote = after.votes.contains(event.sender()) &&
                             !before.votes.contains(event.sender());
    if (counts_vote && !is_about_own_election(event))
      actions.push_back("counts it");
    if (event.decided<decision::InstallsSnapshot>()) {
      actions.push_back("had " + log_of(before) + ", and now has " +
                        log_of(after));
    }
    if (shows_configuration(event)) {
      actions.push_back((after.configuration == before.configuration
                             ? "uses "
                             : "now uses ") +
                        configuration_of(after));
    }
    for (const auto& [peer, progress] : after.peers) {
      if (!after.leads() || progress.match_index == before.match_index(peer))
        continue;
      if (story_.is_about_read) continue;
      actions.push_back("sets the matchIndex of " + node_name(peer) + " to " +
                        std::to_string(progress.match_index));
    }
    if (commits_focus(event) && !event.loads_snapshot()) {
      actions.push_back(commit_of(event));
    }
    if (event.created) {
      actions.push_back("appends " +
                        entry_id(event.created->index, event.created->term) +
                        ", " + content_of(*event.created));
    }
  }

  // True if the step changes the node's configuration, might have changed it,
  // or counts votes by it. A leader's own change is told as its entry.
  bool shows_configuration(const RunEvent& event) const {
    if (!story_.has_member_changes) return false;
    if (event.created && members_in(*event.created)) return false;
    return event.before->configuration != event.after->configuration ||
           event.before->logged_configuration !=
               event.after->logged_configuration ||
           event.loads_snapshot() || event.decided<decision::Wins>();
  }

  bool commits_focus(const RunEvent& event) const {
    return event.before->commit_index < story_.focus &&
           story_.focus <= event.after->commit_index;
  }

  std::string commit_of(const RunEvent& event) const {
    const NodeState& node = *event.after;
    const std::string entry = entry_of(node, story_.focus);
    std::string text = "commits up to " + entry_of(node, node.commit_index);
    if (!node.leads()) {
      return node.commit_index == story_.focus
                 ? text
                 : text + ", and so its entry " + entry;
    }
    std::set<NodeId> counted;
    std::set<NodeId> holders;
    for (const auto& [id, durable] : event.durable) {
      if (event.before->match_index(id) >= node.commit_index)
        counted.insert(id);
      if (durable >= story_.focus) holders.insert(id);
    }
    return text + ", which its matchIndex has on " +
           (counted.empty() ? "no follower" : node_names(counted)) +
           ". Entry " + entry + " is durable on " + node_names(holders);
  }

  // The last vote before a win or a candidacy is told only beside its request.
  bool tells_message(const RunEvent& event) const {
    if (event.received == nullptr) return false;
    return !is_about_own_election(event) ||
           is_request(event.received->letter->message) ||
           places_.contains(event.received->request);
  }

  std::string message_of(const RunEvent& event) const {
    const SentMessage& sent = *event.received;
    const Message& message = sent.letter->message;
    const std::string sender = node_name(event.sender());
    std::string text =
        event.detour == Transit::Detour::kRepeated ? "a late copy of " : "";
    if (const auto request = places_.find(sent.request);
        request != places_.end()) {
      text += sender + "'s response to step " + std::to_string(request->second);
      if (!sent.request->reply)
        text += " " + fields_text(message, story_.is_about_read);
    } else {
      text += kind_name(message) + fields_text(message, story_.is_about_read) +
              " from " + sender;
      text += lateness_of(event);
    }
    if (event.detour == Transit::Detour::kHeld)
      text += ", which a partition has held";
    return text;
  }

  // Says so if the story has a later step of the message's sender.
  std::string lateness_of(const RunEvent& event) const {
    for (std::size_t i = 0; i < items_.size(); ++i) {
      const RunEvent& told = *items_[i].event;
      if (told.node == event.sender() &&
          told.number > event.received->after->number) {
        return ", sent before step " + std::to_string(i + 1);
      }
    }
    return "";
  }

  const Story& story_;
  std::vector<Item> items_;
  std::map<const RunEvent*, std::size_t> places_;  // in the list, from 1
};

// Drops the earliest steps of this importance, until the story fits. Returns
// how many it has dropped.
std::size_t shorten(Story& story,
                    Story::Importance importance,
                    std::ptrdiff_t lines) {
  const std::size_t steps = story.steps.size();
  while (std::ranges::count(Narrator(story).text(), '\n') > lines) {
    const auto first = std::ranges::find_if(story.steps, [&](const auto& step) {
      return step.second.importance == importance;
    });
    if (first == story.steps.end()) break;
    story.steps.erase(first);
  }
  return steps - story.steps.size();
}

}  // namespace

std::string narrate(Story story, std::ptrdiff_t lines) {
  shorten(story, Story::kBackground, lines);
  const bool lacks_causes =
      shorten(story, Story::kCause, lines + kExtraLinesMax) > 0;
  return (lacks_causes ? "(Some earlier causes are left out.)\n" : "") +
         Narrator(story).text();
}

}  // namespace raft
