// TLS for the connections of this process: its certificate, and whom it trusts.
// Set once, at the start, as the log output is. Without that, connections are
// plain.
//
// The files are read again when they change, so a renewed certificate needs no
// restart: connections that begin after that have it.
//
// Any thread may call, after init_tls().
#pragma once

#include <ctime>
#include <memory>
#include <optional>
#include <string>

#include "common/net/tls/role.h"
#include "common/net/tls/tls_options.h"
#include "common/result.h"

using SSL_CTX = struct ssl_ctx_st;
using X509 = struct x509_st;

namespace raft {

enum class TlsMode {
  kOff,
  // While a cluster gets TLS node by node: servers take both kinds of
  // connections, and a call is plain unless the other end demands TLS.
  kOptional,
  kRequired,
};

// Fails when a file can't be used, and says why.
Result<void> init_tls(const TlsOptions& options);

TlsMode tls_mode();

// Returns the options that init_tls() was given.
const TlsOptions& tls_options();

// Looks for changed files now. tls_context() does it once a second.
void look_at_tls_files();

// Returns OpenSSL's context for new connections. REQUIRES: tls_mode() != kOff
std::shared_ptr<SSL_CTX> tls_context();

// Returns the earliest expiry of the server's certificate and its CAs. Returns
// 0 in a client, and without TLS.
std::time_t tls_expiry();

// A certificate for the host of `address` (HOST:PORT) counts as a node's, until
// that host has been removed as often as it was added.
void add_node_certificate(const std::string& address);
void remove_node_certificate(const std::string& address);
bool is_node_certificate(X509* certificate);

// What a client with this certificate may do; nothing if it is refused. Once
// any list has a name, a certificate that is in no list is refused, except for
// those of the nodes, and this server's own.
std::optional<ClientRole> role_of(X509* certificate);

// The host of HOST:PORT as a certificate names it: without the brackets and the
// zone of an IPv6 address.
std::string certified_host(const std::string& address);

}  // namespace raft
