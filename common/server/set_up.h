// Applies a server's process-wide settings, which affect all that is started
// afterwards.
//
// Each stage's main() calls only the steps for what the stage has, in this
// order, before the first thread. A step ends the process with one clear line
// if an option can't be used.
//
//   set_up_process    --log-level; umask; memory limits   scarce_resources.h
//   log_version       an operator's first line            announce.h
//   set_up_listening  --listen, --insecure                listening.h
//   allow_hosts       --allowed-hosts                     net/http/web_page.h
//   set_up_snapshots  limits for this machine             set_up_snapshots.h
//   set_up_tls        --tls-cert and its companions       set_up_tls.h
#pragma once

#include "common/server/server_options.h"

namespace raft {

void set_up_process(const ServerOptions& options);

}  // namespace raft
