#include "server_operations.h"

#include <string>

#include "common/logging.h"
#include "common/program/service.h"

namespace raft {

void Operations::start() {
  other_clusters().set_former(replica_.store().former_clusters());
}

void Operations::after_run(const ReplicaOutput& output) {
  if (output.objection) report(*output.objection);
  if (output.replaced_store) {  // by a leader's snapshot
    other_clusters().set_former(replica_.store().former_clusters());
  }
  if (replica_.is_ready()) other_clusters().note_service(Clock::now());
}

// Exits on a fatal objection. Otherwise warns once per sender, not per message.
void Operations::report(const Objection& objection) {
  if (objection.must_stop) refuse(objection.reason);
  if (!reported_.insert(objection.from).second) return;
  log_warning("ignoring node " + std::to_string(objection.from) + ": " +
              objection.reason);
}

}  // namespace raft
