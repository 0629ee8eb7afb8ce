// The causes of a wrong value or session in a node's store.
#include <algorithm>

#include "tests/sim/story/cause_finder.h"

namespace raft {
namespace {

using decision::Applies;

// Of the writes of a key, or of one run of a replica, a story tells the last
// few.
constexpr int kWritesTold = 3;

bool executes(const RunEvent& apply) {
  const Applies::Outcome outcome = apply.decided<Applies>()->outcome;
  return outcome == Applies::kDone || outcome == Applies::kNotFound ||
         outcome == Applies::kConflict;
}

bool is_store(const RunEvent& event) {
  return event.kind == RunEvent::kStore;
}

}  // namespace

// The store to which the committed entries up to `index` lead, or null.
const StoreText* CauseFinder::right_store(Index index) const {
  const std::vector<StoreText>& stores = record_.sim().stores();
  return index == 0 || index > stores.size() ? nullptr : &stores[index - 1];
}

bool CauseFinder::has_wrong_store(const RunEvent& event) const {
  const StoreText* right = right_store(event.after->last_applied);
  return right != nullptr && *right != event.store;
}

// If the node's store is wrong before event `end`, tells how it has become so.
// Otherwise returns false.
bool CauseFinder::explain_store(NodeId node, std::size_t end) {
  const RunEvent* load = last(node, end, &RunEvent::loads_snapshot);
  const RunEvent* wrong = nullptr;  // the first such state since that load
  const RunEvent* previous = last(node, end, is_store);
  const auto is_since_load = [&](const RunEvent* event) {
    return event && (!load || event->number > load->number);
  };
  while (is_since_load(previous) && has_wrong_store(*previous)) {
    wrong = previous;
    previous = last(node, previous->number, is_store);
  }
  if (wrong == nullptr) return false;
  const Index index = wrong->after->last_applied;
  const StoreText& right = *right_store(index);
  const std::string item = first_difference(wrong->store, right);
  remark_on(*wrong,
            Story::kBreach,
            "It has " + item_text(wrong->store, item) +
                ", but the log leads to " + item_text(right, item) + ".");
  explain_item(item, index, node);

  const bool is_loaded = load && !is_since_load(previous);
  if (previous && !(is_loaded && load->kind == RunEvent::kStart)) {
    remark_on(*previous,
              Story::kCause,
              "It has " + item_text(previous->store, item) + ".");
  }
  if (is_loaded) explain_loaded_item(*load, item);
  const RunEvent* since = is_loaded ? load : previous;
  const auto uses = all([&](const RunEvent& it) {
    const bool is_write = it.kind == RunEvent::kApply ||
                          (it.kind == RunEvent::kRequest &&
                           !it.answer.request.is_read && !is_loaded);
    return is_write && it.node == node && it.number < wrong->number &&
           (!since || since->number < it.number);
  });
  const auto told = std::min<std::size_t>(uses.size(), kWritesTold);
  for (std::size_t i = 1; i <= told; ++i)
    tell(uses[uses.size() - i], Story::kCause);
  return true;
}

// Follows the item from the node that took the snapshot, through the file.
void CauseFinder::explain_loaded_item(const RunEvent& load,
                                      const std::string& item) {
  remark_on(load,
            Story::kBreach,
            load.store.empty() ? "The snapshot's file is damaged."
                               : "The snapshot's file, when decoded, has " +
                                     item_text(load.store, item) + ".");
  const RunEvent* origin = origin_of_snapshot(load);
  if (origin == nullptr) return;
  remark_on(*origin,
            Story::kBreach,
            "The copy has " + item_text(origin->store, item) + ".");
  if (explain_store(origin->node, origin->number)) return;
  explain_item(item, origin->after->last_applied, origin->node);
}

// Tells the last entry up to `index` that changes the item.
void CauseFinder::explain_item(const std::string& item,
                               Index index,
                               NodeId node) {
  const auto line_after = [&](Index entry) {
    const StoreText* store = right_store(entry);
    return store ? line_of_item(*store, item) : "";
  };
  while (index > 0 && line_after(index) == line_after(index - 1)) --index;
  const bool is_told = std::ranges::any_of(story_.steps, [&](const auto& step) {
    const RunEvent& event = *step.second.event;
    return event.kind == RunEvent::kApply &&
           event.decided<Applies>()->index == index;
  });
  if (!is_told) tell(apply_of(index, node), Story::kCause);
}

void CauseFinder::explain_key(const ViolationSubject& subject) {
  const bool is_explained =
      explain_store(subject.node, story_.end) || explain_disagreement();
  int writes_left = is_explained ? 1 : kWritesTold;
  for (Index index = subject.index; index > 0 && writes_left > 0; --index) {
    const auto command = decode(record_.sim().committed()[index - 1].command);
    const RunEvent* apply = apply_of(index, subject.node);
    if (!command || command->key != subject.key || !apply) continue;
    tell(apply, Story::kCause);
    explain_session(*apply);
    if (apply->decided<Applies>()->outcome == Applies::kDone) --writes_left;
  }
}

// Tells the client's last executed write before this one, what has become of
// its session since, and the last execution of this same write.
void CauseFinder::explain_session(const RunEvent& apply) {
  const Applies& write = *apply.decided<Applies>();
  const std::string client = client_of(write.command);
  if (client.empty()) return;
  bool has_execution = false;
  for (Index index = write.index - 1; index > 0; --index) {
    const RunEvent* earlier = apply_of(index, apply.node);
    if (earlier == nullptr) continue;
    if (!has_execution && earlier->evicted.contains(client))
      tell(earlier, Story::kCause);
    const std::string& command = earlier->decided<Applies>()->command;
    if (client_of(command) != client) continue;
    if (!has_execution)
      tell(earlier, executes(*earlier) ? Story::kCause : Story::kBackground);
    if (!executes(*earlier)) continue;
    has_execution = true;
    if (command == write.command) return tell(earlier, Story::kCause);
  }
}

// Tells the first entry that has had different effects in two stores. Returns
// false if there is none.
bool CauseFinder::explain_disagreement() {
  std::map<Index, const RunEvent*> firsts;
  for (const RunEvent* apply :
       all([](const RunEvent& it) { return it.kind == RunEvent::kApply; })) {
    const Applies& write = *apply->decided<Applies>();
    const RunEvent* first =
        firsts.try_emplace(write.index, apply).first->second;
    if (first->decided<Applies>()->outcome == write.outcome &&
        first->evicted == apply->evicted &&
        first->session_before == apply->session_before)
      continue;
    tell(first, Story::kBreach);
    tell(apply, Story::kBreach);
    return true;
  }
  return false;
}

// The event in which the node has last applied the entry. If it never has,
// another node's, or null.
const RunEvent* CauseFinder::apply_of(Index index, NodeId node) const {
  const auto is_it = [index](const RunEvent& event) {
    return event.kind == RunEvent::kApply &&
           event.decided<Applies>()->index == index;
  };
  if (const RunEvent* own = last(node, story_.end, is_it)) return own;
  const auto others = all(is_it);
  return others.empty() ? nullptr : others.front();
}

}  // namespace raft
