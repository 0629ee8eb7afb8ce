// The causes of a wrong result that a client has got.
#include <algorithm>

#include "tests/sim/parts/history_judge.h"
#include "tests/sim/story/cause_finder.h"

namespace raft {
namespace {

// True if the get, which is done, has found the operation's value in its key.
bool has_found(const ClientAnswer& answer, const ClientOperation& get) {
  if (answer.request.probe) {
    return answer.request.key == get.key && answer.value == get.value;
  }
  for (ClientId client = 1; client <= answer.serials.size(); ++client) {
    if (key_of(client) != get.key) continue;
    return std::to_string(answer.serials[client - 1]) ==
           get.value.value_or("0");
  }
  return false;
}

std::uint64_t read_round_in([[maybe_unused]] const RunEvent& result) {
#if RAFT_HAS_ELECTIONS
  return result.message<AppendEntriesResult>()->read_round;
#else
  return 0;
#endif
}

}  // namespace

// Null if the operation has no response, or is a look into a store at the end.
const RunEvent* CauseFinder::response_to(
    const ClientOperation& operation) const {
  const bool is_done = operation.outcome == ClientOperation::Outcome::kDone;
  return last(operation.responder, story_.end, [&](const RunEvent& event) {
    const ClientAnswer& answer = event.answer;
    if (event.kind != RunEvent::kResponse || event.at > operation.returned)
      return false;
    if (answer.request.is_read != operation.is_get) return false;
    if ((answer.status == AnswerStatus::kDone) != is_done) return false;
    if (request_of(event)->at < operation.invoked) return false;
    return operation.is_get ? has_found(answer, operation)
                            : answer.request.command == operation.command;
  });
}

const RunEvent* CauseFinder::request_of(const RunEvent& response) const {
  const ClientRequest& asked = response.answer.request;
  return last(response.node, response.number, [&](const RunEvent& event) {
    const ClientRequest& one = event.answer.request;
    return event.kind == RunEvent::kRequest && one.client == asked.client &&
           one.number == asked.number && one.probe == asked.probe &&
           one.command == asked.command;
  });
}

// `evidence` is that of a HistoryVerdict: it ends with the impossible get.
void CauseFinder::explain_history(const ClientHistory& evidence) {
  const ClientOperation& get = evidence.back();
  const ClientOperation& contradicted =
      evidence[evidence.size() < 2 ? 0 : evidence.size() - 2];
  story_.is_about_read =
      contradicted.outcome == ClientOperation::Outcome::kDone;

  std::size_t end = 0;
  for (const ClientOperation* operation : {&contradicted, &get}) {
    const RunEvent* response = response_to(*operation);
    end = std::max(end, response ? response->number + 1 : story_.end);
    if (response == nullptr && operation->is_get) {
      story_.epilogue += "In the end, the store of " +
                         node_name(operation->responder) + " has " +
                         key_and_value_of(*operation) + ". ";
    }
    if (response == nullptr) continue;
    if (!operation->is_get) {
      explain_write(*response);
      continue;
    }
    tell(response, Story::kBreach);
    story_.steps[response->number].remark =
        "It finds " + key_and_value_of(*operation) + ".";
    if (operation == &get && story_.is_about_read) explain_read(*response);
  }
  story_.end = end;

  for (const ClientOperation& put : record_.sim().history()) {
    if (put.is_get || put.key != contradicted.key ||
        put.value != contradicted.value)
      continue;
    explain_applying(put.command, get.responder);
  }
}

// Tells the request, the index that it was given, and the response.
void CauseFinder::explain_write(const RunEvent& response) {
  const RunEvent* request = request_of(response);
  tell(request, Story::kBreach);
  tell(&response, Story::kBreach);
  const auto meanwhile = all([&](const RunEvent& event) {
    return event.node == response.node && request->number < event.number &&
           event.number < response.number;
  });
  Index index = 0;
  for (const RunEvent* event : meanwhile) {
    if (event->created &&
        event->created->command == response.answer.request.command) {
      index = event->created->index;
      tell(event, Story::kBreach);
    }
    const bool replaces_it =
        event->before->term_at(index) != event->after->term_at(index);
    if (replaces_it || event->decided<decision::StepsDown>())
      tell(event, Story::kCause);
  }
}

// Tells how the command was first committed, and what `node` has made of it and
// of the entry in the story's focus.
void CauseFinder::explain_applying(const std::string& command, NodeId node) {
  const auto applies = all([&](const RunEvent& event) {
    const auto* apply = event.decided<decision::Applies>();
    return apply && (apply->command == command || apply->index == story_.focus);
  });
  if (applies.empty()) return;
  const RunEvent& first = *applies.front();
  const Index index = first.decided<decision::Applies>()->index;
  story_.focus = index;
  const Term term = first.after->term_at(index);
  for (const RunEvent* origin : all([&](const RunEvent& event) {
         return event.created && event.created->index == index &&
                event.created->term == term;
       })) {
    tell(origin, Story::kCause);
  }
  const RunEvent* commit =
      last(first.node, first.number, [&](const RunEvent& event) {
        return event.before->commit_index < index;
      });
  tell(commit, Story::kCause);
  if (first.after->leads()) tell(win_before(first), Story::kCause);
  const RunEvent* latest = nullptr;
  for (const RunEvent* apply : applies) {
    if (apply->node != node) continue;
    latest = apply_of(apply->decided<decision::Applies>()->index, node);
    tell(latest, Story::kCause);
  }
  if (latest) explain_session(*latest);
  explain_store(node, story_.end);
  tell(last(node,
            story_.end,
            [&](const RunEvent& event) {
              return event.number > first.number &&
                     event.decided<decision::InstallsSnapshot>();
            }),
       Story::kCause);
}

// Tells what the node has heard that could confirm the read.
void CauseFinder::explain_read(const RunEvent& response) {
  const RunEvent& request = *request_of(response);
  tell(&request, Story::kBreach);
  if (response.after->leads()) return explain_confirmation(request, response);
#if RAFT_HAS_ELECTIONS
  const auto meanwhile = all([&](const RunEvent& event) {
    return event.node == response.node && request.number < event.number &&
           event.number < response.number;
  });
  // Of several results, tell the last one that allows the state that was read.
  const RunEvent* arrival = nullptr;
  for (const RunEvent* event : meanwhile) {
    if (event->decided<decision::StepsDown>()) tell(event, Story::kCause);
    const auto* result = event->message<ReadIndexResult>();
    if (result == nullptr || !result->success) continue;
    if (!arrival || result->read_index <= response.after->last_applied)
      arrival = event;
  }
  if (arrival == nullptr) {
    story_.steps[response.number].remark +=
        " No read index has arrived since the request.";
    return;
  }
  tell(arrival, Story::kBreach);
  const SentMessage& result = *arrival->received;
  if (result.request == nullptr) return;
  tell(win_before(*result.request), Story::kCause);
  if (!result.request->reply)
    explain_confirmation(*result.request, *result.after);
#endif
}

// A leader has got the `request` of a read, and has served it after `done`.
// Tells each follower's response with the latest read round.
void CauseFinder::explain_confirmation(const RunEvent& request,
                                       const RunEvent& done) {
  const RunEvent* win = win_before(done);
  tell(win, Story::kCause);
  explain_configuration(done, Story::kCause);
  const auto in_office = all([&](const RunEvent& event) {
    return event.node == done.node && (!win || win->number < event.number) &&
           event.number <= done.number;
  });
  std::map<NodeId, const RunEvent*> latest;  // by follower
  const RunEvent* newest = nullptr;
  for (const RunEvent* event : in_office) {
    if (!event->message<AppendEntriesResult>()) continue;
    newest = event;
    const RunEvent*& known = latest[event->sender()];
    if (!known || read_round_in(*known) <= read_round_in(*event)) known = event;
  }
  if (explain_rounds(request, in_office)) return;
  for (const auto& [follower, arrival] : latest) {
    const bool matters = arrival == newest || arrival->number > request.number;
    tell(arrival, matters ? Story::kCause : Story::kBackground);
  }
  if (newest == nullptr || newest->number < request.number) {
    story_.steps[request.number].remark =
        "It serves this before it hears from a follower again.";
    explain_lease(newest ? *newest : request, done);
  }
}

// Tells the responses that the leader has counted for another round than their
// own, after the `request` of a read, and how both rounds have begun. Returns
// false if there are none.
bool CauseFinder::explain_rounds(
    const RunEvent& request, const std::vector<const RunEvent*>& in_office) {
  std::set<NodeId> followers;
  for (const RunEvent* arrival : in_office) {
    if (arrival->number < request.number ||
        !arrival->message<AppendEntriesResult>())
      continue;
    const NodeId follower = arrival->sender();
    const std::uint64_t counted = arrival->after->acked_read_round(follower);
    const bool is_plain =
        counted == arrival->before->acked_read_round(follower) ||
        counted == read_round_in(*arrival);
    if (is_plain || !followers.insert(follower).second) continue;
    remark_on(*arrival,
              Story::kBreach,
              "It counts that for read round " + std::to_string(counted) + ".");
    for (const RunEvent* event : in_office) {
      const std::uint64_t round = event->after->read_round;
      if (round == event->before->read_round) continue;
      if (round != counted && round != read_round_in(*arrival)) continue;
      remark_on(*event,
                Story::kCause,
                "Its read round is now " + std::to_string(round) + ".");
    }
  }
  return !followers.empty();
}

// The leader has relied on the time since it has last `heard` of a follower. So
// tell who has voted for another leader meanwhile, and what their clocks did.
void CauseFinder::explain_lease(const RunEvent& heard, const RunEvent& done) {
  const auto tell_clock = [&](NodeId node, const RunEvent& until) {
    tell(last(node,
              until.number,
              [&](const RunEvent& event) {
                return event.kind == RunEvent::kTimeFault &&
                       event.number > heard.number;
              }),
         Story::kCause);
  };
  tell_clock(done.node, done);
  const auto wins = all([&](const RunEvent& event) {
    return event.decided<decision::Wins>() && event.number < done.number &&
           event.after->term() > done.after->term();
  });
  if (wins.empty()) return;
  const RunEvent& rival = *wins.front();
  explain_win(&rival, Story::kCause);
  for (const NodeId voter : rival.after->votes) tell_clock(voter, rival);
}

}  // namespace raft
