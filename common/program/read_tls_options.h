// Reads the options about TLS into plain values. It opens no file: init_tls()
// does that, in the programs that have TLS.
#pragma once

#include <string>

#include "common/net/tls/tls_options.h"
#include "common/program/options.h"
#include "common/result.h"

namespace raft {

// Returns a server's TLS options. Fails if an option lacks another one that it
// requires.
Result<TlsOptions> server_tls_options(const Options& options);

// Returns a client's TLS options. So that an operator need not repeat them,
// each falls back to an environment variable, such as RAFT_TLS_CA for --tls-ca.
Result<TlsOptions> client_tls_options(const Options& options);

// Returns the options that a client needs to reach servers with `options`, with
// a trailing space: "--tls-ca FILE ". Returns "" without TLS.
std::string tls_options_for_clients(const TlsOptions& options);

}  // namespace raft
