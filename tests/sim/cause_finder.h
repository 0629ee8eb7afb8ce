// The implementation of find_causes(). Each explain_ function tells an event,
// and the earlier events that it rested on.
#pragma once

#include <functional>
#include <vector>

#include "tests/sim/causes.h"

namespace raft {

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
  void tell_restarts();

  // causes.cc: elections, entries, and a lack of progress.
  const RunEvent* win_before(const RunEvent& leaders_event) const;
  void explain_last_step(NodeId node);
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
  void explain_lease(const RunEvent& heard, const RunEvent& done);

  const RunRecord& record_;
  Story story_;
};

}  // namespace raft
