#include "tests/sim/story/causes.h"

#include <algorithm>

#include "tests/sim/story/cause_finder.h"

namespace raft {
namespace {

bool is_win(const RunEvent& event) {
  return event.decided<decision::Wins>() != nullptr;
}

bool commits(const RunEvent& event, Index index) {
  return event.kind == RunEvent::kInput && event.before->commit_index < index &&
         index <= event.after->commit_index;
}

// The first entry of the node's log that the received message contradicts, or
// 0.
Index contradicted_entry(const RunEvent& event) {
  const auto* args = event.message<AppendEntries>();
  if (args == nullptr) return 0;
  for (const Entry& entry : args->entries) {
    const Term own = event.before->term_at(entry.index);
    if (own != 0 && own != entry.term) return entry.index;
  }
  return 0;
}

}  // namespace

Story find_causes(const RunRecord& record, const Violation& violation) {
  return CauseFinder(record).find(violation);
}

Story CauseFinder::find(const Violation& violation) {
  const ViolationSubject& subject = violation.subject;
  story_ = {.end = record_.events().size(), .focus = subject.index};
  if (violation.lacks_progress()) {
    explain_standstill();
  } else if (!subject.operations.empty()) {
    explain_history(subject.operations);
  } else if (violation.property == guarantees::kSnapshotEqualsEntries.name) {
    explain_store(subject.node, story_.end);
  } else if (!subject.key.empty()) {
    explain_key(subject);
  } else if (!subject.command.empty()) {
    const auto responses = all([&](const RunEvent& event) {
      return event.kind == RunEvent::kResponse &&
             event.answer.status == AnswerStatus::kDone &&
             !event.answer.request.is_read &&
             event.answer.request.command == subject.command;
    });
    if (!responses.empty() && !subject.is_about_applying)
      explain_write(*responses.back());
    explain_applying(subject.command, subject.node);
  } else if (subject.term != 0) {
    explain_term(subject.term);
  } else if (violation.property == guarantees::kLeaderCompleteness.name) {
    explain_win(last(subject.node, story_.end, is_win), Story::kBreach);
    explain_entry(subject.index, subject.node);
  } else if (violation.property == guarantees::kStateMachineSafety.name) {
    explain_entry(subject.index, subject.node);
  } else if (violation.property == guarantees::kRestarts.name ||
             (violation.property == kCheckFailed && record_.is_starting())) {
    explain_failed_start(record_.last_active());
  } else {
    explain_last_step(subject.node == kNoNode ? record_.last_active()
                                              : subject.node);
  }
  if (subject.is_about_applying) {
    tell(last(subject.node,
              story_.end,
              [&](const RunEvent& event) {
                const auto* apply = event.decided<decision::Applies>();
                return apply && apply->index == subject.index;
              }),
         Story::kBreach);
  }
  if (subject.other_node != kNoNode)
    explain_entry(subject.index, subject.other_node);
  explain_states();
  story_.has_member_changes = !all([](const RunEvent& event) {
                                 return event.after->configuration.index > 0;
                               }).empty();
  return story_;
}

const RunEvent* CauseFinder::last(NodeId node,
                                  std::size_t end,
                                  const Condition& is_it) const {
  while (end > 0) {
    const RunEvent& event = record_.events()[--end];
    if (event.node == node && is_it(event)) return &event;
  }
  return nullptr;
}

std::vector<const RunEvent*> CauseFinder::all(const Condition& is_it) const {
  std::vector<const RunEvent*> found;
  for (const RunEvent& event : record_.events()) {
    if (event.number < story_.end && is_it(event)) found.push_back(&event);
  }
  return found;
}

void CauseFinder::tell(const RunEvent* event, Importance importance) {
  if (event == nullptr) return;
  Story::Step& step = story_.steps[event->number];
  step.event = event;
  step.importance = std::max(step.importance, importance);
  // The last vote before a win or a candidacy matters no more than the others.
  const bool ends_count =
      is_win(*event) || event->decided<decision::Campaigns>();
  if (event->received && !ends_count)
    tell(event->received->request, importance);
}

// The arrival of a response is a step of its own only if the response is late.
void CauseFinder::tell_response(const RunEvent* arrival,
                                Importance importance) {
  if (arrival == nullptr) return;
  const RunEvent* request =
      arrival->received ? arrival->received->request : nullptr;
  if (request == nullptr) return tell(arrival, importance);
  const NodeState& asker = *request->received->after->after;
  const bool is_late = arrival->detour != Transit::Detour::kNone ||
                       asker.term() != arrival->before->term() ||
                       asker.role != arrival->before->role;
  tell(request, importance);
  if (is_late) tell(arrival, importance);
}

void CauseFinder::remark_on(const RunEvent& event,
                            Importance importance,
                            const std::string& sentence) {
  tell(&event, importance);
  std::string& remark = story_.steps[event.number].remark;
  if (!remark.contains(sentence)) remark += " " + sentence;
}

const RunEvent* CauseFinder::win_before(const RunEvent& leaders_event) const {
  return last(leaders_event.node, leaders_event.number + 1, is_win);
}

// For a failure that names no election, commit or client, such as a CHECK.
void CauseFinder::explain_last_step(NodeId node) {
  const auto tell_last = [&](const Condition& is_it, Importance importance) {
    const RunEvent* event = last(node, story_.end, is_it);
    tell(event, importance);
    return event;
  };
  tell_last(
      [](const RunEvent& it) {
        return !it.decisions.empty() && it.kind == RunEvent::kInput;
      },
      Story::kBreach);
  tell_last(
      [](const RunEvent& it) {
        return it.kind == RunEvent::kInput && loses_entries(it);
      },
      Story::kCause);
  tell_last(
      [](const RunEvent& it) {
        return it.kind == RunEvent::kStart && it.before->last_index > 0;
      },
      Story::kCause);
#if RAFT_HAS_SNAPSHOTS
  tell_last(
      [](const RunEvent& it) {
        return it.kind == RunEvent::kInput &&
               it.before->snapshot_index != it.after->snapshot_index;
      },
      Story::kCause);
  tell_last(
      [](const RunEvent& it) {
        return it.message<InstallSnapshot>() != nullptr;
      },
      Story::kBackground);
#endif
  const RunEvent* message =
      tell_last([](const RunEvent& it) { return it.received != nullptr; },
                Story::kBreach);
  if (story_.focus == 0 && message) story_.focus = contradicted_entry(*message);
  if (story_.focus != 0) return explain_entry(story_.focus, node);
  // The table of the logs shows the entries around the focus.
  if (message) story_.focus = message->after->last_index;
}

// Tells what the node has left on its disk.
void CauseFinder::explain_failed_start(NodeId node) {
  const auto tell_last = [&](const Condition& is_it) {
    tell(last(node, story_.end, is_it), Story::kBreach);
  };
  tell_last([](const RunEvent& it) {
    return it.kind == RunEvent::kInput &&
           it.before->last_index != it.after->last_index;
  });
  tell_last([](const RunEvent& it) {
    return it.kind == RunEvent::kInput &&
           it.before->snapshot_index != it.after->snapshot_index;
  });
  tell_last([](const RunEvent& it) {
    return it.kind == RunEvent::kCrash && it.before->is_running;
  });
  if (const RunEvent* rewrite = last(node, story_.end, is_rewrite)) {
    tell(rewrite, Story::kBreach);
    explain_configuration(*rewrite, Story::kCause);
  }
  story_.epilogue =
      "Then " + node_name(node) + " fails to start from its disk.";
}

// The term has two leaders, so each change of a vote in it may matter.
void CauseFinder::explain_term(Term term) {
  std::set<NodeId> voters;
  for (const RunEvent* win : all(is_win)) {
    if (win->after->term() != term) continue;
    explain_win(win, Story::kBreach);
    voters.insert(win->after->votes.begin(), win->after->votes.end());
  }
  for (const RunEvent* event :
       all([&](const RunEvent& it) { return voters.contains(it.node); })) {
    const Ballot before = event->before->ballot;
    const Ballot after = event->after->ballot;
    const bool gives_vote =
        after.current_term == term && after.voted_for != kNoNode;
    const bool had_vote =
        before.current_term == term && before.voted_for != kNoNode;
    const bool loses_vote = had_vote && after.current_term <= term;
    if (before != after && (gives_vote || loses_vote))
      tell(event, Story::kCause);
  }
}

void CauseFinder::explain_win(const RunEvent* win, Importance importance) {
  if (win == nullptr) return;
  tell(win, importance);
  const Importance of_causes = std::min(importance, Story::kCause);
  for (const NodeId voter : win->after->votes) {
    if (voter == win->node) continue;
    const auto counts_vote = [voter](const RunEvent& event) {
      return !event.before->votes.contains(voter) &&
             event.after->votes.contains(voter);
    };
    tell_response(last(win->node, win->number + 1, counts_vote), of_causes);
  }
  explain_configuration(*win, of_causes);
}

// Tells where the configuration by which the node counts a majority comes from,
// and which one it has replaced.
void CauseFinder::explain_configuration(const RunEvent& event,
                                        Importance importance) {
  const auto origin_of = [this](const RunEvent& user) -> const RunEvent* {
    const Index index = user.before->configuration.index;
    const Term term = user.before->term_at(index);
    const auto found = all([&](const RunEvent& it) {
      return it.number < user.number && it.created &&
             it.created->index == index && members_in(*it.created);
    });
    for (const RunEvent* one : found) {
      if (one->created->term == term) return one;
    }
    return found.empty() ? nullptr : found.back();
  };
  const RunEvent* origin = origin_of(event);
  if (origin == nullptr) return;
  tell(origin, importance);
  tell(origin_of(*origin), Story::kBackground);
}

// Tells who has created, committed and lost the entries at this index.
void CauseFinder::explain_entry(Index index, NodeId culprit) {
  const auto is_commit = [index](const RunEvent& it) {
    return commits(it, index);
  };
  const auto is_change = [index](const RunEvent& it) {
    return changes_entry(it, index);
  };
  std::set<Term> committed;  // the terms of such entries
  for (const RunEvent* commit : all(is_commit)) {
    const Term term = commit->after->term_at(index);
    if (term == 0 || !committed.insert(term).second) continue;
    explain_commit(*commit, Story::kBreach);
  }
  tell(last(culprit, story_.end, is_commit), Story::kBreach);
  const RunEvent* culprits = last(culprit, story_.end, is_change);
  tell(culprits, Story::kCause);
  for (const RunEvent* change : all(is_change)) {
    if (committed.contains(change->before->term_at(index)))
      tell(change, Story::kCause);
    const Term term = change->after->term_at(index);
    const bool is_culprits =
        culprits && culprits->after->term_at(index) == term;
    if (!change->created || !(committed.contains(term) || is_culprits))
      continue;
    tell(change, Story::kCause);
    tell(win_before(*change), Story::kBackground);
  }
}

void CauseFinder::explain_commit(const RunEvent& commit,
                                 Importance importance) {
  tell(&commit, importance);
  if (!commit.after->leads()) return;
  tell(win_before(commit), Story::kBackground);
  explain_configuration(commit, std::min(importance, Story::kCause));
  const Index index = story_.focus;
  for (const auto& [id, durable] : commit.durable) {
    const NodeId peer = id;
    if (commit.before->match_index(peer) < index) continue;
    const auto counts_copy = [&](const RunEvent& event) {
      return event.before->match_index(peer) < index &&
             index <= event.after->match_index(peer);
    };
    // The commit's own sentence says which disks have the entry.
    const bool is_plain =
        durable >= index && record_.states_at(commit.number).at(peer).term() ==
                                commit.after->term();
    tell_response(last(commit.node, commit.number + 1, counts_copy),
                  is_plain ? Story::kBackground : Story::kCause);
  }
}

// stuck_links.h shows the present. This tells how the nodes got there.
void CauseFinder::explain_standstill() {
  const auto wins = all(is_win);
  if (!wins.empty()) tell(wins.back(), Story::kBreach);
  const auto states = record_.states_at(story_.end);
  for (const auto& [id, state] : states) {
    const RunEvent& latest =
        *last(id, story_.end, [](const RunEvent&) { return true; });
    explain_configuration(latest, Story::kCause);
    explain_own_configuration(latest, Story::kCause);
    if (!state.leads()) continue;
    if (story_.focus == 0) story_.focus = state.commit_index + 1;
    for (const auto& [peer_id, progress] : state.peers) {
      const NodeId peer = peer_id;
      const bool has_all = progress.match_index == state.last_index &&
                           states.at(peer).term_at(state.last_index) ==
                               state.term_at(state.last_index);
      if (has_all || !states.at(peer).is_running) continue;
      const auto changes_match = [peer](const RunEvent& event) {
        return event.after->leads() && event.before->match_index(peer) !=
                                           event.after->match_index(peer);
      };
      const auto changes_log = [](const RunEvent& event) {
        return event.before->last_index != event.after->last_index;
      };
      if (progress.match_index > 0) {
        tell_response(last(id, story_.end, changes_match), Story::kCause);
      }
      tell(last(peer, story_.end, changes_log), Story::kCause);
    }
  }
}

}  // namespace raft
