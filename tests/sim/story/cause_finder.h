// The implementation of find_causes(). Each explain_ function tells an event,
// and the earlier events that it rested on.
#pragma once

#include <functional>
#include <vector>

#include "tests/sim/story/causes.h"

namespace raft {

// An entry that a snapshot replaces is not lost.
inline bool changes_entry(const RunEvent& event, Index index) {
  return index >= event.after->first_index &&
         index >= event.before->first_index &&
         event.before->term_at(index) != event.after->term_at(index);
}

inline bool loses_entries(const RunEvent& event) {
  const Index last = event.before->last_index;
  return last > 0 && changes_entry(event, last);
}

inline bool is_rewrite(const RunEvent& event) {
  return event.kind == RunEvent::kRewrite;
}

class CauseFinder {
 public:
  explicit CauseFinder(const RunRecord& record) : record_(record) {}

  Story find(const Violation& violation);

 private:
  using Importance = Story::Importance;
  using Condition = std::function<bool(const RunEvent&)>;

  // The node's last such event before number `end`, or null.
  const RunEvent* last(NodeId node,
                       std::size_t end,
                       const Condition& is_it) const;
  // All such events of all nodes, up to the breach.
  std::vector<const RunEvent*> all(const Condition& is_it) const;
  // Does nothing for null. A response brings its request along.
  void tell(const RunEvent* event, Importance importance);
  void tell_response(const RunEvent* arrival, Importance importance);
  // Tells the event, with a sentence after its own.
  void remark_on(const RunEvent& event,
                 Importance importance,
                 const std::string& sentence);

  // causes.cc: elections, entries, and a lack of progress.
  const RunEvent* win_before(const RunEvent& leaders_event) const;
  void explain_last_step(NodeId node);
  void explain_failed_start(NodeId node);
  void explain_term(Term term);
  void explain_win(const RunEvent* win, Importance importance);
  void explain_configuration(const RunEvent& event, Importance importance);
  void explain_entry(Index index, NodeId culprit);
  void explain_commit(const RunEvent& commit, Importance importance);
  void explain_standstill();

  // causes_clients.cc: what clients were told.
  const RunEvent* response_to(const ClientOperation& operation) const;
  const RunEvent* request_of(const RunEvent& response) const;
  void explain_history(const ClientHistory& evidence);
  void explain_write(const RunEvent& response);
  void explain_applying(const std::string& command, NodeId node);
  void explain_read(const RunEvent& response);
  void explain_confirmation(const RunEvent& request, const RunEvent& done);
  bool explain_rounds(const RunEvent& request,
                      const std::vector<const RunEvent*>& in_office);
  void explain_lease(const RunEvent& heard, const RunEvent& done);

  // causes_state.cc: how a node has come to the state that a step shows.
  void explain_states();
  void explain_state(const RunEvent& step,
                     const RunEvent* earlier,
                     Importance importance);
  void explain_own_configuration(const RunEvent& step, Importance importance);
  const RunEvent* origin_of_snapshot(const RunEvent& load) const;

  // causes_store.cc: wrong values and sessions.
  const StoreText* right_store(Index index) const;
  bool has_wrong_store(const RunEvent& event) const;
  bool explain_store(NodeId node, std::size_t end);
  void explain_loaded_item(const RunEvent& load, const std::string& item);
  void explain_item(const std::string& item, Index index, NodeId node);
  void explain_key(const ViolationSubject& subject);
  void explain_session(const RunEvent& apply);
  bool explain_disagreement();
  const RunEvent* apply_of(Index index, NodeId node) const;

  const RunRecord& record_;
  Story story_;
};

}  // namespace raft
