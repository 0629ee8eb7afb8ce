// The set-up of a server that may use TLS: see set_up.h.
#pragma once

#include "common/server/server_options.h"

namespace raft {

// With a certificate in `options`, all connections of this process use TLS.
void set_up_tls(const ServerOptions& options);

}  // namespace raft
