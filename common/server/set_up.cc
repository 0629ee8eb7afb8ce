#include "common/server/set_up.h"

#include <sys/stat.h>

#include "common/logging.h"
#include "common/program/service.h"
#include "common/server/scarce_resources.h"

namespace raft {

void set_up_process(const ServerOptions& options) {
  const auto log = init_logging(options.log_level.value_or("information"));
  if (!log) refuse("--log-level: " + log.error().message);
  // A node's files have users' values. So have those of a replicated program,
  // which inherits this mask.
  if (options.id) ::umask(077);
  prepare_for_scarce_resources(options);
}

}  // namespace raft
