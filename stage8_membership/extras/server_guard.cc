// What the server does about the guard's objections.
#include <string>

#include "common/logging.h"
#include "common/program/service.h"
#include "server/server.h"

namespace raft {

// One line for each such node, and not one for each of its messages.
void Server::report(const Objection& objection) {
  if (objection.must_stop) refuse(objection.reason);
  if (!reported_.insert(objection.from).second) return;
  log_warning("ignoring node " + std::to_string(objection.from) + ": " +
              objection.reason);
}

}  // namespace raft
