// The set-up of a client whose servers speak HTTP.
#pragma once

#include "common/cli/client_options.h"

namespace raft {

// Makes all HTTP requests of this process name the cluster of `options`, and
// use their TLS settings. Exits with kBadRequest and a one-line error if a
// certificate can't be used. Call it before the first request.
void set_up_http(const ClientOptions& options);

}  // namespace raft
