// TLS for clients: a Stream that encrypts what passes through a TCP stream.
// Inside common/ only.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "../socket/stream.h"

namespace raft {

// A client's options for the handshake, in a program that uses TLS (tls.h).
struct TlsHandshake {
  bool is_needed = false;  // use TLS even in TlsMode::kOptional
  std::int64_t ms_min = 0;  // the least time allowed, even past the deadline
  // When the request that is to follow times out, if the caller has a limit.
  Deadline request_deadline = Deadline::max();
};

// As connect_by_tcp(), and with TLS if tls_mode() and `handshake` ask for it.
// Then it also fails when one end refuses the other's certificate.
Result<std::unique_ptr<Stream>> connect_by_tls_mode(
    const std::string& address,
    Deadline deadline,
    const TlsHandshake& handshake);

// The same with the default handshake, but it does not wait.
std::unique_ptr<PendingStream> begin_by_tls_mode(const std::string& address);

}  // namespace raft
