// A step shows its node's term, vote, log and configuration. If ordinary
// replication does not explain them, this adds the steps that do.
#include <algorithm>

#include "tests/sim/run/message_words.h"
#include "tests/sim/story/cause_finder.h"

namespace raft {
namespace {

// A crash is left out, because the restart shows what it has lost.
bool takes_ballot_back(const RunEvent& event) {
  if (event.kind == RunEvent::kCrash) return false;
  const Ballot before = event.before->ballot;
  const Ballot after = event.after->ballot;
  if (after.current_term != before.current_term)
    return after.current_term < before.current_term;
  return before.voted_for != kNoNode && after.voted_for != before.voted_for;
}

bool loses_entries_without_conflict(const RunEvent& event) {
  const auto* deletion = event.decided<decision::Deletes>();
  return event.kind != RunEvent::kCrash && loses_entries(event) &&
         !(deletion && deletion->has_conflict);
}

bool is_start(const RunEvent& event) {
  return event.kind == RunEvent::kStart;
}

bool is_install(const RunEvent& event) {
  return event.decided<decision::InstallsSnapshot>() != nullptr;
}

}  // namespace

void CauseFinder::explain_states() {
  const auto steps = story_.steps;
  // The story may lose its background, and must then still explain the rest.
  for (const Importance importance : {Story::kBackground, Story::kCause}) {
    std::map<NodeId, const RunEvent*> earlier;
    for (const auto& [number, step] : steps) {
      if (step.importance < importance) continue;
      explain_state(*step.event, earlier[step.event->node], importance);
      earlier[step.event->node] = step.event;
    }
  }
}

// `earlier` is the node's previous step in the story, or null.
void CauseFinder::explain_state(const RunEvent& step,
                                const RunEvent* earlier,
                                Importance importance) {
  const auto last_change = [&](const Condition& is_it) {
    const RunEvent* change = last(step.node, step.number, is_it);
    return change && earlier && change->number <= earlier->number ? nullptr
                                                                  : change;
  };
  tell(last_change(takes_ballot_back), importance);
  if (earlier) {
    tell(last_change(is_start), importance);
    tell(last_change(is_install), importance);
    tell(last_change(loses_entries_without_conflict), importance);
  }
  const bool is_of_disk = is_start(step) || step.kind == RunEvent::kCrash;
  if (is_of_disk && loses_entries(step))
    tell(last(step.node, step.number, is_rewrite), importance);
  // Only a node that counts a majority depends on its configuration.
  const bool is_follower = step.after->role == Role::kFollower;
  explain_own_configuration(step,
                            is_follower ? Story::kBackground : importance);
}

// If the node does not use the latest configuration of its log, tells since
// when.
void CauseFinder::explain_own_configuration(const RunEvent& step,
                                            Importance importance) {
  if (step.before->uses_logged_configuration()) return;
  // A restart may only bring back what the node had before, so look past it.
  const RunEvent* usual = last(step.node, step.number, [](const RunEvent& it) {
    return it.after->is_running && it.after->uses_logged_configuration();
  });
  const RunEvent& change = *all([&](const RunEvent& it) {
                              return it.node == step.node &&
                                     (!usual || it.number > usual->number) &&
                                     !it.after->uses_logged_configuration();
                            }).front();
  const ConfigurationAt& logged = change.after->logged_configuration;
  const std::string entries =
      "the entries up to " + std::to_string(change.after->last_index);
  remark_on(change,
            importance,
            logged.index == 0 ? "None of " + entries + " is a configuration."
                              : "The latest configuration among " + entries +
                                    " is " + members_text(logged.sets) +
                                    ", in " + entry_name(logged.index) + ".");
  if (!change.loads_snapshot()) return;
  if (is_start(change))
    tell(last(change.node, change.number, is_rewrite), importance);
  const RunEvent* origin = origin_of_snapshot(change);
  tell(origin, importance);
  if (origin) explain_own_configuration(*origin, importance);
}

// Follows a snapshot back, from node to node, to the event that has taken it.
const RunEvent* CauseFinder::origin_of_snapshot(const RunEvent& load) const {
  const Index index = load.after->snapshot_index;
  const RunEvent* holder = &load;  // an event of a node that had the file
#if RAFT_HAS_SNAPSHOTS
  if (is_install(load)) {
    const RunEvent* chunk =
        last(load.node, load.number, [&](const RunEvent& it) {
          const auto* args = it.message<InstallSnapshot>();
          return args && args->last_included_index == index &&
                 args->term == it.after->term();
        });
    if (chunk == nullptr) return nullptr;
    holder = chunk->received->after;
  }
#endif
  const RunEvent* source =
      last(holder->node, holder->number + 1, [&](const RunEvent& it) {
        return (it.kind == RunEvent::kSnapshot && it.snapshot.index == index) ||
               (is_install(it) && it.after->snapshot_index == index);
      });
  return source && is_install(*source) ? origin_of_snapshot(*source) : source;
}

}  // namespace raft
