#include "learn/console/set_up_any_stage.h"

#include "common/net/http/web_page.h"
#include "common/program/options.h"
#include "common/program/service.h"
#include "common/server/announce.h"
#include "common/server/listening.h"
#include "common/server/set_up.h"
#include "common/server/set_up_snapshots.h"
#include "common/server/set_up_tls.h"

namespace raft {

void set_up_any_stage(ServerOptions& options) {
  const auto has = [&](const char* what) {
    return stage_has(options.stage, what);
  };
  set_up_process(options);
  if (has("members")) log_version(options);
  if (has("peers")) set_up_listening(options);
  if (has("http")) or_refuse(allow_hosts(options.allowed_hosts));
  if (has("snapshots")) set_up_snapshots(options);
  if (has("tls")) set_up_tls(options);
}

}  // namespace raft
