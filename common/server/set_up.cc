#include "common/server/set_up.h"

#include "common/logging.h"
#include "common/program/service.h"
#include "common/server/scarce_resources.h"

namespace raft {

void set_up_process(const ServerOptions& options) {
  const auto log = init_logging(options.log_level.value_or("information"));
  if (!log) refuse("--log-level: " + log.error().message);
  prepare_for_scarce_resources(options);
}

}  // namespace raft
