#include "server_operations.h"

#include <algorithm>
#include <utility>

#include "common/api/stamp_clock.h"
#include "common/logging.h"
#include "common/program/service.h"
#include "server/server.h"
#include "server_earlier_cluster.h"

namespace raft {

Operations::Operations(Server& server,
                       Replica& replica,
                       Transport& transport,
                       Trace& trace,
                       Worker& snapshot_worker)
    : server_(server),
      replica_(replica),
      transport_(transport),
      trace_(trace),
      snapshot_worker_(snapshot_worker),
      known_data_(server.options()),
      machine_(server.options(), machine_host()) {
  replica_.attach(machine_);
}

void Operations::start() {
  other_clusters().set_former(replica_.store().former_clusters());
  check_members();  // exits if a member still runs at an old address
  rejoin_notice_ = rejoin_notice_for(server_.options(),
                                     replica_.node().log().configuration());
}

void Operations::before_run(std::vector<Event>& events) {
  replica_.set_wall_clock(stamp_of_now());
  propose_moves(events);  // the new addresses, after all members have moved
  if (is_stopping_) replica_.end_watches();
}

void Operations::after_run(const ReplicaOutput& output) {
  if (output.objection) report(*output.objection);
  if (output.replaced_store) {  // by a leader's snapshot
    other_clusters().set_former(replica_.store().former_clusters());
  }
  const GuardedNode& node = replica_.node();
  const TimePoint now = Clock::now();
  trim_kept_lists(output.replaced_store != nullptr, now);
  const Readiness readiness = replica_.readiness();
  if (readiness == Readiness::kReady && !node.is_outside()) {  // it is a member
    other_clusters().note_service(now);  // this cluster serves clients
  }
  const Index stored = std::min(node.commit_index(), node.durable_index());
  known_data_.note(stored, now, snapshot_worker_);  // to detect a lost disk
  const bool is_late =
      readiness == Readiness::kAwaitsFounders && replica_.is_founder_late();
  if (is_late && !std::exchange(has_named_founders_, true)) {
    log_warning(founders_warning(status()));
  }
}

void Operations::trim_kept_lists(bool is_store_replaced, TimePoint now) {
  const std::size_t bytes_max = server_.options().data_bytes_max / 4;
  auto dropped = is_store_replaced ? kept_lists().clear()
                                   : kept_lists().trim(bytes_max, now);
  if (dropped.empty()) return;
  list_worker_.post([dropped = std::move(dropped)] {});
}

// Exits on a fatal objection. Otherwise warns once per sender, not per message.
void Operations::report(const Objection& objection) {
  const bool is_first = reported_.insert(objection.from).second;
  if (!is_first && !objection.must_stop) return;
  const std::string reason = explain(
      objection, server_.options(), replica_.node().log().configuration());
  if (objection.must_stop) refuse(reason);
  log_warning("ignoring node " + std::to_string(objection.from) + ": " +
              reason);
}

void Operations::prepare_stop(std::int64_t stop_ms) {
  settle_machine();
  machine_.prepare_stop(deadline_in_ms(stop_ms));
  is_stopping_ = true;
}

OperationsStatus Operations::status() const {
  OperationsStatus status{.data_bytes_max = replica_.data_bytes_max(),
                          .waiting_clients = replica_.waiting_clients(),
                          .is_stalled = replica_.is_stalled()};
  const GuardedNode& node = replica_.node();
  if (!node.awaits_founders() || node.origin().number == 0) return status;
  for (const NodeAddress& member : node.log().configuration().members) {
    if (member.id != server_.options().id && !node.has_heard(member.id)) {
      status.unheard.push_back(member.id);
    }
  }
  if (status.unheard.empty()) return status;
  status.its_cluster = other_clusters().cluster_of(status.unheard.front());
  status.is_restored = node.origin().backup != 0;
  return status;
}

}  // namespace raft
